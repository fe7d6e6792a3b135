import type { Store } from '@nexus/runtime/database/sqlite'
import type { DraftOrder } from '../store/batches.ts'
import { type Departure, recordDepartures } from '../store/journal/journal.ts'

/**
 * INV-PAY-14. No order is held for what the journal knows: the escrow has each amount once, whichever copy of the ledger orders it.
 * @throws NexusError `journal-missing`, `journal-unusable`
 */
export function journalOrders(store: Store, orders: readonly DraftOrder[], runId?: string): void {
  const departures: Departure[] = orders.map(({ orderId, order }) => ({
    owed: `order ${order.recipientId}`,
    attempt: orderId,
  }))
  if (runId) departures.push({ owed: `order ${runId}`, attempt: runId })
  recordDepartures(store, departures)
}
