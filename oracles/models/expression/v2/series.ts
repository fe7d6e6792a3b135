/** The functions that go by dates and times of day. */
import { SECONDS_PER_DAY as DAY, formatDay } from '../../../shared/calendar.ts'
import type { Window } from '../../../types.ts'
import { listPeriods } from '../calendars.ts'
import { type Exact, ONE } from '../exact.ts'
import { known, rising, type Values } from '../ranges.ts'
import { aggregate } from '../series.ts'
import { periodAt } from './calendars.ts'

type Refuse = (problem: string) => Error

/** Every position, from 1 and ascending, that can be the last where the condition holds; 0 if it may never hold. */
export function listLasts({ low, high }: Values, count: number): Exact[] {
  const positions: Exact[] = []
  for (let n = count - 1; n >= 0; n--) {
    if (high[n] !== 0) positions.push((n + 1) * ONE)
    if (low[n] !== 0) return positions.reverse()
  }
  return [0, ...positions.reverse()]
}

export function resample(x: Values, calendar: string, how: string, origin: number): Values {
  const periods: Window[] = []
  const starts: number[] = []
  for (const [n, { from }] of (x.periods ?? []).entries()) {
    if (from < (periods.at(-1)?.to ?? -Infinity)) continue
    periods.push(periodAt(calendar, from, origin))
    starts.push(n)
  }
  const { low, high } = rising(x, values =>
    starts.map((start, n) => aggregate(known(values.slice(start, starts[n + 1])), how).low[0] ?? 0),
  )
  return { low, high, periods }
}

export const secondOfDay = (time: number): number => ((time % DAY) + DAY) % DAY
const hourOf = ({ from }: Window): number => Math.floor(secondOfDay(from) / 3_600)

export const hourOfDay = ({ periods = [] }: Values): Values => ({
  ...known(periods.map(period => hourOf(period) * ONE)),
  periods,
})

/** The values that begin from one hour to before another, which can be after midnight. */
export function hours(x: Values, from: number, to: number, refuse: Refuse): Values {
  const { periods = [] } = x
  const isKept = periods.map(hourOf).map(hour => (from < to ? hour >= from && hour < to : hour >= from || hour < to))
  if (!isKept.includes(true)) throw refuse(`no value begins from ${from}:00 to before ${to}:00`)
  const keep = <T>(items: readonly T[]) => items.filter((_, n) => isKept[n])
  return { ...rising(x, keep), periods: keep(periods) }
}

/** Lays a list on the days of a season. 29 February takes the value of the day before. */
export function daily({ low: list }: Values, season: Window, refuse: Refuse): Values {
  const periods = listPeriods('day', season, [])
  let count = 0
  const values = periods.map(({ from }) => {
    if (!formatDay(from / DAY).endsWith('02-29')) count++
    return list[Math.max(0, count - 1)] ?? 0
  })
  if (count !== list.length)
    throw refuse(`the list has ${list.length} values, and the season has ${count} days without 29 February`)
  return { ...known(values), periods }
}
