import { unlessUnreadable } from '@nexus/cover/onchain/feed'
import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool, type PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { openedPools } from '@nexus/cover/onchain/pools/read'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'

/** Products, formulas and the terms of a pool never change, and all its offers need them: each is read once. */
export function keepingTerms(suite: Suite): Suite {
  const { client } = suite
  const readContract = (call: Parameters<typeof client.readContract>[0]) =>
    ['version', 'products', 'productOf', 'basketOf', 'windowsOf', 'formulaOf'].includes(call.functionName)
      ? keepOnce(`${call.address} ${call.functionName} ${call.args}`, () => client.readContract(call))
      : client.readContract(call)
  async function getContractEvents(wanted: Parameters<typeof client.getContractEvents>[0]) {
    const read = () => readEvents(client, wanted)
    const { poolId } = (wanted.args ?? {}) as { poolId?: bigint }
    const isOpening = wanted.eventName === 'PoolOpened' && poolId !== undefined
    const kept = isOpening ? await keepOnce(`${wanted.address} opened ${poolId}`, read) : []
    return kept.length > 0 ? kept : read()
  }
  return { ...suite, client: { ...client, readContract, getContractEvents } as Suite['client'] } // with the same answers
}

/** Reads each feed once, and loads the names of its places. */
export const cachedFeeds = (suite: Suite) => (feedId: Hex) =>
  keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnreadable))

export const readOffer = (suite: Suite, coverId: Hex, pool?: PoolDescription): Promise<OfferDescription> =>
  describeOffer(keepingTerms(suite), coverId, { pool, readFeed: cachedFeeds(suite) })

/** @param max only the first offers */
export async function readPoolWithOffers(suite: Suite, poolId: Hex, max?: number) {
  const pool = await describePool(keepingTerms(suite), poolId)
  return { pool, offers: await Promise.all(pool.coverIds.slice(0, max).map(id => readOffer(suite, id, pool))) }
}

/** Anyone can open pools. The page reads this many of the newest, and lists those with the most capital. */
const MAX_READ = 60
const MAX_LISTED = 12

/** Pools with capital, in the tokens of this site. */
export async function listPools(suite: Suite): Promise<PoolDescription[]> {
  const opened = await openedPools(suite, Object.values(suite.manifest.assets))
  const pools = await Promise.all(opened.slice(0, MAX_READ).map(poolId => describePool(keepingTerms(suite), poolId)))
  const hasEnded = ({ state }: PoolDescription) => Number(state === 'ended')
  return pools
    .filter(({ capitalAssets, state }) => capitalAssets > 0n || state === 'funding')
    .sort((a, b) => hasEnded(a) - hasEnded(b) || Number(b.capitalAssets - a.capitalAssets))
    .slice(0, MAX_LISTED)
}

/** Covers that can be bought now or soon. */
export async function coversOnSale(suite: Suite): Promise<OfferDescription[]> {
  const pools = (await listPools(suite)).filter(({ state }) => state !== 'ended')
  const ids = pools.flatMap(pool => pool.coverIds.map(id => ({ id, pool }))).slice(0, MAX_READ)
  const offers = await Promise.all(ids.map(({ id, pool }) => readOffer(suite, id, pool)))
  return offers.filter(({ sale }) => sale !== 'closed' && sale !== 'suspended')
}
