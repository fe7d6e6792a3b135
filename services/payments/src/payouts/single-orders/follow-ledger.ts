import { assetAt, isListedAsset } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { currencyCode, recipientIdOf } from '../../formats/orders/order.ts'
import type { Template } from '../../formats/template.ts'
import { eachOrder, findBatch, listPending, parseOrder } from '../../store/batches.ts'
import { personal } from '../../store/encryption/personal.ts'
import { type ChainOrder, readOrders } from '../../store/onchain/chain.ts'
import { ordersAt } from '../../store/onchain/contract.ts'
import { IS_TRANSFERRED } from '../../store/transfers.ts'
import type { PayoutDeps } from '../deps.ts'
import { batchKey, dropBatch, type OpenedBatch, ORDER_STATES, recordOpened } from '../record.ts'

/** Reads the register's single orders. @returns the function that changes the ledger, to call in a transaction */
export async function readOrderChanges(
  deps: PayoutDeps,
  at: string,
  nowSeconds: number,
  template?: Template,
): Promise<() => void> {
  const { store, vault, network } = deps
  const { client, manifest } = network
  const { chainId } = manifest
  const contract = ordersAt(manifest).address
  const orders = await readOrders(network)
  const isNew = ({ orderId }: { orderId: Hex }) =>
    !store.get('SELECT batch FROM payout_orders WHERE orderId = ? AND isOpened = 1', orderId)
  const unseen = orders.values().filter(isNew).filter(ownOrderTest(deps, orders))
  const batches: OpenedBatch[] = []
  for (const group of Map.groupBy(unseen, batchKey).values()) {
    const [first] = group
    if (!first) continue
    const asset = await assetAt(network, first.order.asset)
    const block = await withChainErrors(() => client.getBlock({ blockNumber: first.blockNumber }))
    const openedAt = new Date(Math.min(Number(block.timestamp) * 1_000, Date.parse(at))).toISOString()
    batches.push({ orders: group, template, at: openedAt, chainId, contract, asset })
  }
  return () => {
    // Its money has left another way, so it must be prepared again.
    for (const number of listPending(store, 'imported'))
      if (eachOrder(store, number, 'single').some(({ orderId }) => orders.has(orderId))) dropBatch(store, number)
    for (const { batch } of store.all<{ batch: number }>(
      'SELECT DISTINCT batch FROM payout_orders WHERE runId IS NULL',
    )) {
      const terms = findBatch(store, batch)
      if (terms?.chainId === chainId && terms.contract === contract) updateBatch(store, batch, orders, nowSeconds)
    }
    for (const batch of batches) {
      const missing = [...batch.orders].filter(isNew)
      if (missing.length === 0) continue
      const number = recordOpened(store, vault, { ...batch, orders: missing })
      updateBatch(store, number, orders, nowSeconds)
    }
  }
}

/** Anyone can copy a payee's hash into an order of her own. Where the officers are not known, the first order with it names the true recipient. */
function ownOrderTest({ vault, network, terms }: PayoutDeps, orders: ReadonlyMap<Hex, ChainOrder>) {
  const currencies = new Set(Intl.supportedValuesOf('currency'))
  const owners = new Map([...orders.values()].reverse().map(({ order }) => [order.payee, order.recipientId]))
  return ({ order }: ChainOrder): boolean => {
    const entry = currencies.has(currencyCode(order.currency)) && vault.get(order.payee)
    if (!entry) return false
    if (terms) return recipientIdOf({ ...terms, id: vault.recipientKey(entry.person) }) === order.recipientId
    return owners.get(order.payee) === order.recipientId && isListedAsset(network.manifest, order.asset)
  }
}

function updateBatch(store: Store, number: number, orders: ReadonlyMap<Hex, ChainOrder>, nowSeconds: number): void {
  const rows = store.all<{ orderId: Hex; id: string; terms: string; state: string; isOpened: number }>(
    `SELECT orderId, id, terms, state, isOpened FROM payout_orders JOIN payments ON id = paymentId WHERE batch = ? AND runId IS NULL AND NOT ${IS_TRANSFERRED}`,
    number,
  )
  for (const row of rows) {
    const found = orders.get(row.orderId)
    if (!found && row.state === 'imported') continue
    const [state, reason] =
      ORDER_STATES[found?.state ?? (parseOrder(row.terms).order.sendBy <= nowSeconds ? 'expired' : 'open')]
    if (state !== row.state)
      store.run('UPDATE payments SET state = ?, reason = ? WHERE id = ?', state, personal(store, reason), row.id)
    const isOpened = found ? 1 : 0
    if (isOpened !== row.isOpened)
      store.run('UPDATE payout_orders SET isOpened = ? WHERE orderId = ?', isOpened, row.orderId)
  }
}
