/** The sender's database and the book can be restored apart. The book counts the sender's transactions, to notice it. */

import type { Store } from '@nexus/runtime/database/sqlite'
import { type Calls, openCalls } from '@nexus/runtime/sender/calls'
import { changeSale, findSales } from '../../policies/premiums/sales.ts'

const HELD =
  "the bridge's database is older than the book, and may not know this purchase: look whether she holds the cover already"

/** INV-PREM-1: a sender that has forgotten a purchase would sign it again, and the pool would sell twice. */
export function openBookCalls(own: Store, book: Store, nowMs: number): Calls {
  const calls = openCalls(own)
  const count = () => own.get<{ count: number }>('SELECT count(*) AS count FROM attempts')?.count ?? 0
  const note = () => book.run('UPDATE book_bridge SET attempts = ?', count())
  book.atomically(() => {
    const isOlder = book.get('SELECT attempts FROM book_bridge WHERE attempts > ?', count()) !== undefined
    for (const sale of findSales(book, "state = 'buying'"))
      if (isOlder || !calls.get(sale.purchase))
        changeSale(book, sale, { state: 'unclear', reason: HELD, dueMs: null }, nowMs)
    note()
  })
  return {
    ...calls,
    recordAttempt(attempt) {
      calls.recordAttempt(attempt)
      note()
    },
  }
}
