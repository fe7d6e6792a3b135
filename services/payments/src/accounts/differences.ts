/** Matches the book with the provider's statements by the ID of each transfer, never by its amount. */
import { hash } from 'node:crypto'
import type { Store } from '@nexus/runtime/database/sqlite'
import { addDays } from '../formats/day.ts'
import { addMonths, monthEndMs, monthStartMs, toDay, toMonth } from '../store/calendar.ts'
import { listStatements, type StatementRecord } from './post-statement.ts'

export const DIFFERENCES = {
  'missing-deposit': ['Missing deposit', 'The book has this premium, and the statement does not.'],
  'missing-refund': ['Missing refund', 'The book has this refund, and the statement does not.'],
  'missing-payout': ['Missing payout', 'The book calls it paid, and the wallet still has the money.'],
  'unconfirmed-deposit': ['Unconfirmed deposit', 'The statement has this premium, and the book does not call it paid.'],
  'unconfirmed-refund': ['Unconfirmed refund', 'The statement has this refund, and the book does not call it paid.'],
  'unconfirmed-payout': ['Unconfirmed payout', 'The money left the wallet, and the book does not call it paid.'],
  'other-amount': ['Different amount', 'The book and the statement have this transfer with different amounts.'],
  'stray-fee': ['Unexpected fee', 'It belongs to no premium, refund or payout of the book.'],
  'stray-deposit': ['Stray deposit', 'No sale of the book asked for it.'],
  'stray-refund': ['Stray refund', 'No sale of the book ordered it.'],
  'stray-payout': ['Stray payout', 'No order or list of the book has it.'],
  'stray-reversal': ['Stray reversal', 'It reverses no transfer of the book.'],
  'stray-unknown': ['Unknown movement', 'The statement has a row of a type that is not known.'],
  balance: ['Jump in the balance', 'The statement does not open with the balance at which the last one closed.'],
  outdated: ['Outdated booking', 'An officer booked a difference that has changed since. Undo that booking.'],
} as const
export type DifferenceKind = keyof typeof DIFFERENCES

export interface Difference {
  /** Short, and the same in every month. */
  id: string
  item: string
  kind: DifferenceKind
  /** `unread`: the statement that should have it was not read. */
  status: 'unexplained' | 'explained' | 'in-transit' | 'unread'
  day: string
  /** The statement less the book: negative if the wallet has less. */
  amount: bigint
  policy: string
  reference: string
}

/** A provider and the book can date one transfer so far apart. */
const TRANSIT_DAYS = 2

type Row = Record<'item' | 'day' | 'policy' | 'reference' | 'book' | 'stated' | 'booked' | 'later', string>

/** Each sum is in the direction of the wallet. */
const OPEN_ITEMS = `
  SELECT item, max(CASE WHEN side <> 'later' THEN day END) AS day, max(policy) AS policy,
    coalesce(max(CASE WHEN side = 'stated' THEN reference END), max(reference)) AS reference,
    '' || sum(CASE WHEN side = 'book' THEN signed ELSE 0 END) AS book,
    '' || sum(CASE WHEN side = 'stated' THEN -signed ELSE 0 END) AS stated,
    '' || sum(CASE WHEN side = 'booked' THEN signed ELSE 0 END) AS booked,
    '' || sum(CASE WHEN side = 'later' AND kind <> 'difference' THEN signed ELSE 0 END) AS later
  FROM (
    SELECT item, day, policy, reference, kind, CASE WHEN debit = 'clearing' THEN amount ELSE -amount END AS signed,
      CASE WHEN month > ? THEN 'later' WHEN kind = 'statement' THEN 'stated' WHEN kind = 'difference' THEN 'booked' ELSE 'book' END AS side
    FROM account_entries WHERE 'clearing' IN (debit, credit)
  ) AS entries
  GROUP BY item HAVING sum(CASE WHEN side = 'later' THEN 0 ELSE signed END) <> 0 ORDER BY 2, 1`

const isKind = (text: string): text is DifferenceKind => Object.hasOwn(DIFFERENCES, text)

function classify({ item, book, stated, booked }: Row): DifferenceKind {
  const [type = ''] = item.split(' ')
  if (booked !== '0') return 'outdated'
  if (isKind(type)) return type
  const oneSided = stated === '0' ? `missing-${type}` : book === '0' ? `unconfirmed-${type}` : ''
  return isKind(oneSided) ? oneSided : 'other-amount'
}

/** The day up to which statements were read without a gap, from a month on. */
function readUntil(statements: ReadonlyMap<string, StatementRecord>, month: string): string {
  const readMs = statements.get(month)?.readMs ?? monthStartMs(month)
  return readMs < monthEndMs(month) ? toDay(readMs) : readUntil(statements, addMonths(month, 1))
}

/** What is open at the end of a month, also from earlier ones. @param explained amounts that officers have explained, by item */
export function findDifferences(store: Store, month: string, explained: ReadonlyMap<string, bigint>): Difference[] {
  const statements = listStatements(store)
  const recentFrom = addDays(readUntil(statements, month), -TRANSIT_DAYS)
  return store.all<Row>(OPEN_ITEMS, month).map(row => {
    const { item, day, policy } = row
    const kind = classify(row)
    const amount = BigInt(row.stated) - BigInt(row.book) - BigInt(row.booked)
    const isMissing = kind.startsWith('missing')
    const statusOf = (): Difference['status'] => {
      if (amount === BigInt(row.later)) return 'in-transit'
      if (isMissing && !statements.has(toMonth(day))) return 'unread'
      if (explained.get(item) === amount) return 'explained'
      return (isMissing || kind.startsWith('unconfirmed')) && day >= recentFrom ? 'in-transit' : 'unexplained'
    }
    const id = `D${hash('sha256', item).slice(0, 10).toUpperCase()}`
    const reference = row.reference || item.slice(item.indexOf(' ') + 1)
    return { id, item, kind, status: statusOf(), day, amount, policy, reference }
  })
}
