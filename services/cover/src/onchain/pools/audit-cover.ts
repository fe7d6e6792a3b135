/** The money of one cover, followed through its events. `audit.ts` adds the accounts and the pool. */
import type { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { WAD } from '@nexus/kit/bigint'
import type { Address, GetContractEventsReturnType } from 'viem'
import type { OfferTerms } from './pool-terms.ts'
import { payoutOf, perUnit, premiumOf } from './shares.ts'

export type PoolLog = GetContractEventsReturnType<typeof coverPoolsAbi, undefined, true>[number]

const ONE_BPS = 10_000n

export interface CoverTotals {
  offer: OfferTerms
  soldAssets: bigint
  /** With the sponsor's part. */
  premiumAssets: bigint
  compensationAssets: bigint
  payoutWad: bigint
  hasReading: boolean
  /** The part of the premium that goes back, as `PremiumRefunded` states it. */
  statedRefundWad: bigint
  /** The holders' part of the premium that went back when the cover closed. */
  refundAssets: bigint
  seller: Address | null
  budgetAssets: bigint
  /** The sponsor's part of the premium. */
  subsidyAssets: bigint
  /** The premium of the purchases whose `SubsidySpent` is still to come. */
  saleAssets: bigint
  /** What the events that follow a cancellation must state. */
  cancelled: { sponsoredAssets: bigint; returnedAssets: bigint; sharedAssets: bigint }
}

/** The pool that a cover's events change. */
export interface PoolTotals {
  /** Earlier contracts take a cancellation fee from the sponsor's part too. */
  chargesSponsors: boolean
  shareBps: bigint
  sharedAssets: bigint
  heldAssets: bigint
  freeAssets: bigint
  earnedAssets: bigint
}

/** Records a fault unless the event states the computed amount. */
export type Expect = (what: string, statedAssets: bigint, computedAssets: bigint) => void

export const emptyTotals = (offer: OfferTerms): CoverTotals => ({
  offer,
  soldAssets: 0n,
  premiumAssets: 0n,
  compensationAssets: 0n,
  payoutWad: 0n,
  hasReading: false,
  statedRefundWad: 0n,
  refundAssets: 0n,
  seller: null,
  budgetAssets: 0n,
  subsidyAssets: 0n,
  saleAssets: 0n,
  cancelled: { sponsoredAssets: 0n, returnedAssets: 0n, sharedAssets: 0n },
})

/** What each unit of the cover has been given so far. */
export const coverPerUnit = (cover: CoverTotals): bigint =>
  perUnit(cover.payoutWad, WAD) + perUnit(cover.compensationAssets + cover.refundAssets, cover.soldAssets)

const sharedPart = (pool: PoolTotals, premiumAssets: bigint) => (premiumAssets * pool.shareBps) / ONE_BPS

/** How the premium is divided if the cover closes now. Without a reading, all of it goes back, in both versions of the pools. */
function dividePremium(pool: PoolTotals, cover: CoverTotals) {
  const refundWad = cover.hasReading ? cover.statedRefundWad : WAD
  const toHolders = ((cover.premiumAssets - cover.subsidyAssets) * refundWad) / WAD
  const toSponsor = (cover.subsidyAssets * refundWad) / WAD
  const kept = cover.premiumAssets - toHolders - toSponsor
  return { toHolders, toSponsor, kept, toShares: sharedPart(pool, kept) }
}

function release(pool: PoolTotals, freedAssets: bigint, premiumAssets: bigint) {
  const shared = sharedPart(pool, premiumAssets)
  pool.sharedAssets += shared
  pool.earnedAssets += premiumAssets - shared
  pool.freeAssets += freedAssets + premiumAssets - shared
}

/** The buyer's and the sponsor's parts are rounded apart. @returns the holder's refund */
function cancel(pool: PoolTotals, cover: CoverTotals, coverAssets: bigint): bigint {
  const lessFee = (assets: bigint) => (assets * (ONE_BPS - BigInt(cover.offer.cancelFeeBps))) / ONE_BPS
  const paidAssets = ((cover.premiumAssets - cover.subsidyAssets) * coverAssets) / cover.soldAssets
  const sponsoredAssets = (cover.subsidyAssets * coverAssets) / cover.soldAssets
  const [refundAssets, returnedAssets] = [
    lessFee(paidAssets),
    pool.chargesSponsors ? lessFee(sponsoredAssets) : sponsoredAssets,
  ]
  const fee = paidAssets - refundAssets + sponsoredAssets - returnedAssets
  cover.soldAssets -= coverAssets
  cover.premiumAssets -= paidAssets + sponsoredAssets
  cover.subsidyAssets -= sponsoredAssets
  cover.budgetAssets += returnedAssets
  cover.cancelled = { sponsoredAssets, returnedAssets, sharedAssets: sharedPart(pool, fee) }
  release(pool, coverAssets, fee)
  return refundAssets
}

export function applyToCover(pool: PoolTotals, cover: CoverTotals, log: PoolLog, expect: Expect): void {
  switch (log.eventName) {
    case 'CoverBought': {
      const { coverAssets, premiumAssets } = log.args
      expect('premium', premiumAssets, premiumOf(coverAssets, BigInt(cover.offer.premiumPpm)))
      cover.soldAssets += coverAssets
      cover.premiumAssets += premiumAssets
      cover.saleAssets += premiumAssets
      pool.heldAssets += premiumAssets
      pool.freeAssets -= coverAssets
      break
    }
    case 'SubsidyFunded':
      cover.seller = log.args.seller
      cover.budgetAssets += log.args.assets
      pool.heldAssets += log.args.assets
      break
    case 'SubsidySpent': {
      const { assets } = log.args
      expect('subsidy', assets, (cover.saleAssets * BigInt(cover.offer.subsidyBps)) / ONE_BPS)
      if (assets > cover.budgetAssets) expect('subsidy beyond the budget', assets, cover.budgetAssets)
      cover.saleAssets = 0n
      cover.budgetAssets -= assets
      cover.subsidyAssets += assets
      pool.heldAssets -= assets // the buyer paid that much less
      break
    }
    case 'SubsidyWithdrawn':
      expect('budget withdrawn', log.args.assets, cover.budgetAssets)
      cover.budgetAssets = 0n
      pool.heldAssets -= log.args.assets
      break
    case 'CoverCancelled':
      expect('refund', log.args.refundAssets, cancel(pool, cover, log.args.coverAssets))
      pool.heldAssets -= log.args.refundAssets
      break
    case 'SubsidyCancelled':
      expect('subsidy cancelled', log.args.paidAssets, cover.cancelled.sponsoredAssets)
      expect('refund to the sponsor', log.args.refundAssets, cover.cancelled.returnedAssets)
      break
    case 'PremiumShared':
      // It follows a cancellation, or precedes the closing.
      expect('premium shared', log.args.assets, cover.cancelled.sharedAssets || dividePremium(pool, cover).toShares)
      cover.cancelled.sharedAssets = 0n
      break
    case 'ReadingCounted':
      cover.payoutWad = log.args.payoutWad
      cover.hasReading = true
      break
    case 'PremiumRefunded': {
      cover.statedRefundWad = log.args.refundWad
      const { toHolders, toSponsor } = dividePremium(pool, cover)
      expect('refund to the holders', log.args.holderAssets, toHolders)
      expect('refund to the sponsor', log.args.sponsorAssets, toSponsor)
      break
    }
    case 'CoverClosed': {
      const { toHolders, toSponsor, toShares, kept } = dividePremium(pool, cover)
      const freed = cover.soldAssets - payoutOf(cover.soldAssets, cover.payoutWad)
      expect('capital freed', log.args.freedAssets, freed)
      expect('premium earned', log.args.earnedAssets, kept - toShares)
      cover.refundAssets = toHolders
      cover.budgetAssets += toSponsor
      release(pool, freed, kept)
      break
    }
    case 'PoolRefunded':
      pool.heldAssets += log.args.assets
      pool.freeAssets += log.args.assets
      break
    case 'CoverCompensated':
      pool.heldAssets += log.args.assets
      cover.compensationAssets += log.args.assets
      break
    default:
  }
}
