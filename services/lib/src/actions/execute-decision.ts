import { planParsed } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type SentCall, simulateCall } from '@nexus/actions/send-calls'
import { executeAction } from '@nexus/governance/nvm/ballot-actions'
import type { DecisionDescription } from '@nexus/governance/nvm/describe'
import type { Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import type { DecisionErrorCode } from '../governance-errors.ts'
import { connectSender, sendAction, type WriteParameters } from '../write.ts'
import { getDecision } from './get-decision.ts'

export interface ExecuteDecisionParameters extends WriteParameters {
  decisionId: Hex
  /** Executes it although another vote has made the same payments. */
  again?: boolean | undefined
}

export interface PrepareExecuteDecisionReturnType {
  calls: PlannedCall[]
  decision: DecisionDescription
}

export interface ExecuteDecisionReturnType {
  transactions: SentCall[]
}

export type ExecuteDecisionErrorCode = DecisionErrorCode | SendErrorCode | 'repeated-payment'

/**
 * Simulates the execution of a decision, with its votes, the guards and the constitution. It sends nothing.
 * @throws NexusError with an `ExecuteDecisionErrorCode`; `would-revert` has the contract's error in `details.reason`
 * @example
 * const { calls } = await prepareExecuteDecision(client, { manifest, decisionId })
 */
export async function prepareExecuteDecision(
  client: Client,
  parameters: ExecuteDecisionParameters,
): Promise<PrepareExecuteDecisionReturnType> {
  const sender = await connectSender(client, parameters)
  const decision = await getDecision(client, parameters)
  const context = { chain: sender.network, account: sender.account.address }
  const { calls } = await planParsed(context, executeAction, { decision: decision.decisionId, again: parameters.again })
  for (const call of calls) await simulateCall(sender, call)
  return { calls: calls.map(({ sentence: _, ...call }) => ({ ...call, label: call.functionName })), decision }
}

/**
 * Executes a decision that has its votes and whose delay has passed. Any account can do this.
 * @throws NexusError with an `ExecuteDecisionErrorCode`
 * @example
 * await executeDecision(client, { manifest, decisionId })
 */
export async function executeDecision(
  client: Client,
  parameters: ExecuteDecisionParameters,
): Promise<ExecuteDecisionReturnType> {
  return sendAction(client, parameters, 'executeDecision', async () => {
    const { calls } = await prepareExecuteDecision(client, parameters)
    return { calls }
  })
}
