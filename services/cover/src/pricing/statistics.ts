/** One number for each year that has one, oldest first. */
export type Yearly = ReadonlyMap<number, number>

export interface Weighted {
  value: number
  weight: number
}

/** With fewer places, borrowing does not lower the error (James and Stein). */
export const MIN_PLACES = 4

export function sumNumbers(values: Iterable<number>): number {
  let total = 0
  for (const value of values) total += value
  return total
}

export const mean = (values: readonly number[]): number => sumNumbers(values) / values.length

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

/** Of a sample. It is 0 for a single value. */
export function variance(values: readonly number[]): number {
  const centre = mean(values)
  return sumNumbers(values.map(value => (value - centre) ** 2)) / Math.max(1, values.length - 1)
}

export function weightedMean(items: readonly Weighted[]): number {
  let [total, weights] = [0, 0]
  for (const { value, weight } of items) {
    total += value * weight
    weights += weight
  }
  return total / weights
}

/** The smallest loss that at most one year in so many exceeds. */
export function returnLevel(losses: readonly Weighted[], oneInYears: number): number {
  let left = (sumNumbers(losses.map(({ weight }) => weight)) / oneInYears) * (1 + 1e-9)
  for (const { value, weight } of losses.filter(one => one.value > 0).sort((a, b) => b.value - a.value)) {
    left -= weight
    if (left < 0) return value
  }
  return 0
}

/** The least-squares line through `level` in `year`. `spread` is the sum of the squared distances from that year. */
export function fitLine(values: Yearly) {
  const [year, level] = [mean([...values.keys()]), mean([...values.values()])]
  const spread = sumNumbers([...values.keys()].map(at => (at - year) ** 2))
  const slope = sumNumbers([...values].map(([at, value]) => (at - year) * (value - level))) / spread
  const residuals: Yearly = new Map([...values].map(([at, value]) => [at, value - level - slope * (at - year)]))
  return { year, level, spread, slope, residuals }
}

/** The mean of the places that have each year. */
export function meanByYear(places: readonly Yearly[]): Yearly {
  const years = new Map<number, number[]>()
  for (const place of places)
    for (const [year, value] of place) {
      if (!years.has(year)) years.set(year, [])
      years.get(year)?.push(value)
    }
  return new Map([...years].map(([year, values]) => [year, mean(values)]))
}

const GOLDEN = 0.618_033_988_749_895

/** From 0 to 1. Consecutive numbers give fractions that are spread more evenly than random ones. */
export const evenFraction = (n: number): number => n * GOLDEN - Math.floor(n * GOLDEN)

/** The mean of the worst one in so many years. */
export function tailMean(losses: readonly Weighted[], oneInYears: number): number {
  const edge = returnLevel(losses, oneInYears)
  return (
    edge + oneInYears * weightedMean(losses.map(({ value, weight }) => ({ value: Math.max(0, value - edge), weight })))
  )
}
