import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { listMonths, monthText, requireMonth, toDay, toMonth } from '../store/calendar.ts'
import { lastClosedMonth } from './entries.ts'

export interface Month {
  month: string
  /** An open month is over, and not closed yet. */
  status: 'closed' | 'open' | 'running'
}

/** From the month of the first sale or entry to the running one. */
export function bookMonths(store: Store, nowMs: number): Month[] {
  const min = (table: string) =>
    store.get<{ first: string | null }>(`SELECT min(month) AS first FROM ${table}`)?.first ?? []
  const running = toMonth(toDay(nowMs))
  const closed = lastClosedMonth(store) ?? ''
  const sale = store.get<{ atMs: number | null }>(
    'SELECT coalesce(createdMs, paidMs, boughtMs) AS atMs FROM sales ORDER BY rowid LIMIT 1',
  )
  const starts = closed
    ? [min('closed_months')]
    : [running, toMonth(toDay(sale?.atMs ?? nowMs)), min('account_entries'), min('account_statements')]
  return listMonths(starts.flat().sort()[0] ?? running, [running, closed].sort()[1] ?? running).map(month => ({
    month,
    status: month <= closed ? 'closed' : month < running ? 'open' : 'running',
  }))
}

/** @throws NexusError `no-such-month` */
export function findMonth(store: Store, nowMs: number, month: string): Month {
  const months = bookMonths(store, nowMs)
  const found = months.find(one => one.month === requireMonth(month))
  if (found) return found
  throw inputError(
    'no-such-month',
    `the book has no ${monthText(month)}: its months are ${months[0]?.month} to ${months.at(-1)?.month}`,
    { month },
  )
}
