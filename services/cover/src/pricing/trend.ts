/** How a variable's past is moved to the year of the cover. */
import { clamp, fitLine, MIN_PLACES, mean, meanByYear, sumNumbers, type Yearly } from './statistics.ts'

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

/** The part of a slope that counts. `score` is its size in standard errors. */
export interface Credit {
  shared(score: number, about: { isWarming: boolean; isRegion: boolean }): number
  /** @param scores of the departures of all places */
  own(score: number, scores: readonly number[]): number
}

/** It grows from 0 to 1 between two scores. */
export const ramp = (score: number, from: number, to: number): number => clamp((score - from) / (to - from), 0, 1)

/** A slope of one standard error changes the loss of a 1-in-10 layer by half, so a price cannot wait for significance. */
const CREDIT: Credit = {
  shared: score => ramp(score, 0.25, 1.25),
  // Chance alone gives a mean square below 1. The rest shows that the places really differ.
  own: (score, scores) => Math.max(ramp(score, 2, 4), 1 - 1 / mean(scores.map(one => one ** 2))),
}

/** For what is left in an index after its variables have moved. It begins above what `CREDIT` can leave, so no slope counts twice. */
export const INDEX_CREDIT: Credit = { shared: score => ramp(score, 0.75, 1.75), own: score => ramp(score, 2, 4) }

/**
 * The trend of one variable at each place: the slope that all share, plus the place's own departure from it. Each counts as far as the
 * data show it, because a fitted slope quadruples the variance of a price. Null: the past stays as it is.
 * @param isForced the region's slope counts in full, or that of each place if they are few
 */
export function fitTrends(
  places: readonly Levels[],
  coverYear: number,
  isForced: boolean,
  credit = CREDIT,
): (TrendLine | null)[] {
  const fits = places.map(({ kind, levels }) => {
    const scale = kind === 'ratio' ? mean([...levels.values()]) : 1
    if (levels.size < MIN_TREND_YEARS || !(scale > 0)) return null
    const line = fitLine(new Map([...levels].map(([year, level]) => [year, level / scale])))
    return { kind, scale, line, lastYear: Math.max(...levels.keys()) }
  })
  const lines = fits.flatMap(fit => fit?.line ?? [])
  const spreads = lines.map(({ spread }) => spread)
  const shared = sumNumbers(lines.map(({ slope, spread }) => slope * spread)) / sumNumbers(spreads)
  // Neighbours have the same weather, so the error comes from their mean and not from their number.
  const sharedError = slopeError(meanByYear(lines.map(({ residuals }) => residuals)), mean(spreads))
  const isWarming = shared > 0 && places.every(({ isTemperature }) => isTemperature)
  const isRegion = lines.length >= MIN_PLACES
  const sharedCredit = isForced ? 1 : credit.shared(toScore(shared, sharedError), { isWarming, isRegion })
  const scores = lines.map(({ slope, residuals, spread }) => toScore(slope - shared, slopeError(residuals, spread)))
  return fits.map(fit => {
    if (fit === null) return null
    const { kind, scale, line, lastYear } = fit
    const ownCredit = isForced && !isRegion ? 1 : credit.own(scores[lines.indexOf(line)] ?? 0, scores)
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
  Math.sqrt(sumNumbers([...residuals.values()].map(value => value ** 2)) / (residuals.size - 2) / spread)

const toScore = (slope: number, error: number): number => (Math.abs(slope) < NO_SLOPE ? 0 : Math.abs(slope) / error)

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
 * The years in which a past year's weight halves, if values that cannot be moved still have a clear trend: extremes can
 * change faster than means. Null: all years weigh the same.
 */
export function findHalfLife(values: Yearly): number | null {
  if (values.size < 2 * MIN_TREND_YEARS) return null
  const { slope, residuals, spread } = fitLine(values)
  return toScore(slope, slopeError(residuals, spread)) > 3 ? Math.round(values.size / 5) : null
}
