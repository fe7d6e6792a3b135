import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import type { SeasonDays } from '../backtest/season.ts'
import { type Season, seasonDays } from '../backtest/season.ts'
import type { SeasonIndex } from '../backtest/season-total.ts'

/** How well a rule finds the bad years. */
export interface Found {
  bad: number
  hits: number
  /** Years that were not bad, in which it pays. */
  falsePays: number
}

/** The facts about a place. */
export interface Village {
  years: readonly number[]
  /** That people remember. */
  bad: ReadonlySet<number>
  /** The rain of some days. */
  totalOf: (days: SeasonDays) => SeasonIndex
}

export interface Fit {
  /** The days of the season in which little rain means a bad year: the same for all places. */
  season: Season
  /** Of each place; null for one with fewer than 10 years, or than 3 bad ones. */
  rules: readonly (Rule | null)[]
  found: Found
  /** The result of rules in the half of the years that they were not fitted on: what to expect of years to come. */
  unseen: Found
}

interface Rule {
  /** Below it, the cover begins to pay, in units of the index's last decimal. */
  trigger: bigint
  /** Of the driest year. */
  exit: bigint
}

/** Days of a month on which a dekad begins. A window has at least about two of them. */
const DEKADS = [1, 11, 21]
const MIN_DAYS = 18
const MIN_YEARS = 10
const MIN_BAD = 3

/**
 * Finds the days of a season, and the rain of each place, that tell bad years from others: at each place, as many years pay as were bad. What the
 * places have in common says more than what fits one of them by luck. Null if no place has enough years.
 */
export function fitToBadYears(season: Season, villages: readonly Village[]): Fit | null {
  const windows = windowsOf(season, villages[0]?.years[0] ?? 2001).filter(window =>
    villages.every(village => isMeasured(window, village)),
  )
  const known = villages.map(({ years, bad, totalOf }) => {
    const totals = windows.map(window => new Map(years.map(year => [year, totalOf(seasonDays(window, year)).x])))
    const own = years.filter(year => totals.every(of => (of.get(year) ?? null) !== null))
    const isEnough = own.length >= MIN_YEARS && own.filter(year => bad.has(year)).length >= MIN_BAD
    return { bad, totals, years: isEnough ? own : [] }
  })
  if (known.every(({ years }) => years.length === 0)) return null

  type Known = (typeof known)[number]
  const tried = (
    { bad, years, totals }: Known,
    n: number,
    trigger: bigint,
    isAsked: (year: number) => boolean,
  ): Found => {
    const among = years.filter(isAsked)
    const paid = among.filter(year => (totals[n]?.get(year) ?? 0n) < trigger)
    const hits = paid.filter(year => bad.has(year)).length
    return { bad: among.filter(year => bad.has(year)).length, hits, falsePays: paid.length - hits }
  }
  const ruleOf = ({ bad, years, totals }: Known, n: number, isAsked: (year: number) => boolean): Rule => {
    const among = years.filter(isAsked)
    const amounts = among.map(year => totals[n]?.get(year) ?? 0n).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
    const count = among.filter(year => bad.has(year)).length
    const [last = 0n, next = last] = [amounts[count - 1], amounts[count]]
    return { trigger: count === 0 ? 0n : (last + next + 1n) / 2n, exit: amounts[0] ?? 0n }
  }
  const best = (isAsked: (year: number) => boolean) =>
    windows.reduce<{ n: number; rules: readonly Rule[]; found: Found } | null>((so, _, n) => {
      const rules = known.map(one => ruleOf(one, n, isAsked))
      const found = sumOf(known.map((one, place) => tried(one, n, rules[place]?.trigger ?? 0n, isAsked)))
      // of equal ones the longest, which depends least on single days: it comes first
      return so === null || found.hits - found.falsePays > so.found.hits - so.found.falsePays ? { n, rules, found } : so
    }, null)

  const whole = best(() => true)
  const window = windows[whole?.n ?? -1]
  if (whole === null || window === undefined) return null
  const first = halfOf(known)
  const unseen = [true, false].flatMap(half => {
    const fitted = best(year => first.has(year) === half)
    return known.map((one, place) =>
      tried(one, fitted?.n ?? 0, fitted?.rules[place]?.trigger ?? 0n, year => first.has(year) !== half),
    )
  })
  return {
    season: window,
    rules: whole.rules.map((rule, place) => (known[place]?.years.length === 0 ? null : rule)),
    found: whole.found,
    unseen: sumOf(unseen),
  }
}

const sumOf = (all: readonly Found[]): Found => ({
  bad: all.reduce((sum, { bad }) => sum + bad, 0),
  hits: all.reduce((sum, { hits }) => sum + hits, 0),
  falsePays: all.reduce((sum, { falsePays }) => sum + falsePays, 0),
})

/**
 * Every second year, so that both halves have bad ones and others. A drought hits neighbours too, so all places have the same halves: else the year
 * would be known already.
 */
function halfOf(known: readonly { years: readonly number[]; bad: ReadonlySet<number> }[]): ReadonlySet<number> {
  const badAt = new Map<number, number>()
  for (const { years, bad } of known)
    for (const year of years) badAt.set(year, (badAt.get(year) ?? 0) + (bad.has(year) ? 1 : 0))
  const worstFirst = [...badAt].sort(([a, one], [b, other]) => other - one || a - b)
  return new Set(worstFirst.flatMap(([year], n) => (n % 2 === 1 ? [year] : [])))
}

/** The longest first. They begin and end with dekads, as many rain tables do. */
function windowsOf(season: Season, year: number): readonly Season[] {
  const { first, end } = seasonDays(season, year)
  const monthDay = (day: number) => {
    const { month, day: date } = civilFromDays(day)
    return { month, day: date }
  }
  const days = Array.from({ length: end - first }, (_, n) => first + n)
  const starts = days.filter(day => day === first || DEKADS.includes(monthDay(day).day))
  const windows = starts.flatMap(from =>
    [...starts.filter(to => to > from), end]
      .filter(to => to - from >= MIN_DAYS || (from === first && to === end))
      .map(to => ({ length: to - from, season: { from: monthDay(from), to: monthDay(to - 1) } })),
  )
  return windows.sort((a, b) => b.length - a.length).map(one => one.season)
}

/** Whether a place has rain of just these days: tables of months have none of a dekad. */
function isMeasured(window: Season, { years, totalOf }: Village): boolean {
  try {
    totalOf(seasonDays(window, years[0] ?? 2001))
    return true
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'season-in-month') return false
    throw error
  }
}
