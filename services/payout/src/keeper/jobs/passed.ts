import { HOUR } from '@nexus/kit/time'
import type { KeeperCall, Plan, View } from '../tasks/job.ts'
import { possible } from './possible.ts'

/** With the queue's margin, this stays within a transaction's 2^24 gas. */
const MAX_GAS = 13_400_000

/**
 * Plans the next step of something that a vote has passed. One that reverts is tried each hour until it expires, and is no alarm: it
 * can wait for consent, evidence or money.
 */
export async function planPassed(view: View, readyAt: number, step: KeeperCall): Promise<Plan> {
  const now = view.head.timestamp
  if (now < readyAt) return { lookAt: readyAt }
  const steps = await possible(view, [{ ...step, maxGas: MAX_GAS }])
  const message = `a vote has passed, and waits for somebody to ${step.what}. Anyone can: ${step.command}`
  const overdue = steps.length > 0 ? [{ code: 'execution-late', message, afterSeconds: HOUR }] : []
  return { steps, overdue, lookAt: now + HOUR }
}
