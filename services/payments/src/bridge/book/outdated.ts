/** A restored book lacks later buyers, and nothing would order their payouts. The bridge's own store still has their hashes. */
import type { Store } from '@nexus/runtime/database/sqlite'

const MAX_NAMED = 5

function listSalesToCheck(own: Store, book: Store): string[] {
  const signed = own.get<{ count: number }>('SELECT count(*) AS count FROM attempts')?.count ?? 0
  if (!book.get('SELECT attempts FROM book_bridge WHERE attempts < ?', signed)) return []
  return own
    .all<{ sale: string }>('SELECT DISTINCT sale FROM sale_purchases WHERE purchase IN (SELECT key FROM attempts)')
    .map(({ sale }) => sale)
}

/** An erased person leaves her payee's hash, so she is not lost. */
const countLostPeople = (book: Store): number =>
  book.get<{ count: number }>(
    `SELECT count(DISTINCT personKey) AS count FROM payee_changes AS one
     WHERE NOT EXISTS (SELECT 1 FROM payees WHERE payees.personKey = one.personKey)
     AND NOT EXISTS (SELECT 1 FROM payee_changes AS other JOIN payees ON payees.payee = other.payee WHERE other.personKey = one.personKey)`,
  )?.count ?? 0

/**
 * Call it before `openBookCalls`, which updates the book's count of transactions, and its result after `restoreAnchors`.
 * @returns a function that says what the book still lacks, or null. Sales count only in the first run after a restore: some never come back
 */
export function createLossCheck(own: Store, book: Store): () => string | null {
  let sales = listSalesToCheck(own, book)
  let people: number | undefined
  return () => {
    sales = sales.filter(id => !book.get('SELECT id FROM sales WHERE id = ?', id))
    if (people !== 0) people = countLostPeople(book)
    const lacks = [
      people > 0 && `${people} of its people, who get no payout`,
      sales.length > 0 && `${sales.length} of its sales, such as ${sales.slice(0, MAX_NAMED).join(', ')}`,
    ].filter(Boolean)
    return lacks.length > 0 ? `the book is an older copy, and lacks ${lacks.join(', and ')}` : null
  }
}
