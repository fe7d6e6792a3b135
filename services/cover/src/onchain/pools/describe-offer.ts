/** The terms and amounts of a cover: enough for lists. `describeCover` adds its evidence. */

import type { Readable } from '@nexus/actions/reading'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import type { Hex } from 'viem'
import { mostPayoutWad } from '../../terms/most.ts'
import { type Combine, combineBasket } from './basket.ts'
import { describeParts, type FeedReader, type PartDescription, type ProductDescription } from './describe-parts.ts'
import { describePool, type PoolDescription } from './describe-pool.ts'
import { type DocumentDescription, describeDocument } from './document.ts'
import { holdersRefund, readCoverLedger, type Subsidy } from './ledger.ts'
import { type CoverOutcome, coverOutcome } from './outcome.ts'
import { readCoverParts } from './parts.ts'
import { coverAt, poolIdOf } from './read.ts'
import { describeSale, type Sale } from './sale.ts'
import { coverStatuses } from './settle.ts'
import { payoutOf } from './shares.ts'

const ONE_BPS = 10_000

/**
 * An offer of a pool, and the cover that all its buyers hold together. Amounts are base units of the pool's asset, summed over all
 * holders. Times are unix seconds. A `Wad` is a part of the sum insured, where 10^18 is all of it.
 *
 * For a basket, the feed, the formula and the other fields of a product are those of its first part: read `parts`.
 */
export interface OfferDescription extends Sale, DocumentDescription, Omit<ProductDescription, 'productId'> {
  coverId: Hex
  /** Its number in the pool, from 0. */
  offer: number
  pool: PoolDescription
  /** `paid`: evidence has closed it, maybe with a payout of 0. `refunded`: no evidence came, and the premium goes back. */
  status: (typeof coverStatuses)[number]
  /** What to tell people: it tells a payout from a result that pays nothing. */
  outcome: CoverOutcome
  /** Holders can cancel before this time. Null if the offer rules that out. */
  cancellationEndsAt: number | null
  windowStartsAt: number
  /** Exclusive. */
  windowEndsAt: number
  /** Null for a single product. The `limit` stands for the sum insured, in the unit of the parts' limits. */
  basket: { combine: Combine; limit: bigint } | null
  /** A single product is one part. */
  parts: [PartDescription, ...PartDescription[]]
  /** The highest payout that is possible. */
  maxPayoutWad: bigint
  /** The price, in millionths of the sum insured. */
  premiumPpm: number
  /** The part of the premium that the pool keeps if a holder cancels. */
  cancelFeeBps: number
  sumInsuredAssets: bigint
  /** With the sponsor's part. */
  premiumAssets: bigint
  /** Null if the offer has no sponsor. */
  subsidy: Subsidy | null
  /** What settlements have made due so far. Null before any evidence has counted: that is not 0. */
  payoutWad: bigint | null
  /** The same as an amount, whether holders have collected it or not. */
  payoutAssets: bigint | null
  /** The part of that payout that was made while its evidence was disputed. */
  disputedAssets: bigint
  /** The holders' premium that goes back because no evidence came. A basket can pay for some parts, and refund others. */
  refundAssets: bigint
  /** Paid to the holders on top, usually from the bonds of operators who signed false evidence. */
  compensationAssets: bigint
}

export interface KnownFacts {
  /** The cover's pool, if the caller has read it. */
  pool?: PoolDescription | undefined
  /** Reads a feed, for example through a cache. */
  readFeed?: FeedReader
}

/** @throws NexusError `no-such-pool`, `no-such-cover`, `no-cover-pools` */
export async function describeOffer(
  network: Readable,
  coverId: Hex,
  known: KnownFacts = {},
): Promise<OfferDescription> {
  const pool = known.pool ?? (await describePool(network, poolIdOf(coverId)))
  const cover = await coverAt(network, coverId)
  const { offer, hasReading, soldAssets } = cover
  const [covered, ledger] = await Promise.all([
    readCoverParts(network, offer, pool),
    readCoverLedger(network, coverId, cover, pool.version),
  ])
  const { subsidy, disputedAssets } = ledger
  const index = pool.coverIds.findIndex(id => BigInt(id) === BigInt(coverId))
  const feedReader = known.readFeed ?? cachedFeedReader(network)
  const [parts, sale, document] = await Promise.all([
    describeParts(network, covered, feedReader),
    describeSale(network, { pool, cover, subsidy, products: covered.products, covered, readFeed: feedReader }),
    describeDocument(network, pool, index, covered),
  ])
  const [{ feedId, formula, minEql, acceptsProvisional, paysAnyReading, windows, reportSeconds, untrusted }] = parts
  const maxPayouts = parts.map(part => mostPayoutWad(part.formula))
  const status = coverStatuses[cover.status] ?? 'open'
  return {
    coverId,
    offer: index,
    pool,
    status,
    outcome: coverOutcome(status, cover.payoutWad),
    ...sale,
    // A manager who ends the pool early ends the sale, but not the holders' right to cancel.
    cancellationEndsAt: offer.cancelFeeBps < ONE_BPS ? offer.from - offer.waitingSeconds : null,
    windowStartsAt: offer.from,
    windowEndsAt: offer.to,
    basket: covered.isBasket ? { combine: covered.combine, limit: covered.limit } : null,
    parts,
    feedId,
    formula,
    maxPayoutWad: combineBasket(covered, maxPayouts).payoutWad,
    minEql,
    acceptsProvisional,
    paysAnyReading,
    windows,
    reportSeconds,
    premiumPpm: offer.premiumPpm,
    cancelFeeBps: offer.cancelFeeBps,
    sumInsuredAssets: soldAssets,
    premiumAssets: cover.premiumAssets,
    subsidy,
    payoutWad: hasReading ? cover.payoutWad : null,
    payoutAssets: hasReading ? payoutOf(soldAssets, cover.payoutWad) : null,
    disputedAssets,
    refundAssets: holdersRefund(cover, ledger),
    compensationAssets: cover.compensationAssets,
    untrusted,
    ...document,
  }
}

/** Describes offers of one pool, by default all. Each feed is read once. */
export function describeOffers(
  network: Readable,
  pool: PoolDescription,
  coverIds = pool.coverIds,
): Promise<OfferDescription[]> {
  const known = { pool, readFeed: cachedFeedReader(network) }
  return Promise.all(coverIds.map(coverId => describeOffer(network, coverId, known)))
}
