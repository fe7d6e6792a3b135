/** What officers say of differences. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { monthText } from '../store/calendar.ts'
import { personal } from '../store/encryption/personal.ts'
import { fromJson, toJson } from './amounts.ts'
import type { Bookable } from './chart.ts'
import { type Difference, findDifferences } from './differences.ts'
import { lastClosedMonth, post, postingMonth } from './entries.ts'

export interface Note {
  number: number
  month: string
  /** As the officer saw it. */
  difference: Difference
  /** Null if it is only explained, and stays open. */
  account: Bookable | null
  /** Empty once a person whom it is about is erased. */
  note: string
  notedBy: string
}

/** Those that are not undone, oldest first. */
export const listNotes = (store: Store): Note[] =>
  store
    .all<Omit<Note, 'difference'> & { difference: string }>(
      'SELECT number, month, difference, account, note, notedBy FROM account_notes WHERE undoneBy IS NULL ORDER BY number',
    )
    .map(row => ({ ...row, difference: fromJson<Difference>(row.difference) }))

/** An explanation holds while the amount stays the same. */
export function reconcile(store: Store, month: string): Difference[] {
  const explained = listNotes(store).filter(({ account }) => account === null)
  return findDifferences(store, month, new Map(explained.map(({ difference }) => [difference.item, difference.amount])))
}

export interface Explanation extends Pick<Note, 'month' | 'account' | 'note'> {
  id: string
  /** What the officer saw. */
  amount?: bigint
  by: string
  /** Runs in the transaction that saves it. */
  onSaved?(): void
}

/** Explains a difference, and with an account also books it. A repeat changes nothing. @throws NexusError `missing`, `difference-changed`, `month-closed` */
export function explainDifference(store: Store, { month, id, amount, account, note, by, onSaved }: Explanation): void {
  if (note.trim() === '') throw inputError('missing', 'say what the difference is')
  const findLast = () => listNotes(store).findLast(({ difference }) => difference.id === id)
  const earlier = findLast()
  // This reads all transfers, so no lock is held meanwhile. A booking that a new entry overtakes shows as outdated.
  const difference = reconcile(store, month).find(one => one.id === id)
  store.atomically(() => {
    if (earlier?.account === account && earlier.note === note && difference?.status !== 'unexplained') return
    const closed = lastClosedMonth(store)
    if (month <= (closed ?? ''))
      throw inputError('month-closed', `${monthText(month)} is closed: book the difference in the first open month`)
    if (!difference || (amount ?? difference.amount) !== difference.amount || findLast()?.number !== earlier?.number)
      throw inputError(
        'difference-changed',
        `${monthText(month)} has no difference ${id}, or it has changed: look at the month again`,
      )
    const { day, item, policy, reference } = difference
    store.run(
      'INSERT INTO account_notes (month, difference, policy, account, note, notedBy) VALUES (?, ?, ?, ?, ?, ?)',
      postingMonth(day, closed),
      personal(store, toJson(difference)),
      policy,
      account,
      personal(store, note),
      by,
    )
    onSaved?.()
    if (account === null) return
    const booking = {
      kind: 'difference',
      day,
      debit: account,
      credit: 'clearing',
      amount: -difference.amount,
      item,
      policy,
      reference,
    } as const
    post(store, [[`note ${listNotes(store).at(-1)?.number}`, [booking]]])
  })
}

/** Takes back all that was said of a difference. A booking of a closed month is reversed in the first open one. @throws NexusError `difference-changed` */
export function undoExplanation(store: Store, id: string, by: string): void {
  store.atomically(() => {
    const notes = listNotes(store).filter(({ difference }) => difference.id === id)
    if (notes.length === 0) throw inputError('difference-changed', `difference ${id} is neither explained nor booked`)
    for (const { number } of notes) {
      store.run('UPDATE account_notes SET undoneBy = ? WHERE number = ?', by, number)
      post(store, [[`note ${number}`, []]])
    }
  })
}
