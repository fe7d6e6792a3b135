import type { Combine } from '../onchain/pools/basket.ts'
import { type Formula, isInt64, payoutAt } from '../terms/formula.ts'
import { createFinding, type Finding } from './findings.ts'

/** Their index is an amount of rain or a count of days. */
const NEVER_NEGATIVE = ['rain-sum', 'rain-sum-extreme', 'dry-spell', 'hot-days']

interface Curve {
  formula: Formula
  model?: string | undefined
}

function canPay({ formula, model = '' }: Curve): boolean {
  // The payout is monotone between knots, so its maximum is at a knot, beside one, or at the lowest index.
  const indexes = [0n, ...formula.knots.flatMap(({ x }) => [x - 1n, x, x + 1n])]
  return indexes.some(
    x => isInt64(x) && (x >= 0n || !NEVER_NEGATIVE.includes(model)) && payoutAt(formula, x).payoutWad > 0n,
  )
}

/** @param parts the curves of each part: its own, and those of its fallbacks */
export function checkPayoutRule(subject: string, combine: Combine | undefined, parts: readonly Curve[][]): Finding[] {
  const paying = parts.filter(curves => curves.some(canPay))
  if (paying.length >= (combine === 'smallest' ? parts.length : 1)) return []
  const message = `${subject} pays nothing at any possible index, so buyers would only lose their premium. Its seller must correct the payout rule`
  return [createFinding('never-pays', message)]
}
