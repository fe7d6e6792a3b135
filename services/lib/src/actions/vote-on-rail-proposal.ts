import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import type { SentCall } from '@nexus/actions/send-calls'
import type { Support } from '@nexus/governance/rail/calls'
import { planBallot } from '@nexus/governance/rail/declared/proposal-steps'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import type { Client } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'
import { type GetRailProposalErrorCode, type GetRailProposalParameters, getRailProposal } from './get-rail-proposal.ts'

export interface VoteOnRailProposalParameters extends WriteParameters, GetRailProposalParameters {
  support: Support
  /** It goes on chain. */
  reason?: string | undefined
}

export interface PrepareVoteOnRailProposalReturnType {
  calls: PlannedCall[]
  /** As it stands before the vote. */
  proposal: RailProposalDescription
  /** The votes that the account had when voting started. */
  votes: bigint
}

export interface VoteOnRailProposalReturnType {
  votes: bigint
  transactions: SentCall[]
}

export type VoteOnRailProposalErrorCode = GetRailProposalErrorCode | SendErrorCode | 'bad-choice' | 'repeated-proposal'

/**
 * Checks and simulates a member's vote, and tells its weight. It sends nothing.
 * @throws NexusError with a `VoteOnRailProposalErrorCode`
 * @example
 * const { calls, votes } = await prepareVoteOnRailProposal(client, { manifest, proposalId, support: 'against' })
 */
export async function prepareVoteOnRailProposal(
  client: Client,
  parameters: VoteOnRailProposalParameters,
): Promise<PrepareVoteOnRailProposalReturnType> {
  const sender = await connectSender(client, parameters)
  const proposal = await getRailProposal(client, parameters)
  const { calls, votes } = await withChainErrors(() =>
    planBallot(sender, proposal, parameters.support, parameters.reason),
  )
  return { calls, proposal, votes }
}

/**
 * Votes on a proposal of a rail.
 * @throws NexusError with a `VoteOnRailProposalErrorCode`
 * @example
 * await voteOnRailProposal(client, { manifest, proposalId, support: 'for', reason: 'The gauge is down' })
 */
export async function voteOnRailProposal(
  client: Client,
  parameters: VoteOnRailProposalParameters,
): Promise<VoteOnRailProposalReturnType> {
  return sendAction(client, parameters, 'voteOnRailProposal', async () => {
    const { calls, votes } = await prepareVoteOnRailProposal(client, parameters)
    return { votes, calls }
  })
}
