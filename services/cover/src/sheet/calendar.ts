/** The calendar that a table shows, and the seasons that fit it. */
import { inputError } from '@nexus/kit/errors'
import type { Dataset } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listPeriods } from '../../../../oracles/models/expression/calendars.ts'
import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import { parseSeason, type SeasonDays, seasonDays, seasonText, yearsAfter } from '../backtest/season.ts'
import { lookUp } from './language.ts'
import { sealed, toWindow } from './rule.ts'
import type { Variable } from './schema.ts'

const BY_HOURS: readonly (readonly [calendar: string, min: number, max: number])[] = [
  ['hour', 1, 1],
  ['day', 24, 24],
  ['pentad', 120, 120],
  ['week', 168, 168],
  ['dekad', 240, 264],
  ['month', 672, 744],
  ['year', 8_760, 8_784],
]

/** By the median distance between values. */
export function findCalendar({ observations }: Dataset): string | undefined {
  const times = observations
    .slice(-1_000)
    .flatMap(({ time, value }) => (value === null ? [] : Date.parse(time) / 3_600_000))
  const distances = times.slice(1).map((time, n) => time - (times[n] ?? 0))
  const hours = distances.sort((a, b) => a - b)[(distances.length - 1) >> 1] ?? 0
  return BY_HOURS.find(([, min, max]) => hours >= min && hours <= max)?.[0]
}

/** Months that are read as days are mostly gaps, so a cover on them could never pay. @throws NexusError `wrong-calendar` */
export function requireCalendar(name: string, { calendar = 'day' }: Variable, dataset: Dataset): void {
  const found = findCalendar(dataset)
  // A table may have only the season's one value of each year.
  if (found === undefined || found === 'year' || calendar === 'event' || found === calendar.replace('work', '')) return
  throw inputError(
    'wrong-calendar',
    `${name} is by the ${calendar}, and its history has one value for each ${found}: give the signal or variable "calendar": "${found}", or use another table`,
    { found },
  )
}

const COMMON_YEAR = 2001
const MAX_WEEKS = 52

/**
 * The model counts whole weeks from a season's first day. So a season is lengthened to own the week that it splits, and no report of its
 * last days is lost. One of more than 52 weeks stays as it is. @throws NexusError `bad-season`
 */
export function withWholeWeeks(text: string): string {
  const season = parseSeason(text)
  const { first, end } = seasonDays(season, COMMON_YEAR)
  const weeks = Math.ceil((end - first) / 7)
  if (weeks > MAX_WEEKS || first + 7 * weeks === end) return text
  return seasonText({ from: season.from, to: civilFromDays(first + 7 * weeks - 1) })
}

/**
 * Lengthens each phase in the same way. A phase that would then begin in another's last week begins after it, so a report between two
 * phases counts exactly once. Phases that would outlast a year stay as they are. @throws NexusError `bad-season`
 */
export function withWholeWeekPhases<Phase extends { season: string | number }>(phases: readonly Phase[]): Phase[] {
  const spans: { phase: Phase; first: number; end: number; statedEnd: number }[] = []
  for (const phase of phases) {
    const season = parseSeason(`${phase.season}`)
    const stated = seasonDays(season, COMMON_YEAR + yearsAfter(parseSeason(`${phases[0]?.season}`), season))
    const before = spans.findLast(({ statedEnd, end }) => statedEnd <= stated.first && stated.first < end)
    const first = before?.end ?? stated.first
    const end = first + 7 * Math.max(1, Math.ceil((stated.end - first) / 7))
    if (end - (spans[0]?.first ?? first) > 7 * MAX_WEEKS) return [...phases]
    spans.push({ phase, first, end, statedEnd: stated.end })
  }
  return spans.map(({ phase, first, end }) => ({
    ...phase,
    season: seasonText({ from: civilFromDays(first), to: civilFromDays(end - 1) }),
  }))
}

/** The day after a season's last whole week on which a weekly report is due, if there is one. The model leaves that report out. */
export function findUncountedReport({ observations }: Dataset, variable: string, season: SeasonDays): number | null {
  const newest = observations.findLast(({ attributes }) => attributes['variable'] === variable)
  if (!newest) return null
  const { first, end } = season
  const reportDay = Math.floor(Date.parse(newest.time) / 1_000 / DAY)
  const lastDue = reportDay + 7 * Math.floor((end - 1 - reportDay) / 7)
  return lastDue >= end - ((end - first) % 7) ? lastDue : null
}

/** The model fills fewer than half of a season's values. */
export const findMaxFillable = (count: number): number => Math.min(Math.ceil(count / 2) - 1, 366)

/** Whether a term sheet can fill so many gaps in each of its seasons. @throws NexusError `bad-season`, `bad-window` */
export function canFill(
  gaps: unknown,
  calendar: string,
  { season, phases = [{ season }] }: { season?: unknown; phases?: readonly { season: unknown }[] | undefined },
): boolean {
  if (!Number(gaps)) return true
  return phases.every(phase => {
    const window = toWindow(seasonDays(parseSeason(`${phase.season}`), COMMON_YEAR))
    return Number(gaps) <= findMaxFillable(sealed(() => listPeriods(calendar, window, [])).length)
  })
}

/** The usual and the longest length of a period, in days. */
const PERIOD_DAYS: Readonly<Record<string, readonly [number, number]>> = {
  pentad: [5, 6],
  week: [7, 7],
  dekad: [10, 11],
  month: [31, 31],
}

/** A table grows by whole periods, so a shorter delay would hold back nothing. */
export function roundDelayUp(days: number, calendar = 'day'): number {
  const [usual, longest] = lookUp(PERIOD_DAYS, calendar) ?? [1, 1]
  return Math.ceil(days / usual) * longest
}

const MONTHLY_WAIT_DAYS = 60
const MAX_WAIT_DAYS = 150

/** Monthly statistics come weeks after their month, and must not count as gaps before. */
export const monthlyWaitDays = (delayDays: number): number => Math.min(MAX_WAIT_DAYS, MONTHLY_WAIT_DAYS + delayDays)

export const longerSeasonText = (season: string): string =>
  `The season is lengthened to ${season}, because the reports are weekly, and a season owns the week that it splits`
