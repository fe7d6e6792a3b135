import { smallest } from './smallest.ts'

const DRAWS = 10_000
/** Of each end: both together leave out 10 %. */
const TAIL = 0.05

export interface Interval {
  low: number
  high: number
}

/** Below this, a product of hundreds of numbers from 0 to 1 comes to 0 soon. */
const MIN_PRODUCT = Number.MIN_VALUE / Number.EPSILON ** 2

/**
 * A 90 % interval for the mean of values between 0 and 1, from few observations of any distribution (Gaffke 2005; Learned-Miller & Thomas
 * 2019, arXiv:1905.06208). Each draw weighs the observations at random, together with one more that is 0 for the lower end and 1 for the
 * upper end. A common bootstrap would say "0 to 0" after years without a payout. For values that are only 0 or 1, this is the exact
 * interval of Clopper and Pearson (1934). The draws are always the same.
 */
export function meanInterval(values: readonly number[]): Interval {
  const known = new Map<number, number>()
  for (const value of values) known.set(value, (known.get(value) ?? 0) + 1)
  // places have few different numbers of years with a payout
  const key = known.size <= 2 ? [...known].join(' ') : null
  if (key === null) return drawInterval(known, values.length)
  const interval = intervalsKept.get(key) ?? drawInterval(known, values.length)
  if (intervalsKept.size < MAX_INTERVALS) intervalsKept.set(key, interval)
  return { ...interval }
}

const intervalsKept = new Map<string, Interval>()
const MAX_INTERVALS = 10_000
const lows = new Float64Array(DRAWS)
/** Negated, so that both ends are among the smallest. */
const highs = new Float64Array(DRAWS)
const totals = new Float64Array(DRAWS)

/** @param groups how often each value was observed */
function drawInterval(groups: ReadonlyMap<number, number>, observations: number): Interval {
  const extras = weightsOf(observations, 0, 1)
  lows.fill(0)
  totals.set(extras)
  let position = 1
  const weighted = [...groups].map(([value, count]): Group => {
    position += count
    return { value, weights: weightsOf(observations, position - count, count) }
  })
  for (let n = 0; n < weighted.length; n += 4) addGroups(weighted.slice(n, n + 4))
  for (let draw = 0; draw < DRAWS; draw++) {
    const sum = lows[draw] ?? 0
    const total = totals[draw] ?? 1
    lows[draw] = sum / total
    highs[draw] = -(sum + (extras[draw] ?? 0)) / total
  }
  const tail = Math.round(DRAWS * TAIL)
  return { low: amongSmallest(lows, tail), high: -amongSmallest(highs, tail) }
}

interface Group {
  value: number
  weights: Float64Array
}
const NO_GROUP: Group = { value: 0, weights: new Float64Array(DRAWS) }

/** Four at once take half the time of one after the other, and give the same sums. */
function addGroups([a = NO_GROUP, b = NO_GROUP, c = NO_GROUP, d = NO_GROUP]: readonly Group[]): void {
  const [ofA, ofB, ofC, ofD] = [a.weights, b.weights, c.weights, d.weights]
  for (let draw = 0; draw < DRAWS; draw++) {
    const first = ofA[draw] ?? 0
    const second = ofB[draw] ?? 0
    const third = ofC[draw] ?? 0
    const fourth = ofD[draw] ?? 0
    lows[draw] = (lows[draw] ?? 0) + first * a.value + second * b.value + third * c.value + fourth * d.value
    totals[draw] = (totals[draw] ?? 0) + first + second + third + fourth
  }
}

/** Number `at` of a series of random numbers in (0, 1], by Mulberry32 (T. Ettinger, 2017). Nothing but `at` decides it. */
function randomAt(at: number): number {
  const state = (Math.imul(at + 1, 0x6d2b79f5) + 1) | 0
  let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
  return 1 - ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
}

/** Drawing weights takes most of the time, and places with as many years have the same. Those used last are kept: 80 kB each. */
const weightsKept = new Map<string, Float64Array>()
const MAX_KEPT = 300

/** The exponential weight in each draw of `count` observations together, from a position on. Position 0 is the unseen one. */
function weightsOf(observations: number, position: number, count: number): Float64Array {
  const key = `${observations} ${position} ${count}`
  let weights = weightsKept.get(key)
  weightsKept.delete(key)
  if (weights === undefined) {
    weights = new Float64Array(DRAWS)
    for (let draw = 0; draw < DRAWS; draw++) weights[draw] = sumOfWeights(draw * (observations + 1) + position, count)
  }
  weightsKept.set(key, weights)
  if (weightsKept.size > MAX_KEPT) weightsKept.delete(weightsKept.keys().next().value ?? '')
  return weights
}

/** Of several weights: the negative logarithm of a product, so that all years without a payout need one logarithm. */
function sumOfWeights(from: number, count: number): number {
  let product = 1
  let weight = 0
  for (let at = from; at < from + count; at++) {
    product *= randomAt(at)
    if (product > MIN_PRODUCT) continue
    weight -= Math.log(product)
    product = 1
  }
  return weight - Math.log(product)
}

const SAMPLE = 400

/** As `smallest`, for a position within the first twentieth. The first values give a limit that leaves about a tenth of all to search. */
function amongSmallest(values: Float64Array, at: number): number {
  const limit = smallest(values.subarray(0, SAMPLE), SAMPLE / 10)
  let count = 0
  for (let n = 0; n < values.length; n++) {
    const value = values[n] ?? 0
    if (value > limit) continue
    values[n] = values[count] ?? 0
    values[count++] = value
  }
  return smallest(count > at ? values.subarray(0, count) : values, at)
}
