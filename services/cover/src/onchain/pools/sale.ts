/** Whether an offer can be bought now, and how much of it. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import { min } from '@nexus/kit/bigint'
import { NexusError } from '@nexus/kit/errors'
import { type Address, type Hex, parseAbi } from 'viem'
import { findPackSuspension, type PackSuspension } from '../../marketplace/sale.ts'
import { isFeedRecalled, readCoverStanding } from '../../recall/standing.ts'
import { findIndexStop, type IndexSuspension } from '../../sale/check-index.ts'
import type { FeedReader } from './describe-parts.ts'
import type { PoolDescription } from './describe-pool.ts'
import type { Subsidy } from './ledger.ts'
import { type CoverParts, readCoverParts } from './parts.ts'
import type { PoolCover } from './settle.ts'

const ONE_BPS = 10_000n
const ONE_PPM = 1_000_000n

/**
 * What stops a sale that has not closed. `no-consent`: the manager has not accepted the pool. `delisted`: the registry has withdrawn a
 * template. `no-committee`: no operators could measure it. `no-seller`: its sponsor has not named a seller. `pack-suspended`: its
 * marketplace pack is not certified now. `author-unpaid`: the pool lacks the share of that pack's author. `paused`: the brake is on.
 * `member-absent`: a rail has not joined its index. `before-notice`: a member could still leave that index.
 * `recalled`: its model or reader is suspended or delisted, or the seats have stopped its evidence.
 * `sales-ended`: the brake has ended all sales permanently, so the sale is `closed`.
 */
export type Suspension =
  | 'no-consent'
  | 'delisted'
  | 'no-committee'
  | 'no-seller'
  | 'paused'
  | 'sales-ended'
  | 'recalled'
  | PackSuspension
  | IndexSuspension

export interface Sale {
  sale: 'upcoming' | 'on-sale' | 'sold-out' | 'suspended' | 'closed'
  /** Why the sale is `suspended`, or why an `upcoming` one would be. */
  suspension: Suspension | null
  /** Only while it is `paused`. The sale goes on then, unless it has ended meanwhile. */
  pausedUntil?: number
  saleEndsAt: number
  /** The sum that can still be insured, also by the sponsor's budget. It is 0 once the sale has closed. */
  capacityAssets: bigint
}

interface Offered {
  /** A list reads the capacity only if the sale is open. */
  pool: Pick<
    PoolDescription,
    'version' | 'state' | 'awaitsConsent' | 'shares' | 'startsAt' | 'endsAt' | 'capitalAssets' | 'readAt'
  > &
    ({ capacityAssets: bigint } | { readCapacity(): Promise<bigint> })
  cover: Pick<PoolCover, 'offer' | 'soldAssets'>
  subsidy: Subsidy | null
  /** The contract that has the product. */
  products: Address
  /** What the caller has read already, to save requests. */
  covered?: CoverParts
  readFeed?: FeedReader
}

export const saleEndOf = (pool: { endsAt: number }, offer: { from: number; waitingSeconds: number }): number =>
  Math.min(offer.from - offer.waitingSeconds, pool.endsAt)

export async function describeSale(network: Readable, offered: Offered): Promise<Sale> {
  const { pool, cover, subsidy } = offered
  const { offer, soldAssets } = cover
  const saleEndsAt = saleEndOf(pool, offer)
  if (pool.readAt >= saleEndsAt || saleEndsAt <= pool.startsAt)
    return { sale: 'closed', suspension: null, saleEndsAt, capacityAssets: 0n }
  const [ofPool, stop] = await Promise.all([
    'readCapacity' in pool ? pool.readCapacity() : pool.capacityAssets,
    findSuspension(network, offered),
  ])
  const { suspension } = stop
  if (suspension === 'sales-ended') return { sale: 'closed', suspension, saleEndsAt, capacityAssets: 0n }
  const limits = [(pool.capitalAssets * BigInt(offer.maxBps)) / ONE_BPS - soldAssets, ofPool]
  if (subsidy && offer.premiumPpm > 0) limits.push(maxSubsidised(subsidy, offer.premiumPpm))
  const capacityAssets = limits.reduce(min)
  const started = suspension ? 'suspended' : capacityAssets > 0n ? 'on-sale' : 'sold-out'
  return { sale: pool.state === 'funding' ? 'upcoming' : started, ...stop, saleEndsAt, capacityAssets }
}

/** The sum insured whose subsidy is the whole budget. */
const maxSubsidised = ({ budgetAssets, bps }: Subsidy, premiumPpm: number): bigint =>
  (((budgetAssets * ONE_BPS) / BigInt(bps)) * ONE_PPM) / BigInt(premiumPpm)

type Stop = Pick<Sale, 'suspension' | 'pausedUntil'>

async function findSuspension(network: Readable, offered: Offered): Promise<Stop> {
  const { pool, cover, subsidy, products } = offered
  const covered = offered.covered ?? (await readCoverParts(network, cover.offer, { version: pool.version, products }))
  const readFeed = offered.readFeed ?? cachedFeedReader(network)
  const standings = await readCoverStanding(network, covered, readFeed)
  if (standings.some(isFeedRecalled)) return { suspension: 'recalled' }
  const ofFeeds =
    findPackSuspension(standings, pool.shares) ??
    (await findIndexStop(network, covered, readFeed, () => Math.max(pool.readAt, pool.startsAt)))?.code ??
    null
  if (ofFeeds || pool.version === 1) return { suspension: ofFeeds }
  if (pool.awaitsConsent) return { suspension: 'no-consent' }
  const stop = await askProducts(network, products, cover.offer.productId)
  return stop ?? { suspension: subsidy?.seller === null ? 'no-seller' : null }
}

/** The pages' ABIs have no errors, and these are the answer. */
const onSaleAbi = parseAbi([
  'function requireOnSale(bytes32 productId) view',
  'error Products_Delisted(bytes32 formulaId, bytes32 feedId)',
  'error Products_NoCommittee()',
  'error Brake_Paused(uint256 until)',
  'error Brake_Ended()',
])

async function askProducts({ client }: Readable, address: Address, productId: Hex): Promise<Stop | null> {
  try {
    await withChainErrors(() =>
      client.readContract({ address, abi: onSaleAbi, functionName: 'requireOnSale', args: [productId] }),
    )
    return null
  } catch (error) {
    const { reason, args } = error instanceof NexusError ? error.details : { reason: null, args: [] }
    if (reason === 'Products_Delisted') return { suspension: 'delisted' }
    if (reason === 'Products_NoCommittee') return { suspension: 'no-committee' }
    if (reason === 'Brake_Ended') return { suspension: 'sales-ended' }
    if (reason === 'Brake_Paused' && Array.isArray(args)) return { suspension: 'paused', pausedUntil: Number(args[0]) }
    throw error
  }
}
