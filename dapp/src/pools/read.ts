import type { Asset } from '@nexus/cover/onchain/asset'
import { unlessUnreadable } from '@nexus/cover/onchain/feed'
import {
  coverIdsOf,
  coverPoolsOf,
  type OfferPool,
  openedPools,
  type PoolOffer,
  poolIdOf,
  tokenIdText,
  viewOfferPool,
  viewPoolOffer,
} from '@nexus/cover/onchain/pools/read'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import type { FeedSpec } from '@nexus/kit/feed'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { feedOf, type Reading, readSoFar } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'

/** A cover of a pool, with what it insures. */
export interface PoolCover extends PoolOffer {
  pool: OfferPool
  /** Null where nobody can read how it measures. */
  feed: FeedSpec | null
}

/** Products, formulas and the terms of a pool never change, and all its offers need them: each is read once. */
function keepingTerms(suite: Suite): Suite {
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

export async function readPoolCover(suite: Suite, coverId: Hex, known?: OfferPool): Promise<PoolCover> {
  const pool = known ?? (await viewOfferPool(keepingTerms(suite), poolIdOf(coverId)))
  const offer = await viewPoolOffer(keepingTerms(suite), pool, coverId)
  const { feedId } = offer.terms
  return { ...offer, pool, feed: await keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnreadable)) }
}

export interface MeasuredCover extends PoolCover {
  /** Null while nothing was measured: that is not 0. */
  reading: Reading | null
}

export async function readMeasuredCover(suite: Suite, coverId: Hex): Promise<MeasuredCover> {
  const cover = await readPoolCover(suite, coverId)
  return { ...cover, reading: await readSoFar(suite, cover.terms) }
}

export const isOnSale = ({ pool, soldUntil }: PoolCover): boolean => pool.now >= pool.startsAt && pool.now < soldUntil

export interface PoolWithCovers {
  pool: OfferPool
  covers: readonly PoolCover[]
}

/** @param max only the first covers */
export async function readPoolWithCovers(suite: Suite, poolId: Hex, max?: number): Promise<PoolWithCovers> {
  const pool = await viewOfferPool(keepingTerms(suite), poolId)
  return {
    pool,
    covers: await Promise.all(
      coverIdsOf(pool)
        .slice(0, max)
        .map(id => readPoolCover(suite, id, pool)),
    ),
  }
}

/** Anybody can open pools. So many of the newest are looked at, and those with the most capital are shown. */
const MOST_READ = 60
const MOST_LISTED = 12

/** Pools with capital, in the tokens of this site. */
export async function listPools(suite: Suite): Promise<OfferPool[]> {
  const opened = await openedPools(suite, Object.values(suite.manifest.assets))
  const pools = await Promise.all(opened.slice(0, MOST_READ).map(poolId => viewOfferPool(keepingTerms(suite), poolId)))
  const isLive = ({ endsAt, now }: OfferPool) => now < endsAt
  return pools
    .filter(pool => capitalOf(pool) > 0n || pool.now < pool.startsAt)
    .sort((a, b) => Number(isLive(b)) - Number(isLive(a)) || Number(capitalOf(b) - capitalOf(a)))
    .slice(0, MOST_LISTED)
}

export const capitalOf = ({ juniorAssets, seniorAssets }: OfferPool): bigint => juniorAssets + seniorAssets

/** Covers that can be bought now or soon. */
export async function coversOnSale(suite: Suite): Promise<PoolCover[]> {
  const pools = (await listPools(suite)).filter(({ now, endsAt }) => now < endsAt)
  const ids = pools.flatMap(pool => coverIdsOf(pool).map(id => ({ id, pool }))).slice(0, MOST_READ)
  const covers = await Promise.all(ids.map(({ id, pool }) => readPoolCover(suite, id, pool)))
  return covers.filter(cover => cover.pool.now < cover.soldUntil)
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
    const [{ feed, pool }, { timestamp }] = await Promise.all([
      readPoolCover(suite, coverId),
      suite.client.getBlock({ blockNumber }),
    ])
    return { coverId, feed, asset: pool.asset, at: Number(timestamp) }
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
