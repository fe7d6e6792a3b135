/** The functions that combine the values of a series or a set. */
import type { Window } from '../../types.ts'
import { periodAt } from './calendars.ts'
import { add, compare, type Exact, invert, max, min, multiply, negate, ONE, spend } from './exact.ts'
import { ANYTHING, fromRanges, hull, isKnown, type Range, rangeAt, rising, type Values } from './ranges.ts'

function fold(how: string, values: readonly Exact[], from = 0, to = values.length): Exact {
  spend(to - from)
  let result = values[from] ?? 0
  if (how === 'min') for (let n = from + 1; n < to; n++) result = min(result, values[n] ?? 0)
  else if (how === 'max') for (let n = from + 1; n < to; n++) result = max(result, values[n] ?? 0)
  else for (let n = from + 1; n < to; n++) result = add(result, values[n] ?? 0)
  return how === 'mean' ? multiply(result, invert((to - from) * ONE)) : result
}

export function aggregate(x: Values, how: string): Values {
  const { occurs } = x
  if (occurs === undefined) return rising(x, values => [fold(how, values)])
  if (how === 'max') return rising(padded(x, 1), values => [fold(how, values)])
  const total = (values: readonly Exact[], outer: typeof min) =>
    fold(
      'sum',
      values.map((value, n) =>
        occurs[n] === 'once' ? value : outer(0, occurs[n] === 'any' ? multiply(value, Infinity) : value),
      ),
    )
  return fromRanges([{ low: total(x.low, min), high: total(x.high, max) }])
}

/** The members from which a set's `count` largest come. Zeros stand for those that it lacks. */
function padded({ low, high, occurs = [] }: Values, count: number): Values {
  const repeated = high.reduce<Exact>((largest, value, n) => (occurs[n] === 'any' ? max(largest, value) : largest), 0)
  return {
    low: low.filter((_, n) => occurs[n] === 'once').concat(new Array<Exact>(count).fill(0)),
    high: high.concat(new Array<Exact>(count).fill(repeated)),
  }
}

/** @param order 1 for the smallest, -1 for the largest */
export function extremes(x: Values, count: number, order: number): Values {
  spend(16 * (x.low.length + count))
  return rising(x.occurs ? padded(x, count) : x, values =>
    [...values].sort((a, b) => order * compare(a, b)).slice(0, count),
  )
}

export const rolling = (x: Values, length: number, how: string): Values =>
  rising(x, values => Array.from({ length: values.length - length + 1 }, (_, n) => fold(how, values, n, n + length)))

export function resample(x: Values, calendar: string, how: string, origin: number): Values {
  const periods: Window[] = []
  const starts: number[] = []
  for (const [n, { from }] of (x.periods ?? []).entries()) {
    if (from < (periods.at(-1)?.to ?? -Infinity)) continue
    periods.push(periodAt(calendar, from, origin))
    starts.push(n)
  }
  const { low, high } = rising(x, values => starts.map((start, n) => fold(how, values, start, starts[n + 1])))
  return { low, high, periods }
}

export function cumsum(x: Values): Values {
  const { low, high } = rising(x, values => {
    let total: Exact = 0
    return values.map(value => {
      total = add(total, value)
      return total
    })
  })
  return { low, high, periods: x.periods }
}

/** A store that begins empty takes each value. More inflow or capacity never raises what it lacks. */
export function shortfall(x: Values, capacity: Range): Values {
  const lacking = (values: readonly Exact[], limit: Exact) => {
    let store: Exact = 0
    return values.map(value => {
      const balance = add(store, value)
      store = max(0, min(balance, limit))
      return max(0, negate(balance))
    })
  }
  return { low: lacking(x.high, capacity.high), high: lacking(x.low, capacity.low), periods: x.periods }
}

/** A stretch that begins anywhere from `first` to `last`, counted from 1. Positions before the series are unknown. */
export function slice(x: Values, first: number, last: number, length: number): Values {
  spend((last - first + 1) * length)
  if (first === last && first >= 1 && isKnown(x))
    return rising(x, values => values.slice(first - 1, first - 1 + length))
  return fromRanges(
    Array.from({ length }, (_, n) => {
      if (first + n < 1) return ANYTHING
      let range = rangeAt(x, first + n - 1)
      for (let start = first; start < last; start++) range = hull(range, rangeAt(x, start + n))
      return range
    }),
  )
}
