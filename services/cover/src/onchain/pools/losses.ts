/** What a pool can expect to pay, by the documents of its offers. These are the seller's claims. */

import { WAD } from '@nexus/kit/bigint'
import { checkPrice, statedLossPpm, type Underpricing } from '../../sale/check-price.ts'
import type { OfferDescription } from './describe-offer.ts'
import { earnedPremium, type PoolWithOffers, payoutsByYear, soldOutPortfolio, startYear } from './returns.ts'

/** Each `Wad` is a part of the pool's whole capital, so a unit of it returns `1 + premiumWad - lossWad`. */
export interface PoolLosses {
  /** The year in which its first cover begins. */
  coverYear: number
  /** What depositors earn, after the premium shares. */
  premiumWad: bigint
  expectedLossWad: bigint
  /** The years with a result for every cover, oldest first. */
  years: { year: number; lossWad: bigint }[]
}

/** For a pool that sells out evenly; after its sales, for what it sold. Null if it covers nothing, or its covers share no past year. */
export function poolLosses(whole: PoolWithOffers): PoolLosses | null {
  const portfolio = soldOutPortfolio(whole, true)
  const capitalAssets = portfolio.juniorAssets + portfolio.seniorAssets
  const years = payoutsByYear(portfolio)
  if (years.length === 0 || capitalAssets === 0n) return null
  const toWad = (assets: bigint) => (assets * WAD) / capitalAssets
  let expected = 0n
  for (const [n, { sumInsuredAssets }] of portfolio.covers.entries())
    expected += sumInsuredAssets * BigInt(statedLossPpm(whole.offers[n]?.untrustedDocument ?? null) ?? 0)
  return {
    coverYear: Math.min(...whole.offers.map(startYear)),
    premiumWad: toWad(earnedPremium(portfolio)),
    expectedLossWad: toWad(expected) / 1_000_000n,
    years: years.map(({ year, payoutAssets }) => ({ year, lossWad: toWad(payoutAssets) })),
  }
}

export const findUnderpriced = (offers: readonly OfferDescription[]): Underpricing[] =>
  offers.flatMap(
    ({ offer, premiumPpm, pool, untrustedDocument }) =>
      checkPrice({ offer, premiumPpm }, pool.shares, untrustedDocument) ?? [],
  )
