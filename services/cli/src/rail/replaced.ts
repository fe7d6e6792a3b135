import { existsSync } from 'node:fs'
import type { Call } from '@nexus/governance/call'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { parseProposal } from '@nexus/governance/rail/proposal'
import { checkCorrection } from '../shared/corrected.ts'
import { readJson } from '../shared/files.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'

/** Checks whether the file that a proposal is about to be saved in has another one that is still open. */
export async function checkReplaced(
  network: CommandNetwork,
  file: string,
  { proposalId, calls }: { proposalId: bigint; calls: readonly Call[] },
  again: boolean | undefined,
): Promise<void> {
  if (!existsSync(file)) return
  const earlier = await readJson(file)
    .then(parseProposal)
    .catch(() => undefined) // the file has no proposal
  if (!earlier || earlier.proposalId === proposalId) return
  const open = await withChainErrors(() => readOpenProposals(network))
  if (!open.some(({ created }) => created.proposalId === earlier.proposalId)) return
  const id = `${earlier.proposalId}`
  const problem = `${file} has another proposal, which stays open`
  checkCorrection(calls, { id, calls: earlier.calls, problem, remedy: `run \`nexus rail cancel ${id}\`` }, again)
}
