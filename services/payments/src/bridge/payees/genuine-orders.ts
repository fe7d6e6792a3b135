/** INV-PAYEE-2: a row of the book is paid only if the chain shows that this bridge took that very order, and only under one payment ID. */

import type { Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'
import { type Hex, isAddressEqual } from 'viem'
import { orderIdOf } from '../../formats/orders/order.ts'
import { readEachAt } from '../../store/onchain/contract.ts'
import { isFormerAccount } from '../../store/onchain/former-accounts.ts'
import type { SigningChain } from '../../store/onchain/signature.ts'
import { type KnownOrder, type OpenedOrder, orderOf } from '../../store/orders.ts'
import type { Witness } from './witness.ts'

/** `OrderState.Sent` of the contract. */
const SENT = 2

export interface VerifierDeps {
  store: Store
  own: Store
  chain: SigningChain
  payoutRuns?: Hex | undefined
  provider: Hex
  formerAccounts?: readonly Hex[] | undefined
  witness?: Witness | undefined
  log: Log
}

const findPinned = (own: Store, orderId: Hex): string | undefined =>
  own.get<{ paymentId: string }>('SELECT paymentId FROM handed_orders WHERE orderId = ?', orderId)?.paymentId

/** Ties orders and payment IDs to each other, in the bridge's own store. @returns those that were not tied otherwise before */
export const pinPaymentIds = <T extends Pick<KnownOrder, 'orderId' | 'paymentId'>>(
  own: Store,
  orders: readonly T[],
): T[] =>
  own.atomically(() =>
    orders.filter(({ orderId, paymentId }) => {
      if (!own.get('SELECT orderId FROM handed_orders WHERE paymentId = ?', paymentId))
        own.run('INSERT OR IGNORE INTO handed_orders (orderId, paymentId) VALUES (?, ?)', orderId, paymentId)
      return findPinned(own, orderId) === paymentId
    }),
  )

export function createOrderVerifier(deps: VerifierDeps) {
  const { store, own, chain, payoutRuns, provider, witness, log } = deps
  pinPaymentIds(
    own,
    store.all<Pick<KnownOrder, 'orderId' | 'paymentId'>>(
      "SELECT order_id AS orderId, payment_id AS paymentId FROM fiat_orders WHERE state IN ('sent', 'paid') AND sent_at IS NOT NULL",
    ),
  )

  const isOf = (contract: Hex, { orderId, order }: OpenedOrder): boolean =>
    orderIdOf(chain.chainId, contract, order) === orderId &&
    (isAddressEqual(order.provider, provider) || isFormerAccount(deps, order.provider))
  const isIntact = (known: OpenedOrder): boolean => isOf(chain.contract, known)
  /** Whether this very order or line was handed over under this payment ID. */
  const isGenuine = (known: KnownOrder): boolean =>
    findPinned(own, known.orderId) === known.paymentId &&
    (isIntact(known) || (payoutRuns !== undefined && isOf(payoutRuns, known)))
  const mayReturn = (orderId: Hex): boolean =>
    !witness?.mayBePaid(findPinned(own, orderId) ?? orderOf(store, orderId)?.paymentId ?? '')

  async function verifyOrders(orders: KnownOrder[]): Promise<KnownOrder[]> {
    if (orders.length === 0) return []
    const intact = orders.filter(isIntact)
    const states = await readEachAt(
      chain.client,
      chain.contract,
      'progressOf',
      intact.map(({ orderId }) => orderId),
    )
    const genuine = pinPaymentIds(
      own,
      intact.filter((_, n) => states[n]?.[0] === SENT),
    )
    if (genuine.length < orders.length)
      log.error(
        { orders: orders.length - genuine.length },
        'orders are not paid, because the book and the chain differ about them',
      )
    return genuine
  }
  return { isIntact, isGenuine, mayReturn, verifyOrders }
}
