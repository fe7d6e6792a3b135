/** What all policies of an offer are paid and owed. It takes a pass over them, so the first page keeps the result. */
import { setImmediate } from 'node:timers/promises'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { sumOf } from '../policies/local-currency/amounts.ts'
import type { PolicyKey } from '../policies/local-currency/offer-rates.ts'
import { policyMoney } from '../policies/local-currency/policy-money.ts'
import { listLastingDoubts } from '../store/holds.ts'

export interface OfferMoney {
  paidAmount: bigint
  outstandingAmount: bigint
  isEstimate: boolean
}

/** Between two of these, the desk answers other requests. */
const POLICIES_AT_ONCE = 10

/** Changes with each result of an offer, each order, and each answer of the provider. */
export const readMoneyVersion = (store: Store): string =>
  JSON.stringify([
    store.get('SELECT count(*) AS count FROM offer_results'),
    listLastingDoubts(store, Date.now()).size,
    ...['fiat_orders', 'payments'].map(table =>
      store.all(`SELECT state, count(*) AS count FROM ${table} GROUP BY state ORDER BY state`),
    ),
  ])

/** It leaves out the offers for which nothing has become due. */
export async function sumOfferMoney(store: Store): Promise<Map<Hex, OfferMoney>> {
  const totals = new Map<Hex, OfferMoney>()
  const inDoubt = listLastingDoubts(store, Date.now())
  const policies = store.all<PolicyKey>(
    "SELECT recipientId, cover FROM policies WHERE status = 'insured' AND cover IN (SELECT cover FROM offer_results)",
  )
  for (const [n, policy] of policies.entries()) {
    if (n % POLICIES_AT_ONCE === 0) await setImmediate()
    const { paidAmount, outstandingAmount, isEstimate, orders } = policyMoney(store, policy)
    // As in her statement, a payment in lasting doubt is still owed.
    const doubted = sumOf(
      orders.filter(({ orderId, state }) => state === 'paid' && inDoubt.has(orderId)),
      'amount',
    )
    const total = totals.get(policy.cover) ?? { paidAmount: 0n, outstandingAmount: 0n, isEstimate: false }
    total.paidAmount += paidAmount - doubted
    total.outstandingAmount += outstandingAmount + doubted
    total.isEstimate ||= isEstimate
    totals.set(policy.cover, total)
  }
  return totals
}
