/**
 * Fills each gap with the same days of the most similar other year (nearest-neighbour hot deck). A mean would hide extremes, and a year
 * taken at random would end dry spells and cool hot summers.
 */
import { isTemperatureUnit } from './shift.ts'
import { mean, variance } from './statistics.ts'
import { hasGaps, summariseKnown, type Track } from './weather.ts'

/** A season with a smaller share of its values is left out, whatever it paid. */
const MIN_KNOWN = 0.25

export function canBeFilled(values: Float64Array): boolean {
  const { count } = summariseKnown(values)
  return count < values.length && count >= MIN_KNOWN * values.length
}

export function fillGaps(track: Track): Track {
  const { seasons, unit } = track
  if (!seasons.some(canBeFilled)) return track
  // As cube roots, a dry day and a wet one differ more than two wet ones.
  const scaled = isTemperatureUnit(unit) ? seasons : seasons.map(values => values.map(Math.cbrt))
  const known = scaled.map(values => values.filter(value => !Number.isNaN(value))).filter(({ length }) => length > 0)
  const levels = known.map(values => summariseKnown(values).level)
  const ofSeasons = variance(levels) || 1
  const ofDays =
    ofSeasons + mean(known.map((own, n) => summariseKnown(own.map(x => (x - (levels[n] ?? 0)) ** 2)).level))
  // If all dry years took a day from the same year, its luck would be in the price many times.
  const uses = seasons.map(() => new Map<number, number>())

  function fill(values: Float64Array, season: number): Float64Array {
    const own = scaled[season] ?? values
    // Of equal years, the nearest counts.
    const distances = scaled.map(
      (other, n) => meanDifference(own, other) ** 2 / ofSeasons + 1e-9 * Math.abs(n - season + 0.1),
    )
    const filled = values.slice()
    for (let first = 0; first < filled.length; first++) {
      if (!Number.isNaN(filled[first])) continue
      let end = first
      while (Number.isNaN(filled[end])) end++
      const edges = [first - 1, end].filter(day => Number.isFinite(own[day]))
      let [donor, nearest] = [season, Infinity]
      for (const [n, other] of scaled.entries()) {
        if (Number.isNaN(valueAt(other, first))) continue
        let distance = (distances[n] ?? Infinity) + UNRELATED * (uses[n]?.get(first) ?? 0)
        for (const day of edges) {
          const apart = (valueAt(own, day) - valueAt(other, day)) ** 2 / ofDays
          distance += Number.isNaN(apart) ? UNRELATED : apart
        }
        if (distance < nearest) [donor, nearest] = [n, distance]
      }
      for (let day = first; day < end; day++) filled[day] = valueAt(seasons[donor] ?? values, day)
      uses[donor]?.set(first, 1 + (uses[donor]?.get(first) ?? 0))
    }
    return hasGaps(filled) ? values : filled
  }
  return { ...track, seasons: seasons.map((values, n) => (canBeFilled(values) ? fill(values, n) : values)) }
}

/** The mean squared difference of two unrelated values, in variances. */
const UNRELATED = 2

/** A season with a leap day is longer than the others. */
const valueAt = (values: Float64Array, day: number): number => values[Math.min(day, values.length - 1)] ?? Number.NaN

/** On the days that both have; NaN without any. */
function meanDifference(own: Float64Array, other: Float64Array): number {
  let [total, count] = [0, 0]
  for (let day = 0; day < own.length; day++) {
    const difference = valueAt(own, day) - valueAt(other, day)
    if (Number.isNaN(difference)) continue
    total += difference
    count++
  }
  return total / count
}
