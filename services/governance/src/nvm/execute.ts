import type { PlannedCall } from '@nexus/actions/planned-call'
import type { GovernedNetwork } from '../contracts.ts'
import type { DecisionDescription } from './describe.ts'
import { moduleCall } from './module.ts'

/** Builds the call that executes a decision. The module stores only a hash, so the call repeats the content. */
export function executionCall(
  network: Pick<GovernedNetwork, 'manifest'>,
  { decisionId, calls, contextHash }: Pick<DecisionDescription, 'decisionId' | 'calls' | 'contextHash'>,
): PlannedCall {
  const content = calls.map(({ to, value, data }) => ({ to, value, data }))
  return moduleCall(network, 'execute', 'execute', [decisionId, content, contextHash])
}
