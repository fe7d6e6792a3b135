/** INV-RATE-3: which amounts a bridge pays for an order's tokens. The bridge asks this before it takes an order, and every approval asks it first. */
import { scaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { currencyCode, type Order, roundingAllowance } from '../../formats/orders/order.ts'
import type { OpenedOrder } from '../../store/orders.ts'
import { listAccountOrders } from './account-orders.ts'
import { roundingAmount, shortAmount, sumOf, toAmount } from './amounts.ts'
import { findMinAmount } from './minimum.ts'
import { namesOffer, type OfferRate } from './offer-rates.ts'

/** A token that the provider takes, and what it pays for it. */
export interface Accepted {
  asset: string
  decimals: number
  /** The most of the rail's currency that it pays for one token, such as "0.92". */
  rate: string
}

/** Whether the escrow is worth what is to be paid. Compares whole numbers, so nothing is rounded. */
export function isWorth(
  order: Order,
  currency: string,
  accepts: readonly Accepted[],
  allowance = (_decimals: number) => 0n,
): boolean {
  const accepted = accepts.find(({ asset }) => asset.toLowerCase() === order.asset.toLowerCase())
  if (!accepted) return false
  const rate = scaleDecimal(accepted.rate, 18)
  const worth = (order.assets + allowance(accepted.decimals)) * rate * 10n ** BigInt(currencyDecimals(currency))
  return order.amount * 10n ** BigInt(accepted.decimals) * 10n ** 18n <= worth
}

/** What an order pays beyond its tokens: the rest of an earlier payment of today's value. */
export function restIn(order: Order, rate: OfferRate): bigint {
  const rest = order.amount - toAmount(order.assets, rate)
  return rest > roundingAmount(rate) ? rest : 0n
}

/**
 * @param rate the published rate that the order names, if any. Other orders are limited by `accepts`
 * @param minAmount the provider's. A payout may be rounded up to it, so a policy gets at most that much more in all
 */
export function isPayable(
  store: Store,
  { orderId, order }: OpenedOrder,
  rate: OfferRate | undefined,
  accepts: readonly Accepted[],
  minAmount = 0n,
): boolean {
  if (!rate) return isWorth(order, currencyCode(order.currency), accepts, roundingAllowance)
  const rest = restIn(order, rate)
  if (rest === 0n) return true
  const all = listAccountOrders(store, order.recipientId)
  const place = all.findIndex(one => one.orderId === orderId)
  const earlier = (place < 0 ? all : all.slice(0, place))
    .filter(one => one.state !== 'returned' && namesOffer(one.order, rate))
    .map(one => one.order)
  if (rest <= shortAmount(earlier, rate) + roundingAmount(rate)) return true
  const worth = toAmount(sumOf(earlier, 'assets') + order.assets, rate)
  return order.amount <= minAmount && sumOf(earlier, 'amount') < worth + roundingAmount(rate)
}

/** Tells the officers' side what their own bridge accepts. */
export function recordAccepts(store: Store, provider: string, accepts: readonly Accepted[]): void {
  store.run(
    'INSERT INTO accepted_rates (provider, accepts) VALUES (?, ?) ON CONFLICT (provider) DO UPDATE SET accepts = excluded.accepts',
    provider.toLowerCase(),
    JSON.stringify(accepts),
  )
}

/** Undefined for an outside provider. */
export function findAccepts(store: Store, provider: string): Accepted[] | undefined {
  const row = store.get<{ accepts: string }>(
    'SELECT accepts FROM accepted_rates WHERE provider = ?',
    provider.toLowerCase(),
  )
  return row && JSON.parse(row.accepts)
}

/** What a last payout is rounded up to. It is 0 unless the programme's own bridge pays, which bears the difference. */
export const findRoundUpAmount = (store: Store | undefined, provider: string): bigint =>
  store && findAccepts(store, provider) ? findMinAmount(store, provider) : 0n

/** A former account of the bridge accepts nothing. */
export function recordRevoked(store: Store, accounts: readonly string[]): void {
  for (const account of accounts) recordAccepts(store, account, [])
}

/** In lower case. */
export const listRevoked = (store: Store): string[] =>
  store.all<{ provider: string }>("SELECT provider FROM accepted_rates WHERE accepts = '[]'").map(row => row.provider)
