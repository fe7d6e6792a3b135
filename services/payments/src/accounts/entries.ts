import type { Store, Value } from '@nexus/runtime/database/sqlite'
import { addMonths, toMonth } from '../store/calendar.ts'
import { personal } from '../store/encryption/personal.ts'
import type { Account, EntryKind } from './chart.ts'
import { inPages, PAGE } from './paging.ts'

/** One debit and one credit of the same amount, so no entry can be out of balance. A negative amount swaps them. */
export interface Posting {
  kind: EntryKind
  /** When it happened. */
  day: string
  debit: Account
  credit: Account
  amount: bigint
  /** What it is matched by: a transfer, or a phase of a claim. */
  item?: string
  policy?: string
  /** A cooperative. */
  party?: string
  /** What the provider or the bank calls it. */
  reference?: string
}

export interface Entry extends Required<Posting> {
  number: number
  /** The fact that it follows from, such as `sale ID`. */
  subject: string
  /** That of its day, or the first open one if that was closed. */
  month: string
}

/** All that a fact amounts to by now. */
export type Fact = readonly [subject: string, postings: readonly Posting[]]

/** @param where SQL, which may end with an order and a limit */
export const findEntries = (store: Store, where: string, ...values: Value[]): Entry[] =>
  store
    .all<Omit<Entry, 'amount'> & { amount: string }>(
      `SELECT number, subject, month, day, kind, debit, credit, '' || amount AS amount, item, policy, party, reference
       FROM account_entries WHERE ${where}`,
      ...values,
    )
    .map(row => ({ ...row, amount: BigInt(row.amount) }))

export const monthEntries = (store: Store, month: string): AsyncGenerator<Entry[]> =>
  inPages<Entry>(last =>
    findEntries(store, `month = ? AND number > ? ORDER BY number LIMIT ${PAGE}`, month, last?.number ?? -(2 ** 53 - 1)),
  )

export const lastClosedMonth = (store: Store): string | null =>
  store.get<{ last: string | null }>('SELECT max(month) AS last FROM closed_months')?.last ?? null

/** The month in which something of that day is posted. */
export const postingMonth = (day: string, closed: string | null): string =>
  closed !== null && toMonth(day) <= closed ? addMonths(closed, 1) : toMonth(day)

/**
 * INV-BOOK-1: the only writer of entries. It appends what each fact's entries lack, so a repeat adds nothing, and a fact that changed gets
 * a correcting entry. Nothing goes into a closed month.
 */
export function post(store: Store, facts: readonly Fact[]): void {
  if (facts.length === 0) return
  store.atomically(() => {
    const closed = lastClosedMonth(store)
    for (const [subject, wanted] of facts) {
      const posted = findEntries(store, 'subject = ? ORDER BY step', subject)
      for (const missing of subtract(wanted, posted)) {
        const { day, kind, debit, credit, amount, item = '', policy = '', party = '', reference = '' } = missing
        store.run(
          `INSERT INTO account_entries (subject, step, month, day, kind, debit, credit, amount, item, policy, party, reference)
           VALUES (?, (SELECT coalesce(max(step), 0) + 1 FROM account_entries WHERE subject = ?), ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
          ...[
            subject,
            subject,
            postingMonth(day, closed),
            day,
            kind,
            debit,
            credit,
            amount,
            item,
            policy,
            party,
            personal(store, reference),
          ],
        )
      }
    }
  })
}

function subtract(wanted: readonly Posting[], posted: readonly Posting[]): Posting[] {
  const missing = new Map<string, Posting>()
  const add = (posting: Posting, amount: bigint) => {
    const { kind, debit, credit, item, policy, party } = posting
    const key = [kind, debit, credit, item, policy, party].join('\n')
    missing.set(key, { ...posting, amount: amount + (missing.get(key)?.amount ?? 0n) })
  }
  for (const posting of posted) add(posting, -posting.amount)
  for (const posting of wanted) add(posting, posting.amount)
  return [...missing.values()].filter(({ amount }) => amount !== 0n)
}

export type Total = Pick<Entry, 'month' | 'kind' | 'debit' | 'credit' | 'party' | 'amount'>

/** The entries up to the end of a month, added up. */
export const sumEntries = (store: Store, month: string): Total[] =>
  store
    .all<Omit<Total, 'amount'> & { total: string }>(
      `SELECT month, kind, debit, credit, party, '' || sum(amount) AS total FROM account_entries WHERE month <= ?
       GROUP BY month, kind, debit, credit, party HAVING sum(amount) <> 0 ORDER BY month, kind, debit, credit, party`,
      month,
    )
    .map(({ total, ...row }) => ({ ...row, amount: BigInt(total) }))

/** Debits less credits. */
export const balanceOf = (rows: readonly Pick<Posting, 'debit' | 'credit' | 'amount'>[], account: Account): bigint =>
  rows.reduce(
    (sum, { debit, credit, amount }) => sum + (debit === account ? amount : credit === account ? -amount : 0n),
    0n,
  )
