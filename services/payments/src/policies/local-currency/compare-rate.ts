/** The rule for the rate of orders. It needs no ledger, so the web page uses it too. Rates are only compared, so floating point will do. */
import { currencyDecimals } from '../../formats/currency.ts'

export const MAX_PERCENT = 10

/** The currency that a token's symbol shows, as in USDC and cKES. */
export const findPeg = (symbol: string, currency: string): string | undefined =>
  ['USD', 'EUR', currency].find(code => symbol.toUpperCase().includes(code)) ?? (symbol === 'DAI' ? 'USD' : undefined)

export const formatRate = (rate: number): string => `${Number(rate.toPrecision(6))}`

/** A rate at the limit is within it, however floating point rounds. */
export const isFar = (rate: number, reference: { rate: number; maxPercent: number }): boolean =>
  !(Math.abs(rate / reference.rate - 1) * 100 <= reference.maxPercent + 1e-3)

interface Exchanged {
  amount: bigint
  assets: bigint
}

/** @returns what one token buys over all orders, and the rate of the first one that is too far from the reference, in either direction */
export function compareRate(
  orders: readonly Exchanged[],
  { decimals }: { decimals: number },
  currency: string,
  reference: { rate: number; maxPercent: number } | null,
): { rate: number; far: number | undefined } {
  const scale = 10 ** (decimals - currencyDecimals(currency))
  const toRate = ({ amount, assets }: Exchanged) => (Number(amount) / Number(assets)) * scale
  const sum = (field: keyof Exchanged) => orders.reduce((total, order) => total + order[field], 0n)
  return {
    rate: toRate({ amount: sum('amount'), assets: sum('assets') }),
    far: orders.map(toRate).find(rate => reference && isFar(rate, reference)),
  }
}
