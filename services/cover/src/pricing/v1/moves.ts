/** Decides how each variable of each place moves to the climate of the cover's year. */
import type { Report } from '../../backtest/report.ts'
import type { Design } from '../../design/design.ts'
import { LEVEL_UNITS } from '../moves.ts'
import { placeKey } from '../place.ts'
import { combineShifts, isTemperatureUnit, parseShifts, requireEffect } from '../shift.ts'
import { type Credit, fitTrends, type Levels, ramp } from '../trend.ts'
import type { Move } from './move-dataset.ts'

const CREDIT: Credit = {
  shared: (score, { isWarming, isRegion }) => ramp(score, isWarming || isRegion ? 1 : 2, 3),
  own: score => ramp(score, 2, 4),
}

/** Such an index would move its own yardstick too. */
const comparesYears = ({ code, design }: Report): boolean =>
  ['spi', 'rain-of-normal'].includes(code.model.id) ||
  [code.params, ...design.phases.map(({ params }) => params)].some(
    params => Boolean(params['normal']) || /\b(years|spi)\s*\(/.test(`${params['expression']}`),
  )

/** By `placeKey`, for the places at which anything moves. @throws NexusError `bad-change` */
export function planMoves({ written }: Design, reports: readonly Report[], year: number): Map<string, Move[]> {
  const { detrend, climateChange, pricing = {} } = written
  const shifts = climateChange === undefined ? [] : parseShifts(`${climateChange}`)
  const all = reports
    .filter(report => !comparesYears(report))
    .flatMap(report => (report.variables ?? []).map(variable => ({ ...variable, key: placeKey(report) })))
  requireEffect(shifts, all)
  const moves = new Map<string, Move[]>()
  for (const same of Map.groupBy(all, ({ name, unit }) => `${name} ${unit}`).values()) {
    const isTemperature = same.some(({ unit }) => isTemperatureUnit(unit))
    const hasNoZero = isTemperature || same.some(({ hasNegatives }) => hasNegatives)
    const usual = same.some(({ unit }) => LEVEL_UNITS.includes(unit)) ? 'difference' : 'ratio'
    const kind = hasNoZero ? 'difference' : (pricing.trend ?? usual)
    const places = same.map(({ levels }): Levels => ({ kind, isTemperature, levels }))
    const trends = detrend === false ? [] : fitTrends(places, year, detrend === true, CREDIT)
    for (const [n, variable] of same.entries()) {
      const { key, name, isAnnual, bounds } = variable
      const { factor, offset } = combineShifts(shifts, variable)
      const trend = trends[n] ?? null
      if (trend === null && factor === 1 && offset === 0) continue
      moves.set(key, [...(moves.get(key) ?? []), { name, isAnnual, bounds, trend, factor, offset }])
    }
  }
  return moves
}
