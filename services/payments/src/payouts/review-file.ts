import { assetAt } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import type { OrderFile } from '../fiat-bridge/order-file.ts'
import { MAX_FINDING_ROWS } from '../finding.ts'
import { attempt } from '../ledger.ts'
import { listPayees, OPEN_HIT } from '../register/payees.ts'
import { type Review, reviewImport } from '../review/review.ts'
import { checkOrders } from '../shillings/check-orders.ts'
import { recordDayRate } from '../shillings/day-rate.ts'
import { listOfferRates } from '../shillings/offer-rates.ts'
import type { Template } from '../template.ts'
import { type DraftOrder, listPending } from './batches.ts'
import { type PayoutDeps, readChanges } from './follow.ts'
import { dropBatch, recordBatch } from './record.ts'

/**
 * Reviews the orders of a file as the desk reviews a batch. Earlier orders on chain count for the rules. It leaves the ledger as it is.
 * @throws NexusError `mixed-orders`
 */
export async function reviewOrderFile(
  deps: PayoutDeps,
  { dayRate, ...file }: Omit<OrderFile, 'orders'> & { orders: readonly DraftOrder[]; dayRate?: string | undefined },
  at: string,
  template?: Template,
): Promise<Review> {
  const { store, vault, network } = deps
  const [first] = file.orders
  if (!first || new Set(file.orders.map(({ order }) => `${order.asset} ${order.currency}`.toLowerCase())).size > 1)
    throw inputError('mixed-orders', 'the orders of a file must have one token and one currency: sign them again')
  const catchUp = await readChanges({ ...deps, terms: first.recipient }, at, template)
  const asset = await assetAt(network, first.order.asset)
  const review = attempt(store, true, () => {
    catchUp()
    if (dayRate) recordDayRate(store, file.orders, dayRate)
    for (const number of listPending(store, 'imported')) dropBatch(store, number)
    // The same orders can wait in an approved batch, whose payments have their IDs.
    for (const { orderId } of file.orders)
      store.run('DELETE FROM payments WHERE id IN (SELECT paymentId FROM payout_orders WHERE orderId = ?)', orderId)
    return reviewImport(
      store,
      recordBatch(store, vault, { ...file, template, asset, signsOnce: false, by: '', at }),
      at,
    )
  })
  const payees = listPayees(store, vault)
  const asked = new Set(payees.flatMap(({ id, hasOpenHit }) => (hasOpenHit ? id : [])))
  const waiting = file.orders.filter(({ recipient }) => asked.has(recipient.id)).length
  if (waiting > 0) review.warnings.push(`For ${waiting} of these people, ${OPEN_HIT}`)
  const held = new Map(payees.map(({ id, held }) => [id, held]))
  for (const [text, places] of Map.groupBy(file.orders.entries(), ([, { recipient }]) => held.get(recipient.id))) {
    const rows = places.slice(0, MAX_FINDING_ROWS).map(([n]) => n + 1)
    if (text) review.findings.push({ check: 'register', text, problem: null, count: places.length, rows })
  }
  const problems = listOfferRates(store).length > 0 ? await checkOrders(store, network, file.orders) : []
  for (const [problem, places] of Map.groupBy(problems.keys(), n => problems[n])) {
    const rows = places.slice(0, MAX_FINDING_ROWS).map(n => n + 1)
    if (problem)
      review.findings.push({
        check: 'rate',
        text: `Order again, because ${problem}`,
        problem: null,
        count: places.length,
        rows,
      })
  }
  return review
}
