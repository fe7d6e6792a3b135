/** Watches the transactions of a service that no endpoint takes because of a passing fault. */
import { setAlarm } from '../alarms/alarms.ts'
import { passingFaultOf, wordsOf } from '../rpc/failures.ts'
import { isOverInFlightLimit } from '../sender/refusals.ts'
import type { SenderDeps } from '../sender/types.ts'
import { hostOf } from '../service/secrets.ts'
import type { Delivery } from './broadcast.ts'

export function watchEndpointFaults({ chain, account, payer = account.address, calls, clock, config }: SenderDeps) {
  /** By call: since when each offer has met a fault, and the last one. */
  const faults = new Map<string, { sinceMs: number; words: string; isOutage: boolean }>()
  return {
    note(key: string, delivery: Delivery): void {
      const error = delivery.kind === 'accepted' ? undefined : delivery.error
      const fault = error && passingFaultOf(error)
      if (!error || !(fault || isOverInFlightLimit(error))) return void faults.delete(key)
      const sinceMs = faults.get(key)?.sinceMs ?? clock.nowMs()
      faults.set(key, { sinceMs, words: wordsOf(error), isOutage: fault === 'not-ready' || fault === 'no-backend' })
    },
    /** Whether the last offer of a call met an outage. A higher fee does not help then. */
    isOutage: (key: string): boolean => faults.get(key)?.isOutage === true,
    report(): void {
      for (const key of faults.keys()) if (calls.get(key)?.state !== 'sent') faults.delete(key)
      const [oldest] = faults.values()
      const isLong = oldest !== undefined && clock.nowMs() - oldest.sinceMs >= config.stuckMs
      // A transaction goes to every endpoint, so none of them has taken it.
      const message = isLong
        ? `transactions are not taken by ${chain.config.rpcUrls.map(hostOf).join(' or ')}, and are offered again: ${oldest.words}`
        : null
      setAlarm({ account: payer }, 'endpoint-fault', message)
    },
  }
}
