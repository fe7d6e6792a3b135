/** A list arrives in many requests. They share one reading of each offer, which is read again before any money moves. */
import { type Finding, findRefusal } from '@nexus/cover/sale/findings'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Hex } from 'viem'
import type { Offers } from './offer.ts'

/** Of a shared reading, and of the wait for a list's next request. */
const MAX_AGE_MS = 60_000
/** A check of so many times the sum stands for the next requests too. */
const HEADROOM = 20n

function memoise<T>(read: (id: Hex) => Promise<T>): (id: Hex) => Promise<T> {
  const known = new Map<Hex, Promise<T>>()
  return id => {
    const value = known.get(id) ?? read(id)
    known.set(id, value)
    value.catch(() => known.delete(id))
    return value
  }
}

function pinOffers(offers: Offers): Offers {
  const checks = new Map<Hex, { assets: bigint; maxAssets?: bigint; findings: Finding[] }>()
  return {
    read: memoise(offers.read),
    recent: memoise(offers.recent),
    listPool: memoise(offers.listPool),
    async check(cover, assets) {
      if (assets === null) return offers.check(cover, null)
      const last = checks.get(cover)
      if (last && !findRefusal(last.findings)) {
        last.maxAssets ??= findRefusal(await offers.check(cover, assets * HEADROOM)) ? 0n : assets * HEADROOM
        // What has left the sum may have been bought, and then still counts.
        if (assets < last.assets) last.maxAssets -= last.assets - assets
        last.assets = assets
        if (assets <= last.maxAssets) return last.findings
      }
      const findings = await offers.check(cover, assets)
      checks.set(cover, { assets, findings })
      return findings
    },
  }
}

export function createArrivingLists(offers: Offers, clock: Pick<Clock, 'nowMs'>) {
  let shared: { offers: Offers; atMs: number } | undefined
  let last: { cover: Hex | undefined; atMs: number } | undefined
  const isRecent = ({ atMs }: { atMs: number }) => Math.abs(clock.nowMs() - atMs) < MAX_AGE_MS
  return {
    /** @param index of the request in its list, from 0 */
    offersFor(index: number): Offers {
      if (index === 0 || !shared || !isRecent(shared)) shared = { offers: pinOffers(offers), atMs: clock.nowMs() }
      return shared.offers
    },
    /** A list comes sorted by place, so only one cover awaits more rows. */
    expect(cover: Hex | undefined): void {
      last = { cover, atMs: clock.nowMs() }
    },
    isExpected: (cover: Hex): boolean => last?.cover === cover && isRecent(last),
  }
}
export type ArrivingLists = ReturnType<typeof createArrivingLists>
