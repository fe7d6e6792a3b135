/** A seller has the operators store its rates, so that a stranger needs nothing from it. No sale waits for that. */
import { setAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Hex, LocalAccount } from 'viem'
import { type OfferRate, rateMessage } from '../../policies/local-currency/offer-rates.ts'

export interface RateSenderDeps {
  account: Pick<LocalAccount, 'address' | 'signMessage'>
  listRates(): OfferRate[]
  /** Returns once a quorum of operators has the rate. */
  upload(rate: OfferRate): Promise<void>
  clock: Pick<Clock, 'nowMs'>
  log: Pick<Log, 'warn'>
}

const MIN_RETRY_MS = 2_000
const MAX_RETRY_MS = 600_000
const LATE_MS = 3_600_000
/** An operator that was down, or has joined since, gets each rate within this time. */
const REPEAT_MS = 86_400_000

/** @returns one pass of a loop. The first sends all rates, also those of covers that were sold long ago */
export function createRateSender({ account, listRates, upload, clock, log }: RateSenderDeps) {
  const seller = account.address.toLowerCase() as Hex // still hex
  const dueMs = new Map<Hex, number>()
  const failures = new Map<Hex, { sinceMs: number; error: string }>()

  async function send(rate: OfferRate): Promise<void> {
    // A seller that has changed its key sells the same cover to a new group, at the same rate.
    if (rate.seller !== seller)
      await upload({ ...rate, seller, signature: await account.signMessage({ message: rateMessage(rate) }) })
    await upload(rate)
  }

  return async (signal?: AbortSignal): Promise<undefined> => {
    for (const rate of listRates()) {
      const { cover } = rate
      const nowMs = clock.nowMs()
      if (signal?.aborted || (dueMs.get(cover) ?? 0) > nowMs) continue
      try {
        await send(rate)
        failures.delete(cover)
        dueMs.set(cover, nowMs + REPEAT_MS)
      } catch (cause) {
        const { error } = errorFields(cause)
        const sinceMs = failures.get(cover)?.sinceMs ?? nowMs
        if (!failures.has(cover)) log.warn({ cover, error }, 'the operators have not stored a rate, will retry')
        failures.set(cover, { sinceMs, error })
        dueMs.set(cover, nowMs + Math.min(MAX_RETRY_MS, Math.max(MIN_RETRY_MS, nowMs - sinceMs)))
      }
    }
    const late = [...failures.values()].find(({ sinceMs }) => clock.nowMs() - sinceMs >= LATE_MS)
    setAlarm({ account: account.address }, 'offer-rate-not-stored', late?.error ?? null)
  }
}
