import type { ActionContext } from '@nexus/actions/action'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { simulateCall } from '@nexus/actions/send-calls'
import { toSender } from '@nexus/actions/sender'
import { NexusError } from '@nexus/kit/errors'
import type { Refusal } from '@nexus/kit/refusal'

/**
 * Simulates a call that is expected to revert. The contract decides, and the refusal has both its error and words for people.
 * @throws Refusal `would-revert`
 */
export async function explainRevert(
  context: ActionContext,
  call: PlannedCall,
  refuse: (details: Record<string, unknown>) => Refusal,
): Promise<void> {
  await simulateCall(toSender(context), call).catch(error => {
    throw error instanceof NexusError && error.code === 'would-revert' ? refuse(error.details) : error
  })
}
