import { verificationError } from '@nexus/kit/errors'
import { type Hex, zeroHash } from 'viem'
import { type MatchLeaf, noLeaf } from '../legacy/posted/post.ts'
import { forecast } from './forecast.ts'
import type { RoundOnChain } from './round.ts'

/**
 * A project's line of the result, and the path from there to its root; none where the result is not posted.
 * @throws NexusError `other-result`: what stands is not what the gifts give, and its lines are not known
 */
export function lineOf(round: RoundOnChain, projectId: number): { leaf: MatchLeaf; path: Hex[] } {
  // TellerResults stores every amount, so the line only names the project.
  if (round.cocm) return { leaf: { ...noLeaf, project: BigInt(projectId) }, path: [] }
  const { posted } = forecast(round)
  if (posted === null || round.resultRoot === zeroHash) return { leaf: noLeaf, path: [] }
  const leaf = posted.results[projectId]
  if (posted.posting.resultRoot !== round.resultRoot || !leaf)
    throw verificationError(
      'other-result',
      'the final result of this round is wrong: only the account that posted it has the data needed for payouts',
      {
        computed: posted.posting.resultRoot,
        onChain: round.resultRoot,
      },
    )
  return { leaf, path: posted.resultTree.path(projectId) }
}
