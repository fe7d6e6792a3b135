/** What a rail saves because a project has moved a trigger. Amounts are base units. It needs no chain. */

import { max } from '@nexus/kit/bigint'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { type Formula, formulaId } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import { findTrigger, shiftCurve } from './curve.ts'

const ONE_PPM = 1_000_000n
const ONE_BPS = 10_000n

/** An offer of one pool, after its sale. */
export interface SoldOffer {
  coverId: Hex
  /** Equal for offers on one index that were priced on one history. */
  basis: string
  place: string
  formula: Formula
  premiumPpm: number
  /** The rail's own. */
  subsidyBps: number
  soldAssets: bigint
}

interface Signed {
  uid: Hex
  holds: string
  protects: readonly string[]
}

export interface Saving {
  moved: SoldOffer
  /** The same cover with the old trigger. */
  old: SoldOffer
  /** The engineer's attestation. */
  uid: Hex
  /** By how much all its premiums are lower. The households keep what the subsidy does not save. */
  premiumAssets: bigint
  subsidyAssets: bigint
  feeAssets: bigint
}

/** "4.40 m" is "4.4 m". */
export const plainLevel = (holds: string): string =>
  holds.trim().replace(/^(-?[\d.]+)\s*/, (_, n) => `${trimDecimal(n)} `)

function startsAt({ formula }: SoldOffer, holds: string): boolean {
  const trigger = findTrigger(formula)
  return trigger !== null && plainLevel(holds).startsWith(plainLevel(unscaleDecimal(trigger, formula.xDecimals)))
}

function isMovedFrom(moved: SoldOffer, old: SoldOffer): boolean {
  const by = moved.formula.knots[0].x - old.formula.knots[0].x
  if (by <= 0n || moved.basis !== old.basis || moved.subsidyBps !== old.subsidyBps) return false
  return formulaId(shiftCurve(old.formula, by)) === formulaId(moved.formula)
}

/**
 * One for each offer that starts at a signed height in a protected place, beside an offer with the old trigger. Of several such offers
 * the cheapest counts, so that a dear one which nobody buys cannot inflate the saving.
 */
export function listSavings(offers: readonly SoldOffer[], signed: readonly Signed[], feeBps: number): Saving[] {
  const signatureOf = (offer: SoldOffer) =>
    signed.find(({ protects, holds }) => protects.includes(offer.place) && startsAt(offer, holds))
  // A signature alone does not make an offer a moved one, or any engineer could sign the old trigger away.
  const isMoved = (offer: SoldOffer) => signatureOf(offer) && offers.some(other => isMovedFrom(offer, other))
  const unmoved = offers.filter(offer => !isMoved(offer)).sort((a, b) => a.premiumPpm - b.premiumPpm)
  return offers.flatMap(moved => {
    const uid = signatureOf(moved)?.uid
    const old = uid && unmoved.find(one => isMovedFrom(moved, one))
    if (!uid || !old) return []
    const premiumAssets = (moved.soldAssets * BigInt(old.premiumPpm - moved.premiumPpm)) / ONE_PPM
    const share = (bps: number) => (premiumAssets * BigInt(bps)) / ONE_BPS
    return { moved, old, uid, premiumAssets, subsidyAssets: share(moved.subsidyBps), feeAssets: share(feeBps) }
  })
}

/** The subsidy saved, less the fee lost. */
export const dividendOf = (savings: readonly Saving[]): bigint =>
  max(
    0n,
    savings.reduce((sum, { subsidyAssets, feeAssets }) => sum + subsidyAssets - feeAssets, 0n),
  )
