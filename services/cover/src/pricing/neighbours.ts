/** How much of a place's weather comes from its region. No payout rule enters, so a richer trigger cannot hide among neighbours. */
import { MIN_PLACES, mean, meanByYear, variance, type Yearly } from './statistics.ts'

/** For the same index at each place. Places must be alike in its mean and in its spread. */
export function findBorrowedShares(places: readonly Yearly[]): number[] {
  if (places.length < MIN_PLACES) return places.map(() => 0)
  const spreads = places.map(indexes => {
    const centre = mean([...indexes.values()])
    return new Map([...indexes].map(([year, index]) => [year, Math.abs(index - centre)]))
  })
  const bySpread = borrow(spreads)
  return borrow(places).map((share, n) => Math.min(share, bySpread[n] ?? 0))
}

/** One less Bühlmann's credibility. */
function borrow(places: readonly Yearly[]): number[] {
  const count = places.length
  const means = places.map(values => mean([...values.values()]))
  // A year that is bad everywhere says nothing about how places differ, so it is taken out first.
  const common = meanByYear(places)
  const departures = places.map(values => [...values].map(([year, value]) => value - (common.get(year) ?? 0)))
  const within = (mean(departures.map(variance)) * count * (count - 3)) / (count - 1) ** 2
  const between = Math.max(0, variance(means) - within * mean(places.map(({ size }) => 1 / size)))
  return places.map(({ size }, n) => {
    if (within < 1e-12) return 0
    // A place that really differs moves by one standard error at most.
    const limit = Math.sqrt(within / size) / Math.abs(mean(means) - (means[n] ?? 0))
    return Math.min(within / (within + size * between), limit)
  })
}
