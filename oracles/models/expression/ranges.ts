/** Arithmetic on ranges, value by value. A result holds every outcome of its operands. */
import type { Window } from '../../types.ts'
import { add, compare, type Exact, invert, isBelow, max, min, multiply, negate, ONE, spend, subtract } from './exact.ts'

/** A number, a series or a set. Where `low` and `high` are one array, all is known, and the work is done once. */
export interface Values {
  low: readonly Exact[]
  high: readonly Exact[]
  /** Of a dated series. */
  periods?: readonly Window[] | undefined
  /** Of a set: how often each member occurs. */
  occurs?: readonly Occurrence[] | undefined
}

export type Occurrence = 'once' | 'maybe' | 'any'

export interface Range {
  low: Exact
  high: Exact
}

export const ANYTHING: Range = { low: -Infinity, high: Infinity }

export const known = (values: readonly Exact[]): Values => ({ low: values, high: values })
export const isKnown = ({ low, high }: Values): boolean => low === high
export const hull = (a: Range, b: Range): Range => ({ low: min(a.low, b.low), high: max(a.high, b.high) })

/** A number stands at every position. */
const pick = (values: readonly Exact[], n: number): Exact => values[values.length === 1 ? 0 : n] ?? 0
export const rangeAt = ({ low, high }: Values, n: number): Range => ({ low: pick(low, n), high: pick(high, n) })

export function fromRanges(ranges: readonly Range[]): Values {
  const low = ranges.map(range => range.low)
  const isExact = ranges.every(range => compare(range.low, range.high) === 0)
  return { low, high: isExact ? low : ranges.map(range => range.high) }
}

/** Applies a function whose results never fall when a value rises. */
export function rising(x: Values, apply: (values: readonly Exact[]) => Exact[]): Values {
  const low = apply(x.low)
  return { low, high: isKnown(x) ? low : apply(x.high) }
}

type Operation = (a: Exact, b: Exact) => Exact

function zip(a: readonly Exact[], b: readonly Exact[], operate: Operation): Exact[] {
  const length = a.length === 1 ? b.length : a.length
  spend(length)
  const results = new Array<Exact>(length)
  for (let n = 0; n < length; n++) results[n] = operate(pick(a, n), pick(b, n))
  return results
}

function risingPair(a: Values, b: Values, operate: Operation): Values {
  const low = zip(a.low, b.low, operate)
  return { low, high: isKnown(a) && isKnown(b) ? low : zip(a.high, b.high, operate) }
}

/** For an operand that lowers the result as it rises. */
const swapped = ({ low, high }: Values): Values => ({ low: high, high: low })
const negative = (x: Values): Values => rising(swapped(x), values => values.map(negate))
const not = (x: Values): Values => risingPair(known([ONE]), negative(x), add)
const isAbove: Operation = (a, b) => (isBelow(b, a) ? ONE : 0)
const isAtLeast: Operation = (a, b) => (isBelow(a, b) ? 0 : ONE)
const above = (a: Values, b: Values): Values => risingPair(a, swapped(b), isAbove)
const atLeast = (a: Values, b: Values): Values => risingPair(a, swapped(b), isAtLeast)
const equal = (a: Values, b: Values): Values => risingPair(atLeast(a, b), atLeast(b, a), min)

function product(a: Values, b: Values): Values {
  if (isKnown(a) && isKnown(b)) return known(zip(a.low, b.low, multiply))
  const corners = [a.low, a.high].flatMap(x => [b.low, b.high].map(y => zip(x, y, multiply)))
  return { low: corners.reduce((x, y) => zip(x, y, min)), high: corners.reduce((x, y) => zip(x, y, max)) }
}

/** A quotient is unknown where the divisor can be 0, even if the dividend is 0. */
function quotient(a: Values, b: Values): Values {
  const canBeZero = (n: number) => compare(pick(b.low, n), 0) <= 0 && compare(pick(b.high, n), 0) >= 0
  const inverse = rising(swapped(b), values => values.map((value, n) => (canBeZero(n) ? 0 : invert(value))))
  const result = product(a, inverse)
  if (!b.low.some((_, n) => canBeZero(n))) return result
  return fromRanges(result.low.map((_, n) => (canBeZero(n) ? ANYTHING : rangeAt(result, n))))
}

function where(condition: Values, a: Values, b: Values): Values {
  const { low: positions } = [a, b].find(({ low }) => low.length !== 1) ?? condition
  return fromRanges(
    positions.map((_, n) => {
      if (pick(condition.low, n) !== 0) return rangeAt(a, n)
      return pick(condition.high, n) === 0 ? rangeAt(b, n) : hull(rangeAt(a, n), rangeAt(b, n))
    }),
  )
}

export const VALUE_BY_VALUE = new Map<string, (...operands: Values[]) => Values>([
  ['+', (a, b) => risingPair(a, b, add)],
  ['-', (a, b) => risingPair(a, swapped(b), subtract)],
  ['*', product],
  ['/', quotient],
  ['neg', negative],
  ['>', above],
  ['>=', atLeast],
  ['<', (a, b) => above(b, a)],
  ['<=', (a, b) => atLeast(b, a)],
  ['==', equal],
  ['!=', (a, b) => not(equal(a, b))],
  ['and', (a, b) => risingPair(a, b, min)],
  ['or', (a, b) => risingPair(a, b, max)],
  ['not', not],
  ['min', (a, b) => risingPair(a, b, min)],
  ['max', (a, b) => risingPair(a, b, max)],
  ['abs', x => risingPair(risingPair(x, negative(x), max), known([0]), max)],
  ['clip', (x, lowest, highest) => risingPair(risingPair(x, lowest, max), highest, min)],
  ['where', where],
])
