import { unscaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals } from '../formats/currency.ts'
import { UNKNOWN } from './report/lines.ts'

export const sumAmounts = (rows: readonly { amount: bigint }[]): bigint =>
  rows.reduce((total, row) => total + row.amount, 0n)

export const abs = (amount: bigint): bigint => (amount < 0n ? -amount : amount)

/** For tables that programs read: `-1250.00`. */
export function decimalWriter(currency: string): (amount: bigint | null) => string {
  const decimals = currencyDecimals(currency)
  return amount => (amount === null ? UNKNOWN : unscaleDecimal(amount, decimals))
}

export const withThousands = (decimal: string): string =>
  decimal.replace(/\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','))

/** For columns that people read: `-1,250.00`. */
export function figureWriter(currency: string): (amount: bigint | null) => string {
  const write = decimalWriter(currency)
  return amount => withThousands(write(amount))
}

export const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? `${one}` : one))

/** Reads `toJson`. The name of each bigint ends with its unit. */
export const fromJson = <T>(text: string): T =>
  JSON.parse(text, (key, one) =>
    typeof one === 'string' && /(^amount|Amount|Assets|Wad)$/.test(key) ? BigInt(one) : one,
  )
