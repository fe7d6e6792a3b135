import { createHash } from 'node:crypto'
import { csvLines } from '@nexus/kit/csv'
import type { AnswerFile } from '../../formats/counterpart.ts'

/** A provider's answer about one payment. */
export interface Outcome {
  id: string
  amount: string
  status: string
  reason?: string
  receipt?: string
  date?: string
  /** When the provider began it, if that tells it from the payout of another ledger. */
  created?: string
  /** Paid, or refused for good. */
  end: 'paid' | 'refused' | 'open'
}

/** The columns of a status report, in their order, by their field in a template's `results`. */
export const REPORT_COLUMNS = {
  reference: 'paymentID',
  amount: 'amount',
  status: 'status',
  reason: 'reason',
  receipt: 'receipt',
  date: 'date',
} as const
const HEADER = [...Object.values(REPORT_COLUMNS), 'asked']

export const isStatusReport = (text: string): boolean => text.startsWith(HEADER.join())

const MINUTE = 60_000
/** A second answer after this time confirms the first. */
export const CONFIRMED_AFTER_MS = 15 * MINUTE
/** Some providers pay after they said "failed". */
const WATCHED_MS = 30 * 86_400_000

/**
 * Writes what a provider says of the payments of a file, if it is new. A refusal counts twice only if the provider repeats it when it is asked again later,
 * so there is a second report then. The names tell when each was written.
 * @param known names of all reports that exist
 * @returns null if there is nothing to say yet. A name with `done` says that nobody has to ask again
 */
export function statusReport(
  file: string,
  outcomes: readonly Outcome[],
  known: ReadonlySet<string>,
  now: number,
): AnswerFile | null {
  const rows = outcomes
    .map(({ id, amount, status, reason = '', receipt = '', date = '' }) => [id, amount, status, reason, receipt, date])
    .toSorted(([a = ''], [b = '']) => (a < b ? -1 : 1))
  const version = createHash('sha256').update(JSON.stringify(rows)).digest('hex').slice(0, 8)
  const times = [...known].flatMap(name => {
    const [, minute = '', other] = name.startsWith(`${file}-`) ? (/-(\d+)-(\w{8})\.csv$/.exec(name) ?? []) : []
    return other === version ? [Number(minute) * MINUTE] : []
  })
  const isRefused = outcomes.some(({ end }) => end === 'refused')
  const isOver = outcomes.every(({ end }) => end !== 'open')
  const first = Math.min(...times)
  const isDone = isOver && (!isRefused || first + WATCHED_MS <= now)
  if (times.length > 0 && !isDone && !(isRefused && times.length === 1 && first + CONFIRMED_AFTER_MS <= now))
    return null
  const asked = new Date(now).toISOString()
  const created = new Map(outcomes.flatMap(({ id, created }) => (created ? [[id, created]] : [])))
  const more = (cell: string) => (created.size > 0 ? [cell] : [])
  const text = csvLines([
    [...HEADER, ...more('created')],
    ...rows.map(row => [...row, asked, ...more(created.get(row[0] ?? '') ?? '')]),
  ])
  const name = isDone ? `${file}-done.csv` : `${file}-${Math.floor(now / MINUTE)}-${version}.csv`
  return { name, bytes: new TextEncoder().encode(text) }
}
/** When the first report of a file was written, or null. */
export function firstReportAt(file: string, known: ReadonlySet<string>): number | null {
  const minutes = [...known].flatMap(name => {
    const [, minute] = name.startsWith(`${file}-`) ? (/-(\d+)-\w{8}\.csv$/.exec(name) ?? []) : []
    return minute === undefined ? [] : [Number(minute)]
  })
  return minutes.length === 0 ? null : Math.min(...minutes) * MINUTE
}
export const isDone = (file: string, known: ReadonlySet<string>): boolean => known.has(`${file}-done.csv`)
