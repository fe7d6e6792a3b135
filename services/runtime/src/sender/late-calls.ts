import { HOUR_MS } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { Clock } from '../service/clock.ts'
import { listUncarried } from './batches.ts'
import type { Calls } from './calls.ts'

const CODE = 'calls-not-sent'

/**
 * Raises an alarm when a call has waited for an hour, whatever keeps it: an endpoint, gas prices or the node's refusal.
 * @returns a look at the calls, to be told what went wrong in this pass
 */
export function watchLateCalls(
  account: string,
  calls: Pick<Calls, 'inState'>,
  clock: Clock,
): (error?: unknown) => void {
  /** By key, the oldest first. */
  const sinceMs = new Map<string, number>()
  return error => {
    const waiting = new Set([...listUncarried(calls), ...calls.inState('sent')].map(({ key }) => key))
    for (const key of sinceMs.keys()) if (!waiting.has(key)) sinceMs.delete(key)
    for (const key of waiting) if (!sinceMs.has(key)) sinceMs.set(key, clock.nowMs())
    const [oldest] = sinceMs
    const hours = oldest ? Math.floor((clock.nowMs() - oldest[1]) / HOUR_MS) : 0
    if (!oldest || hours < 1) return void clearAlarm(CODE, account)
    const reason = error instanceof Error ? `: ${error.message}` : ': the log says why'
    const message = `${waiting.size} transactions wait to be mined, the first (${oldest[0]}) for ${hours} h${reason}`
    raiseAlarm({ code: CODE, subject: account, message, details: { call: oldest[0], hours } })
  }
}
