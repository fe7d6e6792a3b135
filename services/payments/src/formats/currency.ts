import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { plainNumber } from '@nexus/kit/tables/numbers'

/** Currencies of ISO 4217 whose smallest unit is not a hundredth. */
const DECIMALS: readonly (readonly [number, string])[] = [
  [0, 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF'],
  [3, 'BHD IQD JOD KWD LYD OMR TND'],
  [4, 'CLF UYW'],
]

/** `supportedValuesOf` makes its list anew for each call, and each payment needs several. */
const known = new Map<string, number>()

/** @throws NexusError `unknown-currency` */
export function currencyDecimals(currency: string): number {
  const cached = known.get(currency)
  if (cached !== undefined) return cached
  if (!Intl.supportedValuesOf('currency').includes(currency))
    throw inputError('unknown-currency', `unknown currency "${currency}": use its code of three letters, such as KES`, {
      currency,
    })
  const decimals = DECIMALS.find(([, codes]) => codes.split(' ').includes(currency))?.[0] ?? 2
  known.set(currency, decimals)
  return decimals
}

/** An amount that somebody typed, such as `181,200,000` or `12.50`. @throws NexusError `bad-amount` */
export function parseMoney(text: string, currency: string): bigint {
  const number = plainNumber(text.trim(), '.')
  if (number === null || number.startsWith('-'))
    throw inputError('bad-amount', `"${text}" is no amount such as 181200000 or 12.50`, { text })
  return scaleDecimal(number, currencyDecimals(currency))
}

/** For people: `180,000,000 KES`, `12.50 KES`. */
export function moneyText(units: bigint, currency: string): string {
  const [whole = '', fraction = ''] = unscaleDecimal(units, currencyDecimals(currency)).split('.')
  const decimals = /[1-9]/.test(fraction) ? `.${fraction}` : ''
  return `${BigInt(whole).toLocaleString('en')}${decimals} ${currency}`
}
