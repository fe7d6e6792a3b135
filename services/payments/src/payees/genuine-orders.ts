/** INV-PAYEE-2: a row of the book is paid only if the chain shows that this bridge took that very order, and only under one payment ID. */
import type { Log } from '@nexus/runtime/log'
import type { Store } from '@nexus/runtime/sqlite'
import { type Hex, isAddressEqual } from 'viem'
import { findOrders, type KnownOrder, type OpenedOrder } from '../fiat-bridge/book.ts'
import { readEachAt } from '../fiat-bridge/contract.ts'
import { orderIdOf } from '../fiat-bridge/order.ts'
import type { SigningChain } from '../payouts/signature.ts'

/** `OrderState.Sent` of the contract. */
const SENT = 2

interface Deps {
  store: Store
  own: Store
  chain: SigningChain
  provider: Hex
  log: Log
}

export function createOrderVerifier({ store, own, chain, provider, log }: Deps) {
  const pinPaymentIds = (orders: readonly KnownOrder[]): KnownOrder[] =>
    own.atomically(() =>
      orders.filter(({ orderId, paymentId }) => {
        own.run('INSERT OR IGNORE INTO handed_orders (orderId, paymentId) VALUES (?, ?)', orderId, paymentId)
        return own.get('SELECT orderId FROM handed_orders WHERE orderId = ? AND paymentId = ?', orderId, paymentId)
      }),
    )
  pinPaymentIds(findOrders(store, "state = 'sent' AND sent_at IS NOT NULL"))

  const isIntact = ({ orderId, order }: OpenedOrder): boolean =>
    orderIdOf(chain.chainId, chain.contract, order) === orderId && isAddressEqual(order.provider, provider)

  async function verifyOrders(orders: KnownOrder[]): Promise<KnownOrder[]> {
    if (orders.length === 0) return []
    const intact = orders.filter(isIntact)
    const states = await readEachAt(
      chain.client,
      chain.contract,
      'progressOf',
      intact.map(({ orderId }) => orderId),
    )
    const genuine = pinPaymentIds(intact.filter((_, n) => states[n]?.[0] === SENT))
    if (genuine.length < orders.length)
      log.error(
        { orders: orders.length - genuine.length },
        'orders are not paid, because the book and the chain differ about them',
      )
    return genuine
  }
  return { isIntact, verifyOrders }
}
