import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { currencyCode, type Order } from '@nexus/payments/formats/orders/order'
import * as formats from '../words/formats.ts'

export interface Summed {
  order: Pick<Order, 'amount' | 'currency'>
}

/** The sums of orders, by currency. */
export const sumsOf = (orders: readonly Summed[]): { decimal: string; currency: string }[] =>
  [...Map.groupBy(orders, ({ order }) => currencyCode(order.currency))].map(([currency, same]) => {
    const sum = same.reduce((total, { order }) => total + order.amount, 0n)
    return { currency, decimal: unscaleDecimal(sum, currencyDecimals(currency)) }
  })

export const sumsText = (locale: string, orders: Parameters<typeof sumsOf>[0]): string =>
  sumsOf(orders)
    .map(({ decimal, currency }) => formats.money(locale, decimal, currency))
    .join(' + ')
