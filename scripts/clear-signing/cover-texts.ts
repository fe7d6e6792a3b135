import type { Readable } from '@nexus/actions/reading'
import { describeOffers } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { openedPools } from '@nexus/cover/onchain/pools/read'
import { isKnownPeril } from '@nexus/cover/terms/peril'

const day = (seconds: number) =>
  new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' }).format(seconds * 1000)

/** The text and price of each cover that a pool still sells, by its ID in decimal, as wallets read numbers. */
export async function coverTexts(network: Readable): Promise<Record<string, string>> {
  const texts: Record<string, string> = {}
  for (const poolId of await openedPools(network, Object.values(network.manifest.assets))) {
    const pool = await describePool(network, poolId)
    if (pool.state === 'ended') continue
    for (const { coverId, parts, windowStartsAt, windowEndsAt, premiumPpm } of await describeOffers(network, pool)) {
      if (parts.some(({ untrusted }) => !untrusted)) continue
      const perils = new Set(parts.map(({ untrusted }) => untrusted?.peril ?? ''))
      const peril = [...perils].map(one => (isKnownPeril(one) ? one : JSON.stringify(one))).join(' and ')
      const time = `${day(windowStartsAt)} to ${day(windowEndsAt - 1)}`
      texts[`${BigInt(coverId)}`] = `${peril}, ${time}, costs ${premiumPpm / 10_000} % of the sum insured`
    }
  }
  return texts
}
