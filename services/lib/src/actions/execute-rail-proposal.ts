import type { Client } from 'viem'
import {
  type PreparedRailStep,
  prepareRailStep,
  type RailStepErrorCode,
  type RailStepParameters,
  type SentRailStep,
} from '../rail-step.ts'
import { sendAction } from '../write.ts'

export interface ExecuteRailProposalParameters extends RailStepParameters {
  /** Executes it although another vote has made the same payments. */
  again?: boolean | undefined
}
export type PrepareExecuteRailProposalReturnType = PreparedRailStep
export type ExecuteRailProposalReturnType = SentRailStep
export type ExecuteRailProposalErrorCode = RailStepErrorCode | 'repeated-payment'

/**
 * Simulates the execution of a proposal. It sends nothing.
 * @throws NexusError with an `ExecuteRailProposalErrorCode`; `would-revert` has the contract's error in `details.reason`
 * @example
 * const { calls } = await prepareExecuteRailProposal(client, { manifest, proposalId })
 */
export function prepareExecuteRailProposal(
  client: Client,
  parameters: ExecuteRailProposalParameters,
): Promise<PrepareExecuteRailProposalReturnType> {
  return prepareRailStep(client, parameters, 'execute')
}

/**
 * Executes a queued proposal after its delay. Any account can do this.
 * @throws NexusError with an `ExecuteRailProposalErrorCode`
 * @example
 * await executeRailProposal(client, { manifest, proposalId })
 */
export async function executeRailProposal(
  client: Client,
  parameters: ExecuteRailProposalParameters,
): Promise<ExecuteRailProposalReturnType> {
  return sendAction(client, parameters, 'executeRailProposal', async () => {
    const { calls } = await prepareExecuteRailProposal(client, parameters)
    return { calls }
  })
}
