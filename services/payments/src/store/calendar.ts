/** The book's one calendar, in UTC. It is the machine's, but follows a development chain, whose clock jumps by months. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'

export const calendarMigration = 'CREATE TABLE book_clock (id INTEGER PRIMARY KEY, offsetMs INTEGER NOT NULL) STRICT'

/** How far the calendar was ahead of the machine's when a list was imported. A real chain's book has no row. */
export const importClocksMigration =
  'CREATE TABLE import_clocks (import INTEGER PRIMARY KEY, aheadMs INTEGER NOT NULL) STRICT'

const MAX_DRIFT_MS = 60_000

/** For the dates of business. Timers stay on the machine's clock. */
export const bookNowMs = (store: Store, machineMs = Date.now()): number =>
  machineMs + (store.get<{ offsetMs: number }>('SELECT offsetMs FROM book_clock')?.offsetMs ?? 0)

export const toDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10)

export const bookDay = (store: Store, machineMs = Date.now()): string => toDay(bookNowMs(store, machineMs))

/** Only for a development chain: a stale endpoint of a real one must not move the calendar. */
export function noteChainTime(store: Store, headSeconds: number, machineMs = Date.now()): void {
  if (Math.abs(bookNowMs(store, machineMs) - headSeconds * 1_000) <= MAX_DRIFT_MS) return
  store.run(
    'INSERT INTO book_clock (id, offsetMs) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET offsetMs = excluded.offsetMs',
    Math.round(headSeconds * 1_000 - machineMs),
  )
}

export function noteImportClock(store: Store, number: number): void {
  const aheadMs = bookNowMs(store, 0)
  if (aheadMs !== 0) store.run('INSERT OR IGNORE INTO import_clocks (import, aheadMs) VALUES (?, ?)', number, aheadMs)
}

export const findImportClock = (store: Store, number: number): number | undefined =>
  store.get<{ aheadMs: number }>('SELECT aheadMs FROM import_clocks WHERE import = ?', number)?.aheadMs

/** @throws NexusError `no-such-month` */
export function requireMonth(text: string): string {
  if (/^2\d{3}-(0[1-9]|1[0-2])$/.test(text)) return text
  throw inputError('no-such-month', `invalid month "${text}": expected one such as 2027-02`, { month: text })
}

export const toMonth = (day: string): string => day.slice(0, 7)

export const monthStartMs = (month: string): number => Date.parse(`${month}-01`)

export function addMonths(month: string, months: number): string {
  const date = new Date(monthStartMs(month))
  return toMonth(toDay(date.setUTCMonth(date.getUTCMonth() + months)))
}

/** Exclusive. */
export const monthEndMs = (month: string): number => monthStartMs(addMonths(month, 1))

export const lastDay = (month: string): string => toDay(monthEndMs(month) - 1)

/** Both ends count. */
export function listMonths(first: string, last: string): string[] {
  const months: string[] = []
  for (let month = first; month <= last; month = addMonths(month, 1)) months.push(month)
  return months
}

/** Such as February 2027. */
export const monthText = (month: string): string =>
  new Date(monthStartMs(month)).toLocaleDateString('en', { month: 'long', year: 'numeric', timeZone: 'UTC' })
