/** Single readings of a level that no river makes. */
import type { Dataset, Observation } from '@nexus/kit/observation'

export type Spike = Pick<Observation, 'time' | 'value' | 'unit'>

export const LEVEL_UNITS = ['m', 'cm', 'ft']
const MIN_VALUES = 30
/** A spike stands above both neighbours by so many times the spread of the usual values. */
const MIN_SPREADS = 3

/** A flood recedes over several readings. After a spike, the level is at once where it was. */
export function findSpikes({ observations }: Dataset): Spike[] {
  const levels = observations.filter(({ value, unit }) => value !== null && LEVEL_UNITS.includes(unit))
  const series = Map.groupBy(levels, ({ attributes: { variable, station, place, fallback } }) =>
    [variable, station, place, fallback].join(),
  )
  return [...series.values()].flatMap(rows => {
    if (rows.length < MIN_VALUES) return []
    const values = Float64Array.from(rows, ({ value }) => Number(value))
    const sorted = values.toSorted()
    const quantile = (share: number) => sorted[Math.floor(share * (sorted.length - 1))] ?? 0
    const spread = quantile(0.99) - quantile(0.01)
    return rows.flatMap(({ time, value, unit }, n) => {
      const [before = Number.NaN, after = Number.NaN] = [values[n - 1], values[n + 1]]
      const jump = Number(value) - Math.max(before, after)
      return jump > MIN_SPREADS * spread && 10 * Math.abs(after - before) < jump ? [{ time, value, unit }] : []
    })
  })
}
