import { type Formula, isInt64, payoutAt } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import type { Combine } from '../onchain/pools/basket.ts'
import { createFinding, type Finding } from './findings.ts'
import { findIndexRange, type IndexCode, type IndexRange } from './index-range.ts'

/** Their index is an amount of rain or a count of days. */
const NEVER_NEGATIVE = ['rain-sum', 'rain-sum-extreme', 'dry-spell', 'hot-days']

interface Curve {
  formula: Formula
  model?: string | undefined
}

function paysWithin(formula: Formula, range: IndexRange): boolean {
  const ends = range.map(end => Math.sign(end) * Math.round(Math.abs(end) * 10 ** formula.xDecimals))
  const [min = -Infinity, max = Infinity] = ends
  // The payout is monotone between knots, so its maximum is at a knot, beside one, or at an end of the range.
  const indexes = [
    ...ends.filter(Number.isFinite).map(BigInt),
    ...formula.knots.flatMap(({ x }) => [x - 1n, x, x + 1n]),
  ]
  return indexes.some(x => isInt64(x) && x >= min && x <= max && payoutAt(formula, x).payoutWad > 0n)
}

const canPay = ({ formula, model = '' }: Curve): boolean =>
  paysWithin(formula, [NEVER_NEGATIVE.includes(model) ? 0 : -Infinity, Infinity])

/** Whether a cover pays nothing if so many of its parts never pay. */
export const isWorthless = (combine: Combine | undefined, parts: number, neverPaying: number): boolean =>
  neverPaying >= (combine === 'smallest' ? 1 : parts)

/** @param parts the curves of each part: its own, and those of its fallbacks */
export function checkPayoutRule(subject: string, combine: Combine | undefined, parts: readonly Curve[][]): Finding[] {
  if (!isWorthless(combine, parts.length, parts.filter(curves => !curves.some(canPay)).length)) return []
  const message = `${subject} pays nothing at any possible index, so buyers would only lose their premium. Its seller must correct the payout rule`
  return [createFinding('never-pays', message)]
}

export interface Trigger {
  formula: Formula
  feed: IndexCode | null | undefined
  /** Of one reading. */
  window: Window
}

/** Says why no values of the source can reach a trigger. Null if some can, however rare they are. */
export function explainUnreachable({ formula, feed, window }: Trigger): string | null {
  if (!feed) return null
  try {
    const range = findIndexRange(feed, window)
    if (paysWithin(formula, range)) return null
    return `its index is always ${rangeText(range)}, where it pays nothing. Correct the trigger, its unit, the season or the bounds of the values`
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // The rehearsal and the operators name wrong parameters.
    return error.code === 'bad-window' ? `its period does not fit its calendar: ${error.message}` : null
  }
}

function rangeText([min, max]: IndexRange): string {
  if (min === max) return `${min}`
  if (max === Infinity) return min === -Infinity ? 'a value' : `${min} or more`
  return min === -Infinity ? `${max} or less` : `between ${min} and ${max}`
}

export function checkTriggers(subject: string, combine: Combine | undefined, parts: readonly Trigger[]): Finding[] {
  const reasons = parts.flatMap(part => explainUnreachable(part) ?? [])
  if (!isWorthless(combine, parts.length, reasons.length)) return []
  return [createFinding('trigger-unreachable', `${subject} can never pay: ${reasons[0]}`)]
}
