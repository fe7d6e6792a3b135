/** How a variable's past is moved to the year of the cover. */
import { clamp, fitLine, MIN_PLACES, mean, meanByYear, sum, type Yearly } from './statistics.ts'

export interface Levels {
  /** Amounts move by ratios, so dry days stay dry. */
  kind: 'ratio' | 'difference'
  isTemperature: boolean
  /** The variable's mean in each season. */
  levels: Yearly
}

export interface TrendLine {
  kind: Levels['kind']
  /** The line goes through `level` in `year`. */
  year: number
  level: number
  /** For each year. */
  slope: number
  /** The cover's year, but no further beyond the history than half of its length. */
  toYear: number
  /** What the error of the slope adds to the variance of the mean, as a multiple of that. */
  leverage: number
}

const MIN_TREND_YEARS = 10

/**
 * The trend of one variable at each place: the slope that all share, plus the place's own departure from it. Each counts as far as the
 * data prove it, because a fitted slope quadruples the variance of a price. Null: the past stays as it is.
 * @param isForced the region's slope counts in full, or that of each place if they are few
 */
export function fitTrends(places: readonly Levels[], coverYear: number, isForced: boolean): (TrendLine | null)[] {
  const fits = places.map(({ kind, levels }) => {
    const scale = kind === 'ratio' ? mean([...levels.values()]) : 1
    if (levels.size < MIN_TREND_YEARS || !(scale > 0)) return null
    const line = fitLine(new Map([...levels].map(([year, level]) => [year, level / scale])))
    return { kind, scale, line, lastYear: Math.max(...levels.keys()) }
  })
  const lines = fits.flatMap(fit => fit?.line ?? [])
  const spreads = lines.map(({ spread }) => spread)
  const shared = sum(lines.map(({ slope, spread }) => slope * spread)) / sum(spreads)
  // Neighbours have the same weather, so the error comes from their mean and not from their number.
  const sharedError = slopeError(meanByYear(lines.map(({ residuals }) => residuals)), mean(spreads))
  // Warming is known from elsewhere, and a region's slope has a smaller error: both need less proof.
  const isWarming = shared > 0 && places.every(({ isTemperature }) => isTemperature)
  const isRegion = lines.length >= MIN_PLACES
  const sharedCredit = isForced ? 1 : credit(shared, sharedError, isWarming || isRegion ? 1 : 2, 3)
  return fits.map(fit => {
    if (fit === null) return null
    const { kind, scale, line, lastYear } = fit
    const ownCredit =
      isForced && !isRegion ? 1 : credit(line.slope - shared, slopeError(line.residuals, line.spread), 2, 4)
    const slope = sharedCredit * shared + ownCredit * (line.slope - shared)
    if (Math.abs(slope) < NO_SLOPE) return null
    const count = line.residuals.size
    const toYear = Math.min(coverYear, lastYear + Math.ceil(count / 2))
    const used = Math.max(sharedCredit, ownCredit)
    const leverage = (count * (used * (toYear - line.year)) ** 2) / line.spread
    return { kind, year: line.year, level: line.level * scale, slope: slope * scale, toYear, leverage }
  })
}

const NO_SLOPE = 1e-12

const slopeError = (residuals: Yearly, spread: number): number =>
  Math.sqrt(sum([...residuals.values()].map(value => value ** 2)) / (residuals.size - 2) / spread)

/** It grows from 0 to 1 between two numbers of standard errors. */
const credit = (slope: number, error: number, from: number, to: number): number =>
  Math.abs(slope) < NO_SLOPE ? 0 : clamp((Math.abs(slope) / error - from) / (to - from), 0, 1)

/** A straight line can reach 0, where a ratio has no meaning. */
const MIN_LEVEL = 0.2

export function moveValue(line: TrendLine, year: number, value: number): number {
  if (line.kind === 'difference') return value + line.slope * (line.toYear - year)
  // A falling amount loses a share each year, and never reaches 0.
  if (line.slope < 0) return value * Math.exp((line.slope / line.level) * (line.toYear - year))
  const levelAt = (at: number) => Math.max(MIN_LEVEL * line.level, line.level + line.slope * (at - line.year))
  return (value * levelAt(line.toYear)) / levelAt(year)
}

/**
 * The years in which a past year's weight halves, if payouts still have a clear trend after their variables were moved: extremes can
 * change faster than means. Null: all years weigh the same.
 */
export function findHalfLife(payouts: Yearly): number | null {
  if (payouts.size < 2 * MIN_TREND_YEARS) return null
  const { slope, residuals, spread } = fitLine(payouts)
  return credit(slope, slopeError(residuals, spread), 3, 4) > 0 ? Math.round(payouts.size / 5) : null
}
