import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { reading } from '@nexus/cover/onchain/reading'
import { type SentCall, simulateCall } from '@nexus/cover/onchain/send-calls'
import { readVotingPower, type Support, voteCall } from '@nexus/governance/rail/calls'
import type { RailProposalDescription } from '@nexus/governance/rail/describe'
import { inputError } from '@nexus/kit/errors'
import type { Client } from 'viem'
import { isRevert, type SendErrorCode } from '../errors.ts'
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

export type VoteOnRailProposalErrorCode = GetRailProposalErrorCode | SendErrorCode | 'bad-choice'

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
  const call = voteCall(proposal, parameters.support, parameters.reason)
  const { address } = sender.account
  const readVotes = () => reading(() => readVotingPower(sender.network, proposal, address))
  await simulateCall(sender, call).catch(async error => {
    // The governor tells an account without votes that it has already voted.
    if (!isRevert(error, 'GovernorAlreadyCastVote') || (await readVotes()) > 0n) throw error
    const message = `${address} had no votes when voting started: vote with the account of a member`
    throw inputError('would-revert', message, error.details, error)
  })
  const votes = await readVotes()
  return { calls: [call], proposal, votes }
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
