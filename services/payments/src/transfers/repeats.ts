/** The ledger pays a person once for a purpose. The same list under another purpose is a question for people. */

import type { Store } from '@nexus/runtime/database/sqlite'
import { targetKey } from '../formats/same-person.ts'
import { findBatch, toBookTime } from '../store/batches.ts'
import { bookNowMs } from '../store/calendar.ts'
import { findPaymentsTo } from '../store/earlier-payments.ts'
import { eachPayment, type ImportRow, importOf, type Payment } from '../store/ledger.ts'

/** Shorter than a month, so that a monthly programme gets no warning. */
const RECENT_DAYS = 14

export interface Repeat {
  other: ImportRow
  /** How many people get the same amount on the same number there. */
  people: number
}

const paymentKey = ({ destination, bank, amount }: Pick<Payment, 'destination' | 'bank' | 'amount'>): string =>
  `${targetKey(destination, bank)} ${amount}`

/** Imports of other purposes, recent or not yet sent, that have payments equal to this import's. The latest comes first. */
export function findRepeats(store: Store, number: number, at: string): Repeat[] {
  const { purpose, currency } = importOf(store, number)
  const recentFrom = (now: string) => new Date(Date.parse(now) - RECENT_DAYS * 86_400_000).toISOString()
  // On a development chain, months pass between two batches of one afternoon.
  const isRecent = (other: ImportRow) =>
    !other.sentAt ||
    !findBatch(store, other.number) ||
    toBookTime(store, other.number, other.sentAt) >=
      recentFrom(new Date(bookNowMs(store, Date.parse(at))).toISOString())
  const others = store
    .all<ImportRow>(
      `SELECT * FROM imports WHERE purpose <> ? AND currency = ? AND isReplaced = 0 AND erasedAt IS NULL
     AND (sentAt IS NULL OR sentAt >= ?) ORDER BY number DESC`,
      purpose,
      currency,
      recentFrom(at),
    )
    .filter(isRecent)
  if (others.length === 0) return []
  const own = new Set<string>()
  const destinations: string[] = []
  for (const payment of eachPayment(store, number, { columns: 'row, destination, bank, amount' })) {
    own.add(paymentKey(payment))
    destinations.push(payment.destination)
  }
  const counts = new Map(others.map(other => [other.number, 0]))
  for (const payment of findPaymentsTo(store, destinations, [...counts.keys()]))
    if (payment.state !== 'refused' && own.has(paymentKey(payment)))
      counts.set(payment.import, (counts.get(payment.import) ?? 0) + 1)
  return others.flatMap(other => {
    const people = counts.get(other.number) ?? 0
    const sentAt = other.sentAt && toBookTime(store, other.number, other.sentAt)
    return people === 0 ? [] : [{ other: { ...other, sentAt }, people }]
  })
}
