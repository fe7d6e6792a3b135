/** INV-BOOK-2: a closed month is sealed with the vault's key, over its figures, entries and rows, and over the seal before it. */
import { createHash, hash, randomUUID } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import { deflateSync, inflateSync } from 'node:zlib'
import { verificationError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { addMonths, monthText } from '../store/calendar.ts'
import { personal } from '../store/encryption/personal.ts'
import { fromJson, toJson } from './amounts.ts'
import { draftRows, type RowsPage } from './bordereaux.ts'
import type { AccountsDeps } from './deps.ts'
import { monthEntries } from './entries.ts'
import type { Note } from './notes.ts'
import { receiptMasker } from './privacy.ts'
import type { MonthSummary } from './summary.ts'

export interface ClosedMonth {
  /** Its notes have seals in place of their words, which an erasure can remove. */
  summary: MonthSummary
  by: string
  atMs: number
  entriesHash: string
  /** Tells its rows from those of a close that was interrupted. */
  attempt: string
  pages: { hash: string; premiums: number; claims: number; schedules: number }[]
}

const sign = ({ vault }: AccountsDeps, text: string): string =>
  vault.recipientKey(`\0month ${hash('sha256', text)}`).slice(2)

const findRow = (store: Store, month: string) =>
  store.get<{ record: string; seal: string }>('SELECT record, seal FROM closed_months WHERE month = ?', month)

const sealOf = (deps: AccountsDeps, month: string, record: string): string =>
  sign(deps, `${month} ${findRow(deps.store, addMonths(month, -1))?.seal ?? ''} ${record}`)

const altered = (month: string, what: string) =>
  verificationError(
    'month-altered',
    `${monthText(month)} was altered after its close: ${what} do not match its seal. Tell your auditor, and compare the book with a backup`,
    { month },
  )

async function hashEntries(store: Store, month: string): Promise<string> {
  const digest = createHash('sha256')
  for await (const entries of monthEntries(store, month))
    for (const { number, subject, day, kind, debit, credit, amount, item, policy, party, reference } of entries)
      digest.update(
        JSON.stringify([number, subject, day, kind, debit, credit, `${amount}`, item, policy, party, reference]),
      )
  return digest.digest('hex')
}

/** Stores a month's rows in short transactions. They count only after `sealMonth`. */
export async function freezeMonth(deps: AccountsDeps, summary: MonthSummary, by: string): Promise<ClosedMonth> {
  const { store, nowMs } = deps
  const { month } = summary
  const attempt = randomUUID()
  const pages: ClosedMonth['pages'] = []
  for await (const page of draftRows(deps, month)) {
    const content = deflateSync(toJson(page))
    store.run(
      'INSERT INTO closed_rows (month, attempt, page, content) VALUES (?, ?, ?, ?)',
      month,
      attempt,
      pages.length,
      personal(store, content),
    )
    pages.push({
      hash: hash('sha256', content),
      premiums: page.policies.flatMap(({ premiums }) => premiums).length,
      claims: page.policies.flatMap(({ claims }) => claims).length,
      schedules: page.policies.filter(({ premiums }) => premiums.length > 0).length,
    })
  }
  const notes = summary.notes.map(one => ({ ...one, note: sign(deps, one.note) }))
  return {
    summary: { ...summary, notes },
    by,
    atMs: nowMs,
    entriesHash: await hashEntries(store, month),
    attempt,
    pages,
  }
}

/** Call it in a transaction. Of two closes at once, the first stays. */
export function sealMonth(deps: AccountsDeps, closed: ClosedMonth): void {
  const { store } = deps
  const { month } = closed.summary
  const record = toJson(closed)
  store.run(
    'INSERT OR IGNORE INTO closed_months (month, record, seal) VALUES (?, ?, ?)',
    month,
    personal(store, record),
    sealOf(deps, month, record),
  )
  store.run('DELETE FROM closed_rows WHERE month = ? AND attempt <> ?', month, readClosed(deps, month).attempt)
}

/** A closed month with its notes' words. It checks the figures, and not the entries. @throws NexusError `month-altered` */
export function readClosed(deps: AccountsDeps, month: string): ClosedMonth {
  const row = findRow(deps.store, month)
  if (!row || row.seal !== sealOf(deps, month, row.record)) throw altered(month, 'its figures')
  const { summary, ...closed } = fromJson<ClosedMonth>(row.record)
  const mask = receiptMasker(deps.store)
  const masked = (one: Note['difference']) => ({ ...one, reference: mask(one.policy, one.reference) })
  const withWords = (sealed: Note): Note => {
    const { note } = deps.store.get<Note>('SELECT note FROM account_notes WHERE number = ?', sealed.number) ?? {}
    if (note === undefined || (note !== '' && sign(deps, note) !== sealed.note)) throw altered(month, 'its notes')
    return { ...sealed, note, difference: masked(sealed.difference) }
  }
  const { by, atMs } = closed
  return {
    ...closed,
    summary: {
      ...summary,
      differences: summary.differences.map(masked),
      notes: summary.notes.map(withWords),
      closed: { by, atMs, seal: row.seal },
    },
  }
}

function readContent(store: Store, { summary: { month }, attempt, pages }: ClosedMonth, page: number): Uint8Array {
  const row = store.get<{ content: Uint8Array }>(
    'SELECT content FROM closed_rows WHERE month = ? AND attempt = ? AND page = ?',
    month,
    attempt,
    page,
  )
  if (!row || hash('sha256', row.content) !== pages[page]?.hash) throw altered(month, 'its bordereaux')
  return row.content
}

export async function* closedRows(
  store: Store,
  closed: ClosedMonth,
  pages: Iterable<number> = closed.pages.keys(),
): AsyncGenerator<RowsPage> {
  for (const page of pages) {
    yield fromJson<RowsPage>(inflateSync(readContent(store, closed, page)).toString())
    await setImmediate()
  }
}

/** Checks all that the seal covers. @throws NexusError `month-altered` */
export async function verifyClosed(deps: AccountsDeps, month: string): Promise<ClosedMonth> {
  const { store } = deps
  const closed = readClosed(deps, month)
  const isBackdated = store.get(
    'SELECT number FROM account_entries WHERE month < (SELECT min(month) FROM closed_months) LIMIT 1',
  )
  if (isBackdated || (await hashEntries(store, month)) !== closed.entriesHash) throw altered(month, 'its entries')
  for (const page of closed.pages.keys()) readContent(store, closed, page)
  return closed
}
