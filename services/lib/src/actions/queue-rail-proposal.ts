import type { Client } from 'viem'
import {
  type PreparedRailStep,
  prepareRailStep,
  type RailStepErrorCode,
  type RailStepParameters,
  type SentRailStep,
} from '../rail-step.ts'
import { sendAction } from '../write.ts'

export type QueueRailProposalParameters = RailStepParameters
export type PrepareQueueRailProposalReturnType = PreparedRailStep
export type QueueRailProposalReturnType = SentRailStep
export type QueueRailProposalErrorCode = RailStepErrorCode

/**
 * Simulates the queueing of a proposal. It sends nothing.
 * @throws NexusError with a `QueueRailProposalErrorCode`; `would-revert` has the contract's error in `details.reason`
 * @example
 * const { calls } = await prepareQueueRailProposal(client, { manifest, proposalId })
 */
export function prepareQueueRailProposal(
  client: Client,
  parameters: QueueRailProposalParameters,
): Promise<PrepareQueueRailProposalReturnType> {
  return prepareRailStep(client, parameters, 'queue')
}

/**
 * Queues a proposal that has won its vote, which starts the delay of the rail's timelock. Any account can do this.
 * @throws NexusError with a `QueueRailProposalErrorCode`
 * @example
 * await queueRailProposal(client, { manifest, proposalId })
 */
export async function queueRailProposal(
  client: Client,
  parameters: QueueRailProposalParameters,
): Promise<QueueRailProposalReturnType> {
  return sendAction(client, parameters, 'queueRailProposal', async () => {
    const { calls } = await prepareQueueRailProposal(client, parameters)
    return { calls }
  })
}
