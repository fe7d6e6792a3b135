/** Compares the payout curves of covers on one index. It needs no chain. */
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { type Formula, formula, payoutAt } from '@nexus/kit/formula'

/** The index values at which any of these curves can bend or jump, ascending. Between two of them, all are straight. */
export const listBreakpoints = (formulas: readonly Formula[]): bigint[] =>
  [...new Set(formulas.flatMap(({ knots }) => knots.flatMap(({ x }) => [x - 1n, x, x + 1n])))].sort((a, b) =>
    a < b ? -1 : 1,
  )

/** Where a curve begins to pay as its index rises. Null if it pays for low values, or never. */
export function findTrigger(curve: Formula): bigint | null {
  const { knots } = curve
  if (payoutAt(curve, knots[0].x - 1n).payoutWad > 0n) return null
  return knots.find(({ at, above }, n) => at + above + (knots[n + 1]?.below ?? 0n) > 0n)?.x ?? null
}

export const shiftCurve = ({ rounding, xDecimals, knots }: Formula, by: bigint): Formula =>
  formula(
    rounding,
    xDecimals,
    knots.map(knot => ({ ...knot, x: knot.x + by })),
  )

/** The part of an offer that says what it measures. */
export interface Indexed {
  windowStartsAt: number
  windowEndsAt: number
  basket: object | null
  windows: { lengthSeconds: number; stepSeconds: number } | null
  untrusted: { feed: FeedSpec } | null
}

/**
 * Equal for offers that pay on the same value, whatever they pay for it. Null for a basket, which has several, and for an unreadable feed.
 * A feed's ID does not serve: a term sheet's feed has its payout, and what it needs to pay early.
 */
export function indexKey({ windowStartsAt, windowEndsAt, basket, windows, untrusted }: Indexed): string | null {
  if (basket || !untrusted) return null
  const { payout: _payout, lastDay: _lastDay, peril: _peril, ...params } = untrusted.feed.params
  const measured = feedIdOf({ ...untrusted.feed, params, uncertainty: null })
  const rolling = windows?.lengthSeconds ? [windows.lengthSeconds, windows.stepSeconds] : []
  return [measured, windowStartsAt, windowEndsAt, ...rolling].join(' ')
}
