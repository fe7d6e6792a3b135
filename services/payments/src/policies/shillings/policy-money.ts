/** What is due, paid and outstanding to a policy, in its currency. Pages, texts and accounts all ask here. */
import { maxOf, minOf } from '@nexus/cover/onchain/pools/shares'
import type { Store } from '@nexus/runtime/sqlite'
import type { Hex } from 'viem'
import type { OfferRecord } from '../offers/records.ts'
import { dueAssets, phasePayouts } from '../offers/shares.ts'
import { type PayoutState, readAccount } from './account-orders.ts'
import { dueAmounts, type Exchanged, isNear, payoutAmount, shortAmount, sumOf } from './amounts.ts'
import type { Holding } from './holdings.ts'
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

export interface MoneyLine extends Balance {
  kind: 'phase' | 'refund' | 'compensation'
  /** From 0. */
  phase: number | null
}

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

/** `until` is what is due with this line and all before it, at the rate of the sale. */
function listSteps(offer: OfferRecord, sumAmount: bigint) {
  let payoutWad = 0n
  const steps: (Pick<MoneyLine, 'kind' | 'phase'> & { until: bigint })[] = phasePayouts(offer).map((wad, phase) => {
    payoutWad += wad
    return { kind: 'phase', phase, until: payoutAmount(sumAmount, payoutWad) }
  })
  const { refundAmount, compensationAmount, totalAmount } = dueAmounts(offer, sumAmount)
  if (refundAmount > 0n) steps.push({ kind: 'refund', phase: null, until: totalAmount - compensationAmount })
  if (compensationAmount > 0n) steps.push({ kind: 'compensation', phase: null, until: totalAmount })
  return steps
}

/** An order at the day's rate rounds down, and leaves tokens for a cent or two. */
const DUST_AMOUNT = 2n

/** At the day's rate, ordered tokens are worth what their orders pay. @param amount at the rate of the sale */
function revalue(amount: bigint, { rate, sumAmount, sumAssets }: Holding, live: readonly Exchanged[]): bigint {
  if (rate || sumAssets === 0n) return amount
  let [assets, settled, value] = [0n, 0n, 0n]
  for (const order of live) {
    assets += order.assets
    const until = (assets * sumAmount + sumAssets / 2n) / sumAssets
    if (amount < until - DUST_AMOUNT) return value + (order.amount * (amount - settled)) / (until - settled)
    value += order.amount
    settled = until
    if (amount <= until + DUST_AMOUNT) return value
  }
  return value + amount - settled
}

/** The orders that pay some of the amounts between `from` and `until`, if each follows the one before. */
function findPaying(orders: readonly PolicyOrder[], from: bigint, until: bigint): PolicyOrder[] {
  let end = 0n
  return orders.filter(({ amount }) => {
    end += amount
    return minOf(end, until) > maxOf(end - amount, from)
  })
}

/** Reads only the book, by index. */
export function policyMoney(store: Store, { recipientId, cover }: PolicyKey): PolicyMoney {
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
  const live = [...paid, ...pending]
  const [paidAmount, orderedAmount] = [sumOf(paid, 'amount'), sumOf(live, 'amount')]
  const steps =
    holding && offer
      ? listSteps(offer, sumAmount).map(one => ({ ...one, until: revalue(one.until, holding, live) }))
      : []
  // The bridge can see an order before it reads the result that the order pays.
  const dueAmount = maxOf(steps.at(-1)?.until ?? 0n, orderedAmount)
  const unordered = dueAmount - orderedAmount
  const short = rate ? shortAmount(live, rate) : 0n
  const replaced = new Set(account.orders.map(({ known }) => known.order.replaces))
  for (const order of returned)
    order.isReplaced = replaced.has(order.orderId) || (order !== orders.at(-1) && unordered - short < order.amount)
  const queue = [...live, ...returned.filter(({ isReplaced }) => !isReplaced)]
  return {
    currency,
    sumAmount,
    rate: rate?.rate ?? null,
    isKnown: offer !== undefined,
    isEstimate: !rate && unordered > 0n,
    dueAmount,
    paidAmount,
    outstandingAmount: dueAmount - paidAmount,
    pendingAmount: orderedAmount - paidAmount,
    restAmount: rate && short > 0n && isNear(short, unordered, rate) ? unordered : minOf(short, unordered),
    dueAssets: offer ? dueAssets(offer, sumAssets).totalAssets : 0n,
    lines: steps.map(({ kind, phase, until }, n) => {
      const from = steps[n - 1]?.until ?? 0n
      const settled = maxOf(0n, minOf(paidAmount, until) - from)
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
