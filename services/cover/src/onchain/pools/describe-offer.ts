/** The terms and amounts of a cover: enough for lists. `describeCover` adds its evidence. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import type { Formula } from '../../terms/formula.ts'
import { mostPayoutWad } from '../../terms/most.ts'
import { perilOf } from '../../terms/peril.ts'
import { publishedFeed, unlessUnreadable } from '../feed.ts'
import type { Readable } from '../reading.ts'
import { describePool, type PoolDescription } from './describe-pool.ts'
import { type CoverOutcome, coverOutcome } from './outcome.ts'
import { coverAt, formulaOf, poolIdOf, productAt } from './read.ts'
import { coverStatuses } from './settle.ts'
import { payoutOf } from './shares.ts'

const ONE_BPS = 10_000

/**
 * An offer of a pool, and the cover that all its buyers hold together. Amounts are base units of the pool's asset, summed over all
 * holders. Times are unix seconds. A `Wad` is a part of the sum insured, where 10^18 is all of it.
 */
export interface OfferDescription {
  coverId: Hex
  /** Its number in the pool, from 0. */
  offer: number
  pool: PoolDescription
  /** `paid`: evidence has closed it, maybe with a payout of 0. `refunded`: no evidence came, and the premium goes back. */
  status: (typeof coverStatuses)[number]
  /** What to tell people: it tells a payout from a result that pays nothing. */
  outcome: CoverOutcome
  sale: 'upcoming' | 'on-sale' | 'sold-out' | 'closed'
  saleEndsAt: number
  /** Holders can cancel before this time. Null if the offer rules that out. */
  cancellationEndsAt: number | null
  windowStartsAt: number
  /** Exclusive. */
  windowEndsAt: number
  feedId: Hex
  /** The payout at each value of the index. */
  formula: Formula
  /** The highest payout of the formula. */
  maxPayoutWad: bigint
  /** The min evidence quality level, 1 to 4. */
  minEql: number
  acceptsProvisional: boolean
  /** The highest reading within the window pays. Otherwise, only a reading of the whole window does. */
  paysAnyReading: boolean
  /** Evidence counts for this long after the window, and longer if the registry is paused. */
  reportSeconds: number
  /** The price, in millionths of the sum insured. */
  premiumPpm: number
  /** The part of the premium that the pool keeps if a holder cancels. */
  cancelFeeBps: number
  /** The sum that can still be insured. It is 0 once the sale has closed. */
  capacityAssets: bigint
  sumInsuredAssets: bigint
  premiumAssets: bigint
  /** What settlements have made due so far. Null before any evidence has counted: that is not 0. */
  payoutWad: bigint | null
  /** The same as an amount, whether holders have collected it or not. */
  payoutAssets: bigint | null
  /** The premium that goes back because no evidence came. */
  refundAssets: bigint
  /** Paid to the holders on top, usually from the bonds of operators who signed false evidence. */
  compensationAssets: bigint
  /** Anyone can publish a feed, so its text is a stranger's. Null if the feed is unreadable. */
  untrusted: {
    feed: FeedSpec
    /** Such as `drought`; the name of the model if it is none of ours. */
    peril: string
    /** The data set that is measured, such as a station. */
    place: string
  } | null
}

export interface KnownFacts {
  /** The cover's pool, if the caller has read it. */
  pool?: PoolDescription | undefined
  /** Reads a feed, for example through a cache. */
  readFeed?: (feedId: Hex) => Promise<FeedSpec | null>
}

/** Null for a feed that is not published, or unreadable. */
export const readFeed = async (network: Readable, feedId: Hex): Promise<FeedSpec | null> =>
  (await publishedFeed(network, feedId).catch(unlessUnreadable))?.spec ?? null

/** @throws NexusError `no-such-pool`, `no-such-cover`, `no-cover-pools` */
export async function describeOffer(
  network: Readable,
  coverId: Hex,
  known: KnownFacts = {},
): Promise<OfferDescription> {
  const pool = known.pool ?? (await describePool(network, poolIdOf(coverId)))
  const cover = await coverAt(network, coverId)
  const { offer, hasReading, soldAssets } = cover
  const { product } = await productAt(network, offer.productId)
  const [formula, feed] = await Promise.all([
    formulaOf(network, product),
    known.readFeed?.(product.feedId) ?? readFeed(network, product.feedId),
  ])
  const status = coverStatuses[cover.status] ?? 'open'
  // A manager who ends the pool early ends the sale, but not the holders' right to cancel.
  const waitingStartsAt = offer.from - offer.waitingSeconds
  const saleEndsAt = Math.min(waitingStartsAt, pool.endsAt)
  const isClosed = pool.readAt >= saleEndsAt || saleEndsAt <= pool.startsAt
  const roomAssets = (pool.capitalAssets * BigInt(offer.maxBps)) / BigInt(ONE_BPS) - soldAssets
  const capacityAssets = isClosed ? 0n : roomAssets < pool.capacityAssets ? roomAssets : pool.capacityAssets
  const openSale = pool.state === 'funding' ? 'upcoming' : capacityAssets > 0n ? 'on-sale' : 'sold-out'
  return {
    coverId,
    offer: pool.coverIds.findIndex(id => BigInt(id) === BigInt(coverId)),
    pool,
    status,
    outcome: coverOutcome(status, cover.payoutWad),
    sale: isClosed ? 'closed' : openSale,
    saleEndsAt,
    cancellationEndsAt: offer.cancelFeeBps < ONE_BPS ? waitingStartsAt : null,
    windowStartsAt: offer.from,
    windowEndsAt: offer.to,
    feedId: product.feedId,
    formula,
    maxPayoutWad: mostPayoutWad(formula),
    minEql: product.minEql,
    acceptsProvisional: product.acceptsProvisional,
    paysAnyReading: product.paysAnyReading,
    reportSeconds: product.reportSeconds,
    premiumPpm: offer.premiumPpm,
    cancelFeeBps: offer.cancelFeeBps,
    capacityAssets,
    sumInsuredAssets: soldAssets,
    premiumAssets: cover.premiumAssets,
    payoutWad: hasReading ? cover.payoutWad : null,
    payoutAssets: hasReading ? payoutOf(soldAssets, cover.payoutWad) : null,
    refundAssets: status === 'refunded' ? cover.premiumAssets : 0n,
    compensationAssets: cover.compensationAssets,
    untrusted: feed && { feed, peril: perilOf(feed.model, formula), place: feed.source.dataset },
  }
}

/** Describes offers of one pool, by default all. Each feed is read once. */
export function describeOffers(
  network: Readable,
  pool: PoolDescription,
  coverIds = pool.coverIds,
): Promise<OfferDescription[]> {
  const feeds = new Map<Hex, Promise<FeedSpec | null>>()
  const readCachedFeed = (feedId: Hex) => {
    const feed = feeds.get(feedId) ?? readFeed(network, feedId)
    feeds.set(feedId, feed)
    return feed
  }
  return Promise.all(coverIds.map(coverId => describeOffer(network, coverId, { pool, readFeed: readCachedFeed })))
}
