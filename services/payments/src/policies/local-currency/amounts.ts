/** Between tokens and local money. Amounts are in the currency's smallest unit, assets in the token's. */

import { min, WAD } from '@nexus/kit/bigint'
import { scaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '../../formats/currency.ts'
import type { OfferResult } from '../offers/records.ts'

export interface TokenRate {
  /** Units of the currency for one token, such as "129.50". */
  rate: string
  currency: string
  /** Of the token. */
  decimals: number
}

export interface Exchanged {
  amount: bigint
  assets: bigint
}

export const sumOf = <Field extends string>(all: readonly Record<Field, bigint>[], field: Field): bigint =>
  all.reduce((sum, one) => sum + one[field], 0n)

const scales = ({ rate, currency, decimals }: TokenRate) => ({
  money: scaleDecimal(rate, 18) * 10n ** BigInt(currencyDecimals(currency)),
  tokens: 10n ** BigInt(decimals + 18),
})

/** Rounded to the nearest, half up: a fifth of 10,000 shillings arrives as 1,999.9999. */
export function toAmount(assets: bigint, rate: TokenRate): bigint {
  const { money, tokens } = scales(rate)
  return (assets * money + tokens / 2n) / tokens
}

/** Undoes `toAssetsUp`, where a base unit of the token is worth less than the currency's smallest unit. */
export function toAmountDown(assets: bigint, rate: TokenRate): bigint {
  const { money, tokens } = scales(rate)
  return (assets * money) / tokens
}

export function toAssetsUp(amount: bigint, rate: TokenRate): bigint {
  const { money, tokens } = scales(rate)
  return (amount * tokens + money - 1n) / money
}

/** Each purchase, collection and order rounds by up to one base unit. */
export const ROUNDING_ASSETS = 32n

/** How far rounding can take the worth of a policy's tokens from its promise: two cents, for shillings and USDC. The insurer bears it. */
export const roundingAmount = (rate: TokenRate): bigint => 2n + toAmount(ROUNDING_ASSETS, rate)

export const isNear = (a: bigint, b: bigint, rate: TokenRate): boolean =>
  (a > b ? a - b : b - a) <= roundingAmount(rate)

/** How much less these orders pay than their tokens are worth at the rate. */
export function shortAmount(orders: readonly Exchanged[], rate: TokenRate): bigint {
  const short = toAmount(sumOf(orders, 'assets'), rate) - sumOf(orders, 'amount')
  return short > roundingAmount(rate) ? short : 0n
}

/** The rest that can be ordered. It counts once a short payment is confirmed, and no longer once an open order makes up for it. */
export const orderableRest = (paid: readonly Exchanged[], open: readonly Exchanged[], rate: TokenRate): bigint =>
  min(shortAmount(paid, rate), shortAmount([...paid, ...open], rate))

/** A formula can round down, so that a third is 0.333…3. */
const ROUNDING_WAD = 100n

/** Rounded down. */
export const payoutAmount = (sumAmount: bigint, payoutWad: bigint): bigint =>
  payoutWad === 0n ? 0n : (sumAmount * (payoutWad + ROUNDING_WAD)) / WAD

/** What an offer's result owes so far for a sum insured in local money. Her share of refunds and compensation is rounded half up. */
export function dueAmounts(result: OfferResult, sumAmount: bigint) {
  const { soldAssets, refundAssets, compensationAssets } = result
  const share = (assets: bigint) => (soldAssets === 0n ? 0n : (sumAmount * assets + soldAssets / 2n) / soldAssets)
  const payout = payoutAmount(sumAmount, result.payoutWad)
  const refundAmount = share(refundAssets)
  const extra = share(refundAssets + compensationAssets)
  return { payoutAmount: payout, refundAmount, compensationAmount: extra - refundAmount, totalAmount: payout + extra }
}
