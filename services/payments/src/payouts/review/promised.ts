/** What an approver must know of orders at published rates. */
import { amountText } from '@nexus/actions/asset'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { isNear, shortAmount, toAmount } from '../../policies/local-currency/amounts.ts'
import { compareRate, formatRate, isFar, MAX_PERCENT } from '../../policies/local-currency/compare-rate.ts'
import { findDayRate } from '../../policies/local-currency/day-rate.ts'
import { findMinAmount } from '../../policies/local-currency/minimum.ts'
import type { OfferRate } from '../../policies/local-currency/offer-rates.ts'
import { readPolicyOrders } from '../../policies/local-currency/policy-money.ts'
import { restIn } from '../../policies/local-currency/rate-rule.ts'
import type { BatchTerms, DraftOrder } from '../../store/batches.ts'
import type { Reference } from './reference-rate.ts'

export interface PromisedOrder extends DraftOrder {
  rate: OfferRate
}

/** The rest as her statement will give it. Rounding can make that differ from `short`, which follows from the order's tokens. */
function findRest(store: Store, { orderId, order, rate }: PromisedOrder, short: bigint): bigint {
  const { orders, dues } = readPolicyOrders(store, { recipientId: order.recipientId, cover: rate.cover })
  const rest = dues.unorderedAmount - (orders.some(one => one.orderId === orderId) ? 0n : order.amount)
  return isNear(rest, short, rate) ? rest : short
}

/** @param stated a recent rate of the market, if the book has one @returns `far`: why a payment of today's value cannot be approved */
export function reviewPromised(
  store: Store,
  orders: Iterable<PromisedOrder>,
  { asset, currency }: Pick<BatchTerms, 'asset'> & { currency: string },
  stated: Reference | null,
): { texts: string[]; warnings: string[]; far: string | undefined } {
  const show = (rate: number | string) => `1 ${asset.symbol} = ${formatRate(Number(rate))} ${currency}`
  const money = (amount: bigint) => moneyText(amount, currency)
  const warnings = new Set<string>()
  const sums = { short: 0n, rest: 0n, small: 0n, gain: 0n }
  const dayRates = new Set<string | undefined>()
  const assetsByRate = new Map<string, bigint>()
  const minAmount = findMinAmount(store)
  let far: string | undefined
  for (const one of orders) {
    const { orderId, order, rate } = one
    assetsByRate.set(show(rate.rate), (assetsByRate.get(show(rate.rate)) ?? 0n) + order.assets)
    const reference = stated ?? {
      rate: Number(rate.rate),
      text: `the offer's rate, ${show(rate.rate)}`,
      maxPercent: MAX_PERCENT,
    }
    const describe = (value: number) =>
      `${show(value)} is more than ${MAX_PERCENT} % ${value < reference.rate ? 'below' : 'above'} ${reference.text}`
    const dayRate = findDayRate(store, orderId)
    dayRates.add(dayRate)
    if (dayRate) sums.gain += toAmount(order.assets, { ...rate, rate: dayRate }) - order.amount
    if (dayRate && isFar(Number(dayRate), reference))
      warnings.add(`The day's rate ${describe(Number(dayRate))}: check it`)
    if (rate.seller !== order.provider.toLowerCase())
      warnings.add(
        `${rate.seller} signed the rate ${show(rate.rate)}, and is not the provider: check that both have agreed to it`,
      )
    const short = shortAmount([order], rate)
    sums[order.amount === minAmount ? 'small' : 'rest'] += restIn(order, rate)
    if (short === 0n) continue
    sums.short += findRest(store, one, short)
    // Whole units can take up to one from her amount.
    const { rate: paid } = compareRate([order], asset, currency, null)
    const unrounded = paid + 10 ** asset.decimals / Number(order.assets)
    if (unrounded < reference.rate && isFar(unrounded, reference))
      far ??= `Today's value at ${describe(Number(paid.toPrecision(4)))}`
  }
  if (sums.short > 0n) warnings.add(`This pays only today's value: ${money(sums.short)} of your promise stay owed`)
  if (sums.rest > 0n) warnings.add(`${money(sums.rest)} are the rest of earlier payouts, which you pay without tokens`)
  if (sums.small > 0n)
    warnings.add(
      `Last payouts are rounded up to the provider's minimum of ${money(minAmount)}: you pay ${money(sums.small)} of them without tokens`,
    )
  const texts = [...assetsByRate].map(([rate, assets]) => `${rate} as published, for ${amountText(assets, asset)}`)
  if (dayRates.has(undefined)) texts.push("no day's rate was given to value your gain or loss")
  else if (dayRates.size > 0)
    texts.push(
      `at the day's rate of ${[...dayRates].join(' or ')} you ${sums.gain < 0n ? `lose ${money(-sums.gain)}` : `gain ${money(sums.gain)}`}`,
    )
  return { texts, warnings: [...warnings], far }
}
