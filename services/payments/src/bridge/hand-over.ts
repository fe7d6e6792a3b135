import type { Hex } from '@nexus/kit/canonical'
import type { Log } from '@nexus/runtime/service/log'
import type { Payee } from '../people/vault/types.ts'
import type { KnownOrder } from '../store/orders.ts'
import type { Transfer } from '../transfers/rail/rail.ts'
import type { Admission } from './admission.ts'

/** The provider is asked about a held payment by its ID alone. */
const NOBODY: Payee = { name: '', to: '', bank: '', town: '', country: '' }

/**
 * INV-FIAT-6: the ledger knows of a payment before the rail does. After a stop in between, the rail gets the same bytes again; once it has
 * them, it is only asked.
 * @param held those that another copy of the database may have paid
 * @returns those whose payees the vault lacks
 */
export async function handOver<T extends Pick<KnownOrder, 'orderId' | 'paymentId' | 'order' | 'sentAt'>>(
  { store, vault, rail, log }: Pick<Admission, 'store' | 'vault' | 'rail'> & { log: Log },
  due: readonly T[],
  held: ReadonlySet<T>,
): Promise<T[]> {
  const now = new Date().toISOString()
  const transfers: (Transfer & { orderId: Hex })[] = []
  const nameless: T[] = []
  if (held.size > 0)
    log.error({ orders: held.size }, 'orders are held: another copy of this database may have paid them')
  for (const known of due) {
    const { orderId, paymentId, order, sentAt } = known
    const payee = vault.get(order.payee) ?? (held.has(known) ? NOBODY : null)
    if (payee)
      transfers.push({
        orderId,
        id: paymentId,
        payee,
        amount: order.amount,
        sentAt: sentAt ?? now,
        isHeld: held.has(known),
      })
    else {
      log.error({ order: orderId }, 'the payee is not in the vault any more')
      nameless.push(known)
    }
  }
  if (transfers.length === 0) return nameless
  store.atomically(() => {
    for (const { sentAt, orderId } of transfers)
      store.run('UPDATE fiat_orders SET sent_at = ? WHERE order_id = ?', sentAt, orderId)
  })
  await rail.send(transfers)
  store.atomically(() => {
    for (const { orderId } of transfers) store.run('UPDATE fiat_orders SET is_handed = 1 WHERE order_id = ?', orderId)
  })
  return nameless
}
