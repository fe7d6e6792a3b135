/** Which policies an account's orders have paid, by the book. */

import { max, min } from '@nexus/kit/bigint'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { currencyCode, type Order } from '../../formats/orders/order.ts'
import { findRecipientOrders, type KnownOrder, orderOf } from '../../store/orders.ts'
import { findOffer } from '../offers/records.ts'
import { dueAssets } from '../offers/shares.ts'
import { type Exchanged, isNear, ROUNDING_ASSETS, toAmount } from './amounts.ts'
import { type Holding, listHoldings } from './holdings.ts'
import { findOrderRate, namesOffer } from './offer-rates.ts'

export interface OrderPart extends Exchanged {
  /** Null for money of no policy, such as the payout of a list. */
  cover: Hex | null
  /** The published rate; null for the day's rate. */
  rate: string | null
}

export type PayoutState = 'pending' | 'paid' | 'returned'

/** Oldest first. */
export const listAccountOrders = (store: Store, recipientId: Hex): KnownOrder[] =>
  findRecipientOrders(store, recipientId).reverse()

/** The provider knows days before the chain whether she has her money. */
function readState(store: Store, { orderId, state, paymentId }: KnownOrder): PayoutState {
  const answer = store.get<{ state: string }>('SELECT state FROM payments WHERE id = ?', paymentId)?.state
  if (state === 'returned' || answer === 'refused') return 'returned'
  if (state === 'sent' && !answer && findRefusal(store, orderId)) return 'returned'
  return state === 'paid' || answer === 'paid' ? 'paid' : 'pending'
}

const toPart = (holding: Holding | undefined, { amount, assets }: Exchanged): OrderPart => ({
  cover: holding?.cover ?? null,
  rate: holding?.rate?.rate ?? null,
  amount,
  assets,
})

const mayPay = (order: Order, { asset, currency, rate }: Holding): boolean =>
  asset.toLowerCase() === order.asset.toLowerCase() &&
  currency === currencyCode(order.currency) &&
  (!rate || isNear(order.amount, toAmount(order.assets, rate), rate))

/** An order that names no offer pays the oldest policies at the day's rate first, as far as they have tokens left. */
function divide(order: Order, holdings: readonly Holding[], unordered: ReadonlyMap<Hex | null, bigint>): OrderPart[] {
  const parts: OrderPart[] = []
  const left = { amount: order.amount, assets: order.assets }
  for (const holding of holdings.toSorted((a, b) => Number(Boolean(a.rate)) - Number(Boolean(b.rate)))) {
    const own = min(left.assets, unordered.get(holding.cover) ?? 0n)
    if (own <= ROUNDING_ASSETS || !mayPay(order, holding)) continue
    const assets = left.assets - own <= ROUNDING_ASSETS ? left.assets : own
    const amount = (left.amount * assets + left.assets / 2n) / left.assets
    parts.push(toPart(holding, { amount, assets }))
    left.amount -= amount
    left.assets -= assets
  }
  return left.assets > 0n ? [...parts, toPart(undefined, left)] : parts
}

export function readAccount(store: Store, recipientId: Hex) {
  const holdings = listHoldings(store, recipientId).map(one => ({ ...one, offer: findOffer(store, one.cover) }))
  const unordered = new Map<Hex | null, bigint>(
    holdings.map(({ cover, offer, sumAssets }) => [cover, offer ? dueAssets(offer, sumAssets).totalAssets : sumAssets]),
  )
  function take(state: PayoutState, parts: OrderPart[]): OrderPart[] {
    for (const { cover, assets } of state === 'returned' ? [] : parts)
      unordered.set(cover, max(0n, (unordered.get(cover) ?? 0n) - assets))
    return parts
  }
  const orders = listAccountOrders(store, recipientId)
    .map(known => {
      const state = readState(store, known)
      const named = holdings.find(({ rate }) => rate && namesOffer(known.order, rate))
      const rate = named?.rate ?? findOrderRate(store, known.order)
      return { known, state, parts: rate && take(state, [toPart(named, known.order)]) }
    })
    .map(one => ({ ...one, parts: one.parts ?? take(one.state, divide(one.known.order, holdings, unordered)) }))
  return { holdings, orders }
}

/** The parts add up to the order. Empty if the book does not have it. */
export function orderParts(store: Store, orderId: Hex): OrderPart[] {
  const found = orderOf(store, orderId)
  const orders = found ? readAccount(store, found.order.recipientId).orders : []
  return orders.find(({ known }) => known.orderId === orderId)?.parts ?? []
}

/** Why the bridge gave an order back without asking the provider. */
export const findRefusal = (store: Store, orderId: Hex): string | undefined =>
  store.get<{ problem: string }>('SELECT problem FROM order_refusals WHERE orderId = ?', orderId)?.problem

export function recordRefusal(store: Store, orderId: Hex, problem: string): void {
  store.run('INSERT OR IGNORE INTO order_refusals (orderId, problem) VALUES (?, ?)', orderId, problem)
}
