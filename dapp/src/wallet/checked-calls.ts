/** Plans the calls of a hand-made form, so that `Sending` plans them a second time after the review. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { asDecoded, type WordedCall } from './worded-call.ts'

/**
 * The plan may run in a worker, since only the calls that it returns are compared.
 * @param translate throws an error of either plan in the reader's language. It gets `plan-changed` if the calls differ
 */
export async function planCheckedCalls(
  plan: () => Promise<{ calls: readonly PlannedCall[] }>,
  translate: (error: unknown) => never,
): Promise<WordedCall[]> {
  const { checkAgain, planChecked } = await import('@nexus/actions/check-again')
  const { calls } = await planChecked(plan).catch(translate)
  const check = () => checkAgain(calls).catch(translate)
  return asDecoded(calls).map(call => ({ ...call, checkAgain: check }))
}
