import type { Asset } from '@nexus/cover/onchain/asset'
import { unlessUnreadable } from '@nexus/cover/onchain/feed'
import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { describePool, type PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { coverPoolsOf, openedPools, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import type { FeedSpec } from '@nexus/kit/feed'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'

/** Products, formulas and the terms of a pool never change, and all its offers need them: each is read once. */
export function keepingTerms(suite: Suite): Suite {
  const { client } = suite
  const readContract = (call: Parameters<typeof client.readContract>[0]) =>
    ['products', 'productOf', 'formulaOf'].includes(call.functionName)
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
  return offers.filter(({ sale }) => sale !== 'closed')
}

/** Something that happened to a cover of a pool. */
export interface PoolItem {
  coverId: Hex
  feed: FeedSpec | null
  asset: Asset
  assets: bigint
  /** Unix seconds. */
  at: number
}

/** The subject of a cover does not change, so that lists ask for it once. */
const described = (suite: Suite, coverId: Hex, blockNumber: bigint) =>
  keepOnce(`cover ${coverId} in ${blockNumber}`, async () => {
    const [{ untrusted, pool }, { timestamp }] = await Promise.all([
      readOffer(suite, coverId),
      suite.client.getBlock({ blockNumber }),
    ])
    return { coverId, feed: untrusted?.feed ?? null, asset: pool.asset, at: Number(timestamp) }
  })

/** Covers that were bought, newest first. @param holder only those for this account */
export async function boughtCovers(
  suite: Suite,
  { fromBlock, count, holder }: { fromBlock: bigint; count?: number; holder?: Address },
): Promise<PoolItem[]> {
  if (!suite.manifest.contracts?.['CoverPools']) return []
  const bought = await atLeast(suite, { since: fromBlock, count }, from =>
    readEvents(suite.client, {
      ...{ ...coverPoolsOf(suite.manifest), eventName: 'CoverBought', strict: true, fromBlock: from },
      args: holder ? { holder } : {},
    } as const),
  )
  const newest = bought.reverse().slice(0, count)
  return Promise.all(
    newest.map(async ({ args, blockNumber }) => ({
      ...(await described(suite, tokenIdText(args.coverId), blockNumber)),
      assets: args.coverAssets,
    })),
  )
}

/** Covers that paid their holders, newest first. */
export async function paidCovers(suite: Suite, fromBlock: bigint, count: number): Promise<PoolItem[]> {
  if (!suite.manifest.contracts?.['CoverPools']) return []
  const pools = coverPoolsOf(suite.manifest)
  const paying = await atLeast(suite, { since: fromBlock, count }, async from => {
    const counted = await readEvents(suite.client, {
      ...pools,
      eventName: 'ReadingCounted',
      strict: true,
      fromBlock: from,
    })
    const paid = counted.filter(({ args }) => args.payoutWad > 0n)
    return [...new Map(paid.map(({ args, blockNumber }) => [args.coverId, blockNumber]))]
  })
  const newest = paying.reverse().slice(0, count)
  const items = await Promise.all(
    newest.map(async ([id, blockNumber]) => {
      const { soldAssets, payoutWad } = await suite.client.readContract({
        ...{ ...pools, functionName: 'coverOf', args: [id] },
      } as const)
      return { ...(await described(suite, tokenIdText(id), blockNumber)), assets: payoutOf(soldAssets, payoutWad) }
    }),
  )
  return items.filter(({ assets }) => assets > 0n) // anybody can settle covers that nobody bought
}
