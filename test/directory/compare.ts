/** Compares the directory's rows with the descriptions that ask the contracts for each item alone. */
import assert from 'node:assert/strict'
import type { Readable } from '@nexus/actions/reading'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool } from '@nexus/cover/onchain/pools/describe-pool'
import { openedPools, readOpening } from '@nexus/cover/onchain/pools/read'
import { replayYears, soldOutPortfolio } from '@nexus/cover/onchain/pools/returns'
import type { Directory } from '@nexus/lib/directory/types'

export const ALL = { limit: Number.POSITIVE_INFINITY }

export const sum = (amounts: readonly (bigint | null)[]): bigint =>
  amounts.reduce<bigint>((total, assets) => total + (assets ?? 0n), 0n)

/** Each field of the row has the value that the description has. */
export function assertPartOf(row: object | undefined, description: object): void {
  assert.ok(row)
  assert.deepEqual(row, Object.fromEntries(Object.entries(description).filter(([key]) => key in row)))
}

export async function describeMarket(network: Readable) {
  const market = []
  for (const poolId of await openedPools(network, Object.values(network.manifest.assets))) {
    const pool = await describePool(network, poolId)
    const offers = await Promise.all(pool.coverIds.map(id => describeOffer(network, id, { pool })))
    market.push({ pool, offers, terms: (await readOpening(network, poolId)).terms })
  }
  return market
}

export async function assertSameMarket(directory: Directory, market: Awaited<ReturnType<typeof describeMarket>>) {
  const pools = await directory.pools({ ...ALL, orderBy: 'newest' })
  const offers = await directory.offers({ ...ALL, orderBy: 'newest' })
  const described = market.flatMap(one => one.offers)
  assert.notEqual(described.length, 0)
  assert.deepEqual([pools.total, offers.total], [market.length, described.length])
  assert.deepEqual([pools.subgraphProblem, offers.subgraphProblem], [null, null])
  for (const [n, one] of market.entries())
    assertPartOf(pools.rows[n], {
      ...one.pool,
      firstOffer: offers.rows.find(({ coverId }) => coverId === one.pool.coverIds[0]) ?? null,
      layers: one.pool.state === 'funding' ? replayYears(soldOutPortfolio(one, true)) : [],
      sumInsuredAssets: sum(one.offers.map(offer => offer.sumInsuredAssets)),
      premiumAssets: sum(one.offers.map(offer => offer.premiumAssets)),
      payoutAssets: sum(one.offers.map(offer => offer.payoutAssets)),
    })
  for (const [n, offer] of described.entries()) {
    assertPartOf(offers.rows[n]?.pool, offer.pool)
    assertPartOf(offers.rows[n], { ...offer, pool: offers.rows[n]?.pool })
  }
}
