/** Two clerks who apply in the same moment propose the same payments. The governor would execute both, so only the first may pass. */
import { inputError } from '@nexus/kit/errors'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { readVotes } from '../roster.ts'
import { ADOPTION, type FileProposal, findMotion, hasFailed, hasPassed, readFileProposals } from './proposals.ts'

export interface NumberedProposal extends FileProposal {
  /** Its place among the rail's proposals, from 1. */
  number: number
}

export const readNumberedProposals = async (network: GovernedNetwork, rail: Rail): Promise<NumberedProposal[]> =>
  (await readFileProposals(network, rail)).map((proposal, n) => ({ ...proposal, number: n + 1 }))

/** The number tells how many proposals its proposer has seen. */
export const formatTitle = (railName: string, seenCount: number): string =>
  `${railName}: proposal ${seenCount + 1}, from the rail's file`

/** The earlier proposals with one of its motions, which its proposer had not seen. */
export function listRepeated(all: readonly NumberedProposal[], proposal: NumberedProposal): NumberedProposal[] {
  const { description, number, motions, fileHash } = proposal
  const firstUnseen = Number(/^.*: proposal (\d+), from the rail's file\n/.exec(description)?.[1] ?? number)
  return all
    .filter(other => other.number >= firstUnseen && other.number < number)
    .filter(other =>
      motions.some(({ key }) => findMotion(other, key) && (key !== ADOPTION || other.fileHash === fileHash)),
    )
}

export const repeatText = (proposal: NumberedProposal, first: NumberedProposal): string =>
  `proposal ${proposal.number} repeats proposal ${first.number}, and could pay twice: vote against it, or let ${proposal.proposer} cancel it before its vote begins`

/** A stranger's proposal holds up none until it has passed. @throws NexusError `repeated-proposal` */
export async function requireNoRepeat(network: GovernedNetwork, rail: Rail, proposalId: bigint): Promise<void> {
  const all = await readNumberedProposals(network, rail)
  const proposal = all.find(one => one.proposalId === proposalId)
  if (!proposal) return
  for (const first of listRepeated(all, proposal).filter(one => !hasFailed(one)))
    if (
      hasPassed(first) ||
      first.proposer === proposal.proposer ||
      (await readVotes(network, rail, first.proposer)) > 0n
    )
      throw inputError('repeated-proposal', repeatText(proposal, first), { repeats: first.proposalId })
}
