import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { moneyMarkOf, writtenNumber } from './written-number.ts'

/** Money without a chain: a currency as people write it, in units of its last decimal. */
export interface Money {
  currency: string
  decimals: number
  assets: bigint
}

const AMOUNT = /^(\p{L}{2,10}|\p{L}{0,3}\p{Sc})? ?(\d[\d.,'’ ]*?) ?(\p{L}{2,10}|\p{L}{0,3}\p{Sc})?$/u

/**
 * Reads `200 USD`, `$1,500.50` or `200,000 KES`. The smallest unit is that of the currency, or the last decimal that is written if that is
 * smaller: `200.000000 USDC` counts in millionths.
 * @param place what the amount is, for messages
 * @throws NexusError `bad-amount`
 */
export function parseMoney(text: string, place = 'limit'): Money {
  const refuse = (problem: string) => inputError('bad-amount', `${place}: ${problem}`, { text })
  const [, before, written = '', after] = AMOUNT.exec(text.replace(/\s+/g, ' ').trim()) ?? []
  const currency = before ?? after
  if (currency === undefined || (before !== undefined && after !== undefined))
    throw refuse(`"${text}" must be an amount with its currency, such as "200 USD"`)
  const number = writtenNumber(written, refuse, moneyMarkOf([written]))
  const [whole = '', fraction = ''] = number.split('.')
  const decimals = Math.max(fraction.length, decimalsOf(currency))
  if (decimals > 18) throw refuse(`"${text}" has more than 18 decimals`)
  const assets = BigInt(whole + fraction.padEnd(decimals, '0'))
  if (assets === 0n) throw refuse(`"${text}" is nothing: give an amount above 0`)
  return { currency, decimals, assets }
}

/**
 * Another amount in the currency and the units of the limit.
 * @throws NexusError `bad-amount`
 */
export function inLimit(text: string, limit: Money, place: string): Money {
  const refuse = (problem: string) => inputError('bad-amount', `${place}: ${problem}`, { text })
  const { currency, decimals, assets } = parseMoney(text, place)
  if (currency !== limit.currency) throw refuse(`the limit is in ${limit.currency}, so write the amount in it too`)
  if (decimals > limit.decimals) throw refuse(`an amount in ${limit.currency} has at most ${limit.decimals} decimals`)
  return { ...limit, assets: assets * 10n ** BigInt(limit.decimals - decimals) }
}

/** Of a currency by its ISO 4217 code; 2 for signs and other names. */
const decimalsOf = (currency: string): number =>
  /^[A-Z]{3}$/.test(currency)
    ? (new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2)
    : 2

/** `1,142.50`, with all decimals of the currency. */
export const exactText = (assets: bigint, { decimals }: Money): string =>
  unscaleDecimal(assets, decimals).replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',')

/** `1,142.50`; whole amounts without decimals. */
export const amountText = (assets: bigint, money: Money): string => exactText(assets, money).replace(/\.0+$/, '')

export const moneyText = (assets: bigint, money: Money): string => `${amountText(assets, money)} ${money.currency}`
