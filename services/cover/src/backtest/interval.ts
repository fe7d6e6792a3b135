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
  const shares = Float64Array.from(known.keys())
  const counts = Int32Array.from(known.values())
  const lows = new Float64Array(DRAWS)
  const highs = new Float64Array(DRAWS)
  let at = 0
  for (let draw = 0; draw < DRAWS; draw++) {
    const extra = weightAt(at)
    at += 1
    let sum = 0
    let weights = extra
    for (let group = 0; group < counts.length; group++) {
      const count = counts[group] ?? 0
      const weight = count === 1 ? weightAt(at) : sumOfWeights(at, count)
      at += count
      sum += weight * (shares[group] ?? 0)
      weights += weight
    }
    lows[draw] = sum / weights
    highs[draw] = (sum + extra) / weights
  }
  const tail = Math.round(DRAWS * TAIL)
  return { low: smallest(lows, tail), high: smallest(highs, DRAWS - 1 - tail) }
}

/** Number `at` of a series of random numbers in (0, 1], by Mulberry32 (T. Ettinger, 2017). Nothing but `at` decides it. */
function randomAt(at: number): number {
  const state = (Math.imul(at + 1, 0x6d2b79f5) + 1) | 0
  let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
  return 1 - ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
}

/** Logarithms take most of the time, and are the same for each place: those for 50 years are kept. 0: not yet known. */
const weightsKept = new Float64Array(DRAWS * 51)

/** An exponential weight. */
function weightAt(at: number): number {
  const kept = weightsKept[at] ?? 0
  if (kept > 0) return kept
  const weight = -Math.log(randomAt(at))
  if (at < weightsKept.length) weightsKept[at] = weight
  return weight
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

/** The value that sorted values would have there, in a fifth of the time (Hoare 1961). Changes their order. */
function smallest(values: Float64Array, at: number): number {
  let [low, high] = [0, values.length - 1]
  while (low < high) {
    const pivot = values[at] ?? 0
    let [left, right] = [low, high]
    while (left <= right) {
      while ((values[left] ?? 0) < pivot) left += 1
      while ((values[right] ?? 0) > pivot) right -= 1
      if (left > right) break
      const moved = values[left] ?? 0
      values[left++] = values[right] ?? 0
      values[right--] = moved
    }
    if (right < at) low = left
    if (left > at) high = right
  }
  return values[at] ?? 0
}
