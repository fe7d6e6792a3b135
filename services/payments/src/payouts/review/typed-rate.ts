/** If nothing is there to compare a rate with, the approver types it too. Two people hardly make the same slip. */
import type { Asset } from '@nexus/actions/asset'
import { refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
import { currencyDecimals } from '../../formats/currency.ts'
import { roundingAllowance } from '../../formats/orders/order.ts'
import type { Exchanged } from '../../policies/local-currency/amounts.ts'
import { compareRate, findPeg, formatRate } from '../../policies/local-currency/compare-rate.ts'
import { requireRate } from '../../policies/local-currency/day-rate.ts'

/** The rate that the first officer gave for the orders which have no published one. */
export interface OrderedRate {
  symbol: string
  currency: string
  /** What one token buys over all these orders. */
  rate: number
  /** Amounts are rounded, so each rate from `min` to `max` gives these orders. */
  min: number
  max: number
  /** Whether the approver must type it, because nothing is there to compare it with. */
  mustBeTyped: boolean
}

/** A review shows six digits of a rate, so a rate with no more than these is the same. */
const PRECISION = 1e-5

/** Returns null if there are no such orders. */
export function toOrderedRate(
  orders: readonly Exchanged[],
  asset: Pick<Asset, 'symbol' | 'decimals'>,
  currency: string,
  mustBeTyped: boolean,
): OrderedRate | null {
  if (orders.length === 0) return null
  const scale = 10 ** (asset.decimals - currencyDecimals(currency))
  const slackAssets = Number(roundingAllowance(asset.decimals)) + 1
  let [min, max] = [0, Number.POSITIVE_INFINITY]
  for (const { amount, assets } of orders) {
    min = Math.max(min, (Number(amount) / (Number(assets) + slackAssets)) * scale * (1 - PRECISION))
    max = Math.min(max, (Number(amount) / Math.max(Number(assets) - slackAssets, 0)) * scale * (1 + PRECISION))
  }
  const { rate } = compareRate(orders, asset, currency, null)
  return { symbol: asset.symbol, currency, rate, min, max, mustBeTyped }
}

/**
 * Stops an approval until the approver has typed the rate of the orders. A rate that she types unasked must agree too.
 * @throws Refusal `rate-needed`, `other-rate`; NexusError `bad-rate`
 */
export function requireSameRate(ordered: OrderedRate | null, typed: string | undefined): void {
  if (typed !== undefined) requireRate(typed)
  if (!ordered) return
  const { symbol, currency, rate, min, max, mustBeTyped } = ordered
  if (typed === undefined) {
    if (!mustBeTyped) return
    // A stated rate is compared only with a token whose symbol shows its currency.
    const base = findPeg(symbol, currency)
    const remedies: Remedy[] = base
      ? [{ name: 'stateRate', value: { base, quote: currency }, isAlternative: true }]
      : []
    // The reason leaves the officer's rate out, so that the approver does not copy it.
    throw refusal(
      'rate-needed',
      `nothing is there to compare the rate of these orders with, so the approver must say how many ${currency} one ${symbol} buys`,
      { symbol, currency },
      [{ name: 'typeRate', value: true }, ...remedies],
    )
  }
  if (Number(typed) >= min && Number(typed) <= max) return
  throw refusal(
    'other-rate',
    `these orders pay 1 ${symbol} = ${formatRate(rate)} ${currency}, but you gave ${typed} ${currency}. If yours is right, have them ordered again at that rate`,
    { rate: formatRate(rate), typed },
  )
}
