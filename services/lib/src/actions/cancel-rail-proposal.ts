import type { Client } from 'viem'
import {
  type PreparedRailStep,
  prepareRailStep,
  type RailStepErrorCode,
  type RailStepParameters,
  type SentRailStep,
} from '../rail-step.ts'
import { sendAction } from '../write.ts'

export type CancelRailProposalParameters = RailStepParameters
export type PrepareCancelRailProposalReturnType = PreparedRailStep
export type CancelRailProposalReturnType = SentRailStep
export type CancelRailProposalErrorCode = RailStepErrorCode

/**
 * Simulates the cancellation of a proposal. It sends nothing.
 * @throws NexusError with a `CancelRailProposalErrorCode`; `would-revert` has the contract's error in `details.reason`
 * @example
 * const { calls } = await prepareCancelRailProposal(client, { manifest, proposalId })
 */
export function prepareCancelRailProposal(
  client: Client,
  parameters: CancelRailProposalParameters,
): Promise<PrepareCancelRailProposalReturnType> {
  return prepareRailStep(client, parameters, 'cancel')
}

/**
 * Cancels a proposal. Its proposer can do this, the guardian unless the proposal only replaces it, and anyone if cited evidence is void.
 * @throws NexusError with a `CancelRailProposalErrorCode`
 * @example
 * await cancelRailProposal(client, { manifest, proposalId })
 */
export async function cancelRailProposal(
  client: Client,
  parameters: CancelRailProposalParameters,
): Promise<CancelRailProposalReturnType> {
  return sendAction(client, parameters, 'cancelRailProposal', async () => {
    const { calls } = await prepareCancelRailProposal(client, parameters)
    return { calls }
  })
}
