/** A policy's orders by the book, and what they settle in the accounts. People read its statement instead. */

import { max, min } from '@nexus/kit/bigint'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { computeDues, type Due } from '../statement/dues.ts'
import { type PayoutState, readAccount } from './account-orders.ts'
import { type Exchanged, shortAmount, sumOf } from './amounts.ts'
import type { PolicyKey } from './offer-rates.ts'

/** With this policy's part of the amount and the tokens. */
export interface PolicyOrder extends Exchanged {
  orderId: Hex
  paymentId: string
  state: PayoutState
  /** When it reached its state on chain; unix seconds. */
  since: number
  sentAt: string | null
  /** It was returned, and its money was ordered again. */
  isReplaced: boolean
  /** Above 0 if it paid today's value: so much less than was promised. */
  shortAmount: bigint
}

interface Balance {
  dueAmount: bigint
  paidAmount: bigint
  outstandingAmount: bigint
  /** Oldest first. */
  orders: PolicyOrder[]
}

export type MoneyLine = Balance & Pick<Due, 'kind' | 'phase'>

export interface PolicyMoney extends Balance {
  currency: string
  sumAmount: bigint
  /** Null for a cover that is paid at the day's rate. */
  rate: string | null
  /** False until the bridge has read the offer. More may then be due. */
  isKnown: boolean
  /** Some money waits for the day's rate, and is valued at that of the sale. */
  isEstimate: boolean
  /** Of the outstanding amount: ordered, and on its way. */
  pendingAmount: bigint
  /** Of the outstanding amount: left owed by a payment of today's value. */
  restAmount: bigint
  dueAssets: bigint
  /** Each phase, and then any refund and compensation. Payments settle them in this order. */
  lines: MoneyLine[]
}

/** The orders that pay some of the amounts between `from` and `until`, if each follows the one before. */
function findPaying(orders: readonly PolicyOrder[], from: bigint, until: bigint): PolicyOrder[] {
  let end = 0n
  return orders.filter(({ amount }) => {
    end += amount
    return min(end, until) > max(end - amount, from)
  })
}

/** Reads only the book, by index. */
export function readPolicyOrders(store: Store, { recipientId, cover }: PolicyKey) {
  const account = readAccount(store, recipientId)
  const holding = account.holdings.find(one => one.cover === cover)
  const { offer, rate, currency = '', sumAmount = 0n, sumAssets = 0n } = holding ?? {}
  const orders = account.orders.flatMap(({ known: { orderId, paymentId, since, sentAt }, state, parts }) =>
    parts
      .filter(part => part.cover === cover)
      .map(({ amount, assets }): PolicyOrder => {
        const short = rate ? shortAmount([{ amount, assets }], rate) : 0n
        return { orderId, paymentId, amount, assets, state, since, sentAt, isReplaced: false, shortAmount: short }
      }),
  )
  const { paid = [], pending = [], returned = [] } = Object.groupBy(orders, ({ state }) => state)
  const insured = { sumAmount, sumAssets, rate }
  const dues = computeDues(insured, offer, [...paid, ...pending])
  const waiting = dues.unorderedAmount - dues.restAmount
  const replaced = new Set(account.orders.map(({ known }) => known.order.replaces))
  for (const order of returned)
    order.isReplaced = replaced.has(order.orderId) || (order !== orders.at(-1) && waiting < order.amount)
  return { insured, currency, offer, orders, dues }
}

export function policyMoney(store: Store, key: PolicyKey): PolicyMoney {
  const { insured, currency, offer, orders, dues } = readPolicyOrders(store, key)
  const { dueAmount, dueAssets, restAmount, isEstimate } = dues
  const { paid = [], pending = [], returned = [] } = Object.groupBy(orders, ({ state }) => state)
  const paidAmount = sumOf(paid, 'amount')
  const queue = [...paid, ...pending, ...returned.filter(({ isReplaced }) => !isReplaced)]
  return {
    currency,
    sumAmount: insured.sumAmount,
    rate: insured.rate?.rate ?? null,
    isKnown: offer !== undefined,
    isEstimate,
    dueAmount,
    paidAmount,
    outstandingAmount: dueAmount - paidAmount,
    pendingAmount: sumOf(pending, 'amount'),
    restAmount,
    dueAssets,
    lines: dues.lines.map(({ kind, phase, from, until }) => {
      const settled = max(0n, min(paidAmount, until) - from)
      return {
        kind,
        phase,
        dueAmount: until - from,
        paidAmount: settled,
        outstandingAmount: until - from - settled,
        orders: findPaying(queue, from, until),
      }
    }),
    orders,
  }
}
