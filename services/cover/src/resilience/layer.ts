/** Sizes a reinsurance layer on the index of the covers that it protects. Amounts are base units. It needs no chain. */

import { max, min, WAD } from '@nexus/kit/bigint'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import { payoutOf, premiumOf } from '../onchain/pools/shares.ts'
import { listBreakpoints } from './curve.ts'

/** A pool's capital, and one depositor's part of it. */
export interface Stake {
  juniorAssets: bigint
  seniorAssets: bigint
  ownJuniorAssets: bigint
  ownSeniorAssets: bigint
}

/** A depositor's exposure to covers on one index. */
export interface DepositorExposure {
  stake: Stake
  covers: readonly { formula: Formula; sumInsuredAssets: bigint }[]
}

export interface LayerOffer {
  formula: Formula
  premiumPpm: number
  capacityAssets: bigint
}

export interface Layer<Offer extends LayerOffer = LayerOffer> {
  offer: Offer
  sumInsuredAssets: bigint
  premiumAssets: bigint
  /** The most that the depositor can still lose, at any value of the index. */
  maxNetAssets: bigint
}

/** The depositor's share of a pool's payouts, before premiums. Junior capital bears them first. */
export function shareOfLoss(stake: Stake, payoutAssets: bigint): bigint {
  const share = (loss: bigint, own: bigint, all: bigint) => (all === 0n ? 0n : (min(loss, all) * own) / all)
  return (
    share(payoutAssets, stake.ownJuniorAssets, stake.juniorAssets) +
    share(max(0n, payoutAssets - stake.juniorAssets), stake.ownSeniorAssets, stake.seniorAssets)
  )
}

const payoutsAt = ({ covers }: DepositorExposure, x: bigint): bigint =>
  covers.reduce((sum, one) => sum + payoutOf(one.sumInsuredAssets, payoutAt(one.formula, x).payoutWad), 0n)

export const grossAt = (book: DepositorExposure, x: bigint): bigint => shareOfLoss(book.stake, payoutsAt(book, x))

export const cededAt = ({ offer, sumInsuredAssets }: Pick<Layer, 'offer' | 'sumInsuredAssets'>, x: bigint): bigint =>
  (sumInsuredAssets * payoutAt(offer.formula, x).payoutWad) / WAD

/** All extremes lie at these values: where a curve bends, and where the junior capital runs out. */
function listCorners(book: DepositorExposure, others: readonly Formula[] = []): bigint[] {
  const isExhausted = (x: bigint) => payoutsAt(book, x) > book.stake.juniorAssets
  return listBreakpoints([...book.covers.map(({ formula }) => formula), ...others]).flatMap((x, n, all) => {
    let [low, high] = [x, all[n + 1] ?? x]
    if (isExhausted(low) === isExhausted(high)) return x
    while (high - low > 1n) {
      const middle = (low + high) / 2n
      if (isExhausted(middle) === isExhausted(low)) low = middle
      else high = middle
    }
    return [x, low, high]
  })
}

export const maxGross = (book: DepositorExposure): bigint =>
  listCorners(book).reduce((top, x) => max(top, grossAt(book, x)), 0n)

/** Buys the largest loss above the retention, but never so much that some value of the index pays more than the loss: that would be a bet. */
function sizeLayer<Offer extends LayerOffer>(
  book: DepositorExposure,
  retentionAssets: bigint,
  offer: Offer,
): Layer<Offer> {
  const excessAssets = max(0n, maxGross(book) - retentionAssets)
  const corners = listCorners(book, [offer.formula])
  const sumInsuredAssets = corners.reduce((top, x) => {
    const { payoutWad } = payoutAt(offer.formula, x)
    return payoutWad === 0n ? top : min(top, (min(grossAt(book, x), excessAssets) * WAD) / payoutWad)
  }, offer.capacityAssets)
  return {
    offer,
    sumInsuredAssets,
    premiumAssets: premiumOf(sumInsuredAssets, BigInt(offer.premiumPpm)),
    maxNetAssets: corners.map(x => grossAt(book, x) - cededAt({ offer, sumInsuredAssets }, x)).reduce(max),
  }
}

/** The layer with the lowest worst case, its premium included. Null if none lowers it. */
export function chooseLayer<Offer extends LayerOffer>(
  book: DepositorExposure,
  retentionAssets: bigint,
  offers: readonly Offer[],
): Layer<Offer> | null {
  const worstCase = (layer: Layer | null) => (layer ? layer.maxNetAssets + layer.premiumAssets : maxGross(book))
  return offers
    .map(offer => sizeLayer(book, retentionAssets, offer))
    .reduce<Layer<Offer> | null>((best, layer) => (worstCase(layer) < worstCase(best) ? layer : best), null)
}

export interface PastYear {
  year: number
  grossAssets: bigint
  netAssets: bigint
}

/** The worst year before the layer and the worst after it, which can differ. Of equal ones, the latest. Null without years. */
export function findWorstYears(
  book: DepositorExposure,
  layer: Pick<Layer, 'offer' | 'sumInsuredAssets'> | null,
  indexes: ReadonlyMap<number, bigint>,
): { gross: PastYear; net: PastYear } | null {
  if (indexes.size === 0) return null
  const years = [...indexes].map(([year, x]) => {
    const grossAssets = grossAt(book, x)
    return { year, grossAssets, netAssets: grossAssets - (layer ? cededAt(layer, x) : 0n) }
  })
  const gross = years.reduce((a, b) => (b.grossAssets >= a.grossAssets ? b : a))
  return { gross, net: years.reduce((a, b) => (b.netAssets > a.netAssets ? b : a), gross) }
}
