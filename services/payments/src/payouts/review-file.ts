import { assetAt } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import type { OrderFile } from '../fiat-bridge/order-file.ts'
import { MAX_FINDING_ROWS } from '../finding.ts'
import { attempt } from '../ledger.ts'
import { listPayees } from '../register/payees.ts'
import { type Review, reviewImport } from '../review/review.ts'
import type { Template } from '../template.ts'
import { listPending } from './batches.ts'
import { followOrders, type PayoutDeps } from './follow.ts'
import { dropBatch, recordBatch } from './record.ts'

/**
 * Reviews the orders of a file as the desk reviews a batch. The ledger gets them from the chain, once they are there.
 * @throws NexusError `mixed-orders`, `already-approved`
 */
export async function reviewOrderFile(
  deps: PayoutDeps,
  file: OrderFile,
  at: string,
  template?: Template,
): Promise<Review> {
  const { store, vault, network } = deps
  const [first] = file.orders
  if (!first || new Set(file.orders.map(({ order }) => `${order.asset} ${order.currency}`.toLowerCase())).size > 1)
    throw inputError('mixed-orders', 'the orders of a file must have one token and one currency: sign them again')
  await followOrders(deps, at, template)
  const asset = await assetAt(network, first.order.asset)
  const review = attempt(store, true, () => {
    for (const number of listPending(store, 'imported')) dropBatch(store, number)
    for (const { orderId } of file.orders)
      if (store.get('SELECT id FROM payout_orders JOIN payments ON id = paymentId WHERE orderId = ?', orderId))
        throw inputError('already-approved', `order ${orderId} is approved already: see \`nexus pay show\``)
    return reviewImport(
      store,
      recordBatch(store, vault, { ...file, template, asset, signsOnce: false, by: '', at }),
      at,
    )
  })
  const held = new Map(listPayees(store, vault).map(({ id, held }) => [id, held]))
  for (const [text, places] of Map.groupBy(file.orders.entries(), ([, { recipient }]) => held.get(recipient.id))) {
    const rows = places.slice(0, MAX_FINDING_ROWS).map(([n]) => n + 1)
    if (text) review.findings.push({ check: 'register', text, problem: null, count: places.length, rows })
  }
  return review
}
