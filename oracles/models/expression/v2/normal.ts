/** The mean of each date over other years. */
import { civilFromDays, SECONDS_PER_DAY as DAY } from '../../../shared/calendar.ts'
import type { Window } from '../../../types.ts'
import { compare, spend } from '../exact.ts'
import { fromRanges, type Range, rangeAt, type Values } from '../ranges.ts'
import { aggregate } from '../series.ts'
import type { BaseSeason } from './normal-years.ts'
import { secondOfDay } from './series.ts'

const FEBRUARY_29 = 229

/** For each period, its position among those of a base season; -1 if that season does not count for it. */
export function matchBase(own: readonly Window[], { serves, isCut }: BaseSeason, other: readonly Window[]): number[] {
  const isServed = ({ from }: Window) => from >= serves.from && from < serves.to
  const positions = matchPeriods(isCut ? own.filter(isServed) : own, other)
  const skipped = isCut ? own.findIndex(isServed) : 0
  return own.map((period, n) => (isServed(period) ? (positions[n - skipped] ?? -1) : -1))
}

/** For each period, the position of the same one in another year. 29 February takes 28 February in a common year. */
function matchPeriods(own: readonly Window[], other: readonly Window[]): number[] {
  const [first] = own
  const byPosition = (n: number) => Math.min(n, other.length - 1)
  if (
    first === undefined ||
    first.to - first.from > DAY ||
    (own.length === other.length && (own.at(-1)?.to ?? 0) - first.from <= 366 * DAY)
  )
    return own.map((_, n) => byPosition(n))
  const positions = new Map(listDates(other).map((date, n) => [date, n]))
  const isLeapDay = (date: number) => Math.floor(date / DAY) % 10_000 === FEBRUARY_29
  return listDates(own).map(
    (date, n) => positions.get(date) ?? (isLeapDay(date) ? positions.get(date - DAY) : undefined) ?? byPosition(n),
  )
}

/** A number for each date and time that is the same in every season. */
function listDates(periods: readonly Window[]): number[] {
  const firstYear = civilFromDays(Math.floor((periods[0]?.from ?? 0) / DAY)).year
  return periods.map(({ from }) => {
    const { year, month, day } = civilFromDays(Math.floor(from / DAY))
    return ((year - firstYear) * 10_000 + month * 100 + day) * DAY + secondOfDay(from)
  })
}

/** A gap leaves the normal of its date a range, unless such years may be left out and four in five remain. */
export function normal(
  periods: readonly Window[],
  years: readonly (BaseSeason & { values: Values })[],
  skipsYears: boolean,
): Values {
  spend(4 * periods.length * years.length)
  const positions = years.map(year => matchBase(periods, year, year.values.periods ?? []))
  const means = periods.map((_, n) => {
    const all: Range[] = []
    for (const [y, { values }] of years.entries()) {
      const position = positions[y]?.[n] ?? -1
      if (position >= 0) all.push(rangeAt(values, position))
    }
    const known = skipsYears ? all.filter(({ low, high }) => compare(low, high) === 0) : all
    return rangeAt(aggregate(fromRanges(5 * known.length >= 4 * all.length ? known : all), 'mean'), 0)
  })
  return { ...fromRanges(means), periods }
}
