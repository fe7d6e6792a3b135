import type { Store } from '@nexus/runtime/sqlite'
import { recordDepartures } from '../journal/journal.ts'
import type { DraftOrder } from './batches.ts'

/**
 * INV-PAY-14. No order is held for what the journal knows: the escrow has each amount once, whichever copy of the ledger orders it.
 * @throws NexusError `journal-missing`, `journal-unusable`
 */
export function journalOrders(store: Store, orders: readonly DraftOrder[]): void {
  recordDepartures(
    store,
    orders.map(({ orderId, order }) => ({ owed: `order ${order.recipientId}`, attempt: orderId })),
  )
}
