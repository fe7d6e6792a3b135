import { unscaleDecimal } from '@nexus/kit/decimal'

/** Money in the currency of a design. For base units of a token, use `parseUnits(amount, decimals)`. */
export interface PriceAmount {
  /** In the smallest unit of the currency, such as cents. These are not the base units of a token. */
  minorUnits: bigint
  /** Decimal text, such as "12.50". */
  amount: string
}

export const priceAmount = (minorUnits: bigint, decimals: number): PriceAmount => ({
  minorUnits,
  amount: unscaleDecimal(minorUnits, decimals),
})
