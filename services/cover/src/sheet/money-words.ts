import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Money } from '../backtest/money.ts'
import type { Language } from './language.ts'

/** Writes an amount with the digit groups of a language. */
export function moneyWords(language: Language, assets: bigint, { decimals, currency }: Money): string {
  const format = new Intl.NumberFormat(`${language}-u-nu-latn`, {
    minimumFractionDigits: decimals,
    trailingZeroDisplay: 'stripIfInteger',
  })
  // Decimal text keeps every digit.
  return `${format.format(unscaleDecimal(assets, decimals) as `${number}`)} ${currency}`
}
