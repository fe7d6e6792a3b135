/** What the journal means for payout runs. The chain does not show which lines of a taken run were handed over, so the journal must. */
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { orderName, wasJournalLost } from '../../policies/journal.ts'
import { findJournal } from '../../store/journal/journal.ts'
import type { OpenedOrder } from '../../store/orders.ts'
import type { Choice } from '../runs/choices.ts'

const ATTEMPTS: Record<Choice, string> = { pay: 'payout', return: 'return' }
const runName = (runId: Hex) => `run ${runId}`

/** Call it before the run is taken. */
export function recordRunTaken(store: Store, runId: Hex): void {
  const journal = findJournal(store)
  store.atomically(() => {
    if (store.run('INSERT OR IGNORE INTO taken_orders (order_id) VALUES (?)', runId).changes === 0) return
    journal?.catchUp()
    journal?.append([{ owed: runName(runId), attempt: 'take' }])
  })
}

/** What other copies of the database may have done with each line of a taken run. If nobody knows who took it, they may have paid any. */
export function readOtherChoices(store: Store, runId: Hex): (line: OpenedOrder) => Choice | undefined {
  const journal = findJournal(store)
  if (journal) store.atomically(journal.catchUp)
  const isAccounted =
    store.get('SELECT order_id FROM taken_orders WHERE order_id = ?', runId) !== undefined ||
    (journal !== undefined && journal.doubts(runName(runId)).length > 0 && !wasJournalLost(store))
  if (!isAccounted) return () => 'pay'
  if (!journal?.hasDoubts()) return () => undefined
  const returned = journal.digest(ATTEMPTS.return)
  return line => {
    const doubts = journal.doubts(orderName(line))
    if (doubts.length === 0) return undefined
    return doubts.every(({ attempt }) => attempt === returned) ? 'return' : 'pay'
  }
}

/** Call it in a transaction, after `readOtherChoices`. */
export function recordChoices(store: Store, lines: readonly OpenedOrder[], choice: Choice): void {
  findJournal(store)?.append(lines.map(line => ({ owed: orderName(line), attempt: ATTEMPTS[choice] })))
}
