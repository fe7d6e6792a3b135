import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import { isStoreFailure } from './client.ts'
import { RETRY_MS, reasonOf } from './health.ts'

const FAILING = 'pack-store-failing'
const MAX_RETRY_MS = 300_000

interface Failure {
  reason: string
  sinceMs: number
  retryAtMs: number
  retry: (() => Promise<unknown>) | undefined
}

/** Requests that failed and have not succeeded since, such as those for one bad object. A key says in words what was asked. */
export function createFailures(clock: Pick<Clock, 'nowMs'>, subject: string) {
  const failures = new Map<string, Failure>()
  const isDue = (key: string) => (failures.get(key)?.retryAtMs ?? 0) <= clock.nowMs()
  return {
    /** @param retry for a request that no loop repeats by itself */
    async track<T>(key: string, request: () => Promise<T>, retry?: () => Promise<unknown>): Promise<T> {
      try {
        const result = await request()
        failures.delete(key)
        return result
      } catch (error) {
        if (!isStoreFailure(error)) throw error
        const nowMs = clock.nowMs()
        const sinceMs = failures.get(key)?.sinceMs ?? nowMs
        const retryAtMs = nowMs + Math.min(MAX_RETRY_MS, Math.max(RETRY_MS, nowMs - sinceMs))
        failures.set(key, { reason: reasonOf(error), sinceMs, retryAtMs, retry })
        throw error
      }
    },
    /** Whether a request has not failed, or has waited long enough. The wait doubles. */
    isDue,
    any: () => failures.size > 0,
    forget: (key: string) => void failures.delete(key),
    clear: () => failures.clear(),
    async retryOne(): Promise<void> {
      const [key, failure] = [...failures].find(([one, { retry }]) => retry && isDue(one)) ?? []
      if (key === undefined) return
      await failure?.retry?.()
      failures.delete(key)
    },
    updateAlarm(): void {
      const [first] = failures
      if (!first) return void clearAlarm(FAILING, subject)
      const message = `${first[0]} fails and is retried: ${first[1].reason}`
      const details = { failedRequests: failures.size }
      raiseAlarm({ code: FAILING, subject, message, details })
    },
  }
}
