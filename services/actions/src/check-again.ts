/** The chain moves on while a person reads a confirmation. So a plan is made a second time before its calls are sent. */

import { tooEarly } from '@nexus/kit/refusal'
import { encodeFunctionData } from 'viem'
import { isApproval } from './approval.ts'
import { say } from './messages.ts'
import type { PlannedCall } from './planned-call.ts'

interface Planned {
  calls: readonly (PlannedCall & { isOptional?: true })[]
}

/**
 * The check of each plan, by the arguments of its first main call. Commands and pages copy and relabel calls, and the arguments stay the
 * same object. A plan that was read from storage has no check, so an interrupted run is finished as it was confirmed.
 */
const checks = new WeakMap<readonly unknown[], () => Promise<void>>()

const listMainCalls = ({ calls }: Planned) => calls.filter(call => !isApproval(call) && !call.isOptional)

/** Other arguments are no change, since they can hold a salt or the time. Those of a difference are what it makes up. */
const toStep = (call: PlannedCall): string =>
  `${call.address.toLowerCase()} ${call.isDifference ? encodeFunctionData(call) : call.functionName}`

/**
 * Makes a plan whose calls `checkAgain` can check.
 * @param planAgain makes the second plan, if `plan` must not run twice. It returns null if it has checked all that it can
 */
export async function planChecked<Plan extends Planned>(
  plan: () => Promise<Plan>,
  planAgain: () => Promise<Planned | null> = plan,
): Promise<Plan> {
  const first = await plan()
  const confirmed = listMainCalls(first)
  if (confirmed[0])
    checks.set(confirmed[0].args, async () => {
      const second = await planAgain()
      const steps = new Set(second && listMainCalls(second).map(toStep))
      if (second && !confirmed.every(call => steps.has(toStep(call)))) throw tooEarly('plan-changed', say('changed'))
    })
  return first
}

/**
 * Repeats the checks of the plans that these calls come from. Call it after a person has confirmed them, and then send the same calls.
 * @throws what the plan throws now, or Refusal `plan-changed` if it no longer has these calls
 */
export async function checkAgain(calls: readonly Pick<PlannedCall, 'args'>[]): Promise<void> {
  for (const check of new Set(calls.map(({ args }) => checks.get(args)))) await check?.()
}
