/** Moves the measurements of each phase to the climate of the cover's year. */
import { findRoundings } from './resolution.ts'
import { combineShifts, isTemperatureUnit, type Shift } from './shift.ts'
import { clamp, evenFraction, MIN_PLACES, type Yearly } from './statistics.ts'
import { type Credit, fitTrends, INDEX_CREDIT, type Levels, moveValue, type TrendLine } from './trend.ts'
import type { Track } from './weather.ts'

/** One variable on the days of one phase. */
export interface PhaseVariable {
  name: string
  unit: string
  hasNegatives: boolean
  /** Its mean in each season. */
  levels: Yearly
  /** Of rain by the day or hour: the share of each season's values above 0. */
  wetShares?: Yearly
}

export interface PhaseMove {
  name: string
  unit: string
  trend: TrendLine | null
  /** The part of a falling trend that comes from fewer wet days. */
  byFrequency: number
  /** Of the climate change, which follows the trend. */
  factor: number
  offset: number
}

export interface Climate {
  year: number
  /** Undefined: a trend counts as far as the data show it. */
  detrend: boolean | undefined
  kind: Levels['kind'] | undefined
  shifts: readonly Shift[]
}

/** A level's zero is arbitrary, so a ratio of two levels means nothing. */
export const LEVEL_UNITS = ['m', 'cm', 'ft', 'hPa']

/** For the same variable and phase at each place of a region. Null: it stays as it is. */
export function planMoves(places: readonly PhaseVariable[], climate: Climate, credit?: Credit): (PhaseMove | null)[] {
  const isTemperature = places.some(({ unit }) => isTemperatureUnit(unit))
  const hasNoZero = isTemperature || places.some(({ hasNegatives }) => hasNegatives)
  const isLevel = places.some(({ name, unit }) => name !== 'rain' && LEVEL_UNITS.includes(unit))
  const kind = hasNoZero ? 'difference' : (climate.kind ?? (isLevel ? 'difference' : 'ratio'))
  const { year, detrend } = climate
  function fit(values: readonly Yearly[], isForced: boolean, rule: Credit | undefined) {
    const all = values.map((levels): Levels => ({ kind, isTemperature, levels }))
    const regions = all.length < MIN_PLACES ? all.map(one => [one]) : [all]
    return regions.flatMap(region => fitTrends(region, year, isForced, rule))
  }
  const levels = places.map(place => place.levels)
  const wetShares = places.map(place => place.wetShares ?? new Map())
  const trends = detrend === false ? [] : fit(levels, detrend === true, credit)
  const wetTrends = trends.some(isDrying) ? fit(wetShares, false, INDEX_CREDIT) : []
  return places.map(({ name, unit }, n) => {
    const { factor, offset } = combineShifts(climate.shifts, { name, unit })
    const [trend = null, wet] = [trends[n], wetTrends[n]]
    const byFrequency = wet && isDrying(trend) ? clamp(wet.slope / wet.level / (trend.slope / trend.level), 0, 1) : 0
    return trend === null && factor === 1 && offset === 0 ? null : { name, unit, trend, byFrequency, factor, offset }
  })
}

const isDrying = (trend: TrendLine | null): trend is TrendLine => trend?.kind === 'ratio' && trend.slope < 0

export function moveTrack(
  track: Track,
  years: readonly number[],
  { trend, byFrequency, factor, offset }: PhaseMove,
): Track {
  const { min, max } = track.bounds
  const roundings = findRoundings(track)
  const seasons = track.seasons.map((values, season) => {
    const year = years[season] ?? 0
    const move = (value: number) => (trend ? moveValue(trend, year, value) : value) * factor + offset
    // Rarer rain varies more than lighter rain with the same total, and has longer dry spells.
    const staysWet = trend && byFrequency > 0 ? Math.min(1, moveValue(trend, year, 1)) ** byFrequency : 1
    const [zero, slope] = [move(0), (move(1) - move(0)) / staysWet]
    const addChange = roundings[season]
    const moved = new Float64Array(values.length)
    for (let n = 0; n < values.length; n++) {
      const value = values[n] ?? Number.NaN
      const change = zero + (slope - 1) * value
      // A move to 89.9 °F must not end every day of "90 °F or more".
      const reported = addChange ? addChange(value, change, evenFraction(367 * year + n)) : value + change
      const driesUp = staysWet < 1 && value > 0 && ((367 * year + n) * Math.SQRT2) % 1 >= staysWet
      moved[n] = clamp(driesUp ? zero : reported, min, max)
    }
    return moved
  })
  return { ...track, seasons }
}
