/** The periods for which a variable must have a value. Times are unix seconds of the local day. */
import {
  civilFromDays,
  SECONDS_PER_DAY as DAY,
  daysFromCivil,
  firstDayOfMonth,
  formatDay,
  monthOfDay,
} from '../../shared/calendar.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Window } from '../../types.ts'

export const MAX_VALUES = 60_000

const SECONDS = new Map([
  ['hour', 3_600],
  ['day', DAY],
  ['workday', DAY],
  ['pentad', 5 * DAY],
  ['week', 7 * DAY],
  ['dekad', 10 * DAY],
  ['month', 30 * DAY],
  ['year', 365 * DAY],
  ['event', 0],
])
export const CALENDARS = ['15min', ...SECONDS.keys()]
const PARTS_OF_MONTH = ['pentad', 'dekad', 'month']

/** The usual length of a period; NaN for an unknown calendar. */
export function periodSeconds(calendar: string): number {
  const seconds = Number(/^([1-9]\d{0,2})min$/.exec(calendar)?.[1]) * 60
  return DAY % seconds === 0 ? seconds : (SECONDS.get(calendar) ?? Number.NaN)
}

/** The period that holds a time. Weeks count from `origin`. The last pentad or dekad takes the rest of its month. */
export function periodAt(calendar: string, time: number, origin: number): Window {
  const seconds = periodSeconds(calendar)
  if (!PARTS_OF_MONTH.includes(calendar)) {
    const from = origin + Math.floor((time - origin) / seconds) * seconds
    return { from, to: from + seconds }
  }
  const month = monthOfDay(Math.floor(time / DAY))
  const start = firstDayOfMonth(month) * DAY
  const last = (30 * DAY) / seconds - 1
  const part = Math.min(last, Math.floor((time - start) / seconds))
  const from = start + part * seconds
  return { from, to: part === last ? firstDayOfMonth(month + 1) * DAY : from + seconds }
}

/** @throws Refusal */
export function listPeriods(calendar: string, window: Window, holidays: readonly string[]): Window[] {
  const refuse = (problem: string) =>
    new Refusal('bad-window', `${formatDay(window.from / DAY)} to ${formatDay(window.to / DAY - 1)} ${problem}`)
  if ((window.to - window.from) / periodSeconds(calendar) > MAX_VALUES)
    throw refuse(`has more than ${MAX_VALUES} values of one variable: choose a shorter season`)
  if (calendar === 'year') return listYears(window)
  const periods: Window[] = []
  for (let time = window.from; time < window.to; ) {
    const period = periodAt(calendar, time, window.from)
    if (calendar === 'week' && period.to > window.to) break
    // A season that ends on 28 February also fits in leap years.
    if (period.from < window.from || (period.to > window.to && !formatDay(window.to / DAY).endsWith('02-29')))
      throw refuse(`cuts a ${calendar}: begin and end the season with whole ${calendar}s`)
    if (calendar !== 'workday' || isWorkday(time / DAY, holidays)) periods.push(period)
    time = period.to
  }
  if (periods.length === 0) throw refuse(`has no whole ${calendar}`)
  return periods
}

/** A harvest belongs to the year in which its season ends. */
function listYears({ from, to }: Window): Window[] {
  const length = Math.max(1, Math.floor((to - from) / (365 * DAY)))
  const first = civilFromDays(to / DAY - 1).year - length + 1
  const start = (year: number) => daysFromCivil(year, 1, 1) * DAY
  return Array.from({ length }, (_, n) => ({ from: start(first + n), to: start(first + n + 1) }))
}

function isWorkday(day: number, holidays: readonly string[]): boolean {
  const sinceMonday = (((day + 3) % 7) + 7) % 7
  const date = formatDay(day)
  return sinceMonday < 5 && !holidays.includes(date) && !holidays.includes(date.slice(5))
}

/** The same dates in another year. A missing 29 February is 1 March. */
export function shiftYears({ from, to }: Window, years: number): Window {
  const shift = (time: number) => {
    const { year, month, day } = civilFromDays(time / DAY)
    return daysFromCivil(year + years, month, day) * DAY
  }
  return { from: shift(from), to: shift(to) }
}
