/** For an order at a published rate, the day's rate values the insurer's gain or loss. */

import { readReference } from '@nexus/cover/runs/order'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { toDay } from '../../store/calendar.ts'
import { type OpenedOrder, orderOf } from '../../store/orders.ts'
import { openConverter } from '../../store/rates.ts'
import { toAmount } from './amounts.ts'
import { findPeg, isFar, MAX_PERCENT } from './compare-rate.ts'
import { findOrderRate, type OfferRate } from './offer-rates.ts'

/** @throws NexusError `bad-rate` */
export function requireRate(rate: string): string {
  if (/^\d{1,12}(\.\d{1,18})?$/.test(rate) && /[1-9]/.test(rate)) return rate
  throw inputError('bad-rate', `invalid rate "${rate}": write it like 129.50, with a decimal point and no commas`)
}

export function recordDayRate(store: Store, orders: Iterable<OpenedOrder>, dayRate: string | undefined): void {
  store.atomically(() => {
    for (const { orderId, order } of orders) {
      if (readReference(order) === 0) continue
      store.run('DELETE FROM order_values WHERE orderId = ?', orderId)
      if (dayRate) store.run('INSERT INTO order_values (orderId, dayRate) VALUES (?, ?)', orderId, dayRate)
    }
  })
}

/** The rate that the officer gave with an order. */
export const findDayRate = (store: Store, orderId: Hex): string | undefined =>
  store.get<{ dayRate: string }>('SELECT dayRate FROM order_values WHERE orderId = ?', orderId)?.dayRate

function findStated(store: Store, { symbol, currency }: OfferRate, day: string | undefined): string | undefined {
  const peg = findPeg(symbol, currency)
  if (peg === currency) return '1'
  const stated = peg && day && openConverter(store).rateOn(peg, currency, day)
  if (!stated) return undefined
  return stated.base === peg ? stated.rate : (1 / Number(stated.rate)).toFixed(10)
}

export interface OrderValue {
  /** Null for an order at the day's rate, which has neither gain nor loss. */
  dayRate: string | null
  /** What its tokens are worth. */
  valueAmount: bigint
  /** Their worth less what the order pays. A loss is negative. */
  gainAmount: bigint
}

/**
 * Values an order at the rate that was given with it, or else at the one stated for the day. Null if there is neither.
 * @param day of its payment; by default that of its last step on chain
 */
export function orderValue(store: Store, { orderId, order }: OpenedOrder, day?: string): OrderValue | null {
  const rate = findOrderRate(store, order)
  if (!rate) return { dayRate: null, valueAmount: order.amount, gainAmount: 0n }
  const known = day === undefined ? orderOf(store, orderId) : undefined
  const given = findDayRate(store, orderId)
  const stated = findStated(store, rate, known ? toDay(known.since * 1_000) : day)
  // An order cannot be changed, so a stated rate corrects a slip in it.
  const isSlip = given && stated && isFar(Number(given), { rate: Number(stated), maxPercent: MAX_PERCENT })
  const dayRate = isSlip ? stated : (given ?? stated)
  if (dayRate === undefined) return null
  const valueAmount = toAmount(order.assets, { ...rate, rate: dayRate })
  return { dayRate, valueAmount, gainAmount: valueAmount - order.amount }
}
