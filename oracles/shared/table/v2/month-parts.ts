/** Dekads and pentads. The last one of a month is as long as the month needs. */
import { firstDayOfMonth, monthOfDay, parseDay } from '../../calendar.ts'

export type MonthPart = 'dekad' | 'pentad'

const DAYS = { dekad: 10, pentad: 5 } as const
/** Fewer dates can fit by chance. */
const MIN_DATES = 6

/** The part that holds a day, in day numbers. `end` is exclusive. */
export function findPart(day: number, kind: MonthPart): { first: number; end: number } {
  const [month, length] = [monthOfDay(day), DAYS[kind]]
  const start = firstDayOfMonth(month)
  const offset = Math.min(Math.floor((day - start) / length) * length, 30 - length)
  return { first: start + offset, end: offset + length === 30 ? firstDayOfMonth(month + 1) : start + offset + length }
}

/** The kind of part whose first days these are, if most of them follow each other. @param rows in order of time */
export function detectParts(rows: readonly { time: string }[]): MonthPart | null {
  if (!rows.every(({ time }) => /^\d{4}-\d\d-[0-2][16]$/.test(time))) return null
  const days = [...new Set(rows.map(({ time }) => parseDay(time) ?? 0))]
  const kind = days.every(day => findPart(day, 'dekad').first === day) ? 'dekad' : 'pentad'
  const following = days.filter((day, n) => findPart(day, kind).end === days[n + 1])
  return days.length >= MIN_DATES && 2 * following.length >= days.length ? kind : null
}
