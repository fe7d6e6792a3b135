import { scaleDecimal, spellDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { type DecimalMark, plainNumber } from '@nexus/kit/tables/numbers'
import { splitAmount } from './currency-signs.ts'
import { latinDigits } from './letters.ts'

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

/** `٤٥٫٥٠٠` is 45.5 dinars. In a currency without thousandths, the sign may have been typed for a comma, which it looks like. */
export const isArabicDecimal = (text: string, currency: string): boolean =>
  text.includes('٫') && currencyDecimals(currency) >= 3

/** The one reader of amounts, for forms, lists and replies. It takes any digits, groups of thousands and the currency's signs. */
export function readUnits(text: string, currency: string, mark: DecimalMark): bigint | 'no-number' | 'too-exact' {
  // Normalising would make a footnote's ² a digit.
  const { number: bare, codes } = splitAmount(
    latinDigits(text.replace(/[^\p{No}]+/gu, part => part.normalize('NFKC'))).trim(),
    currency,
  )
  const number = codes.length === 0 || codes.includes(currency) ? plainNumber(bare, mark) : null
  if (number === null) return 'no-number'
  const decimals = currencyDecimals(currency)
  return /[1-9]/.test((number.split('.')[1] ?? '').slice(decimals)) ? 'too-exact' : scaleDecimal(number, decimals)
}

/** What an amount can mean where no column shows its decimal mark. Of two readings, that with a decimal point is first. */
export function listReadings(text: string, currency: string): bigint[] {
  const decimals = currencyDecimals(currency)
  // 1,250 can only be 1250 in a currency without thousandths, and so can 1.250 in one without decimals.
  const [, group] = /(?<![\d.,]|\d[\s'’])[1-9]\d{0,2}([.,])\d{3}(?![\d.,])/.exec(latinDigits(text)) ?? []
  let marks: DecimalMark[] = ['.', ',']
  if (isArabicDecimal(text, currency) || (group === ',' && decimals < 3)) marks = ['.']
  else if (group === '.' && decimals === 0) marks = [',']
  // 1500,000 is a mistyped million rather than 1500.
  else if (decimals < 3 && /\d,\d{3}(?![\d.,])/.test(text)) marks = ['.']
  return [...new Set(marks.map(mark => readUnits(text, currency, mark)))].filter(units => typeof units === 'bigint')
}

/** An amount that somebody typed, such as `181,200,000`, `12,50` or `50 000 F`. @throws NexusError `bad-amount`, also if it can be two */
export function readTypedMoney(text: string, currency: string): bigint {
  const refuse = (problem: string) => inputError('bad-amount', `"${text}" ${problem}`, { text })
  const decimals = currencyDecimals(currency)
  const [units, other] = listReadings(text, currency)
  if (units === undefined || units < 0n)
    throw refuse(`is no amount of ${currency}, such as 181200000${decimals > 0 ? ' or 12.50' : ''}`)
  const spell = (one: bigint) => spellDecimal(unscaleDecimal(one, decimals))
  if (other !== undefined) throw refuse(`can be ${spell(units)} or ${spell(other)} ${currency}: write one of these`)
  if (decimals > 0 && readUnits(text, currency, '.') === 'too-exact')
    throw refuse(`has more than ${decimals} decimals: round it, or write ${spell(units)}`)
  return units
}

/** A stored rule is read for each payment, and warns once. */
const warned = new Set<string>()

/** As `readTypedMoney`, for stored rules and settings. There, a point marks a currency's decimals: `10.000` shillings are 10, with a warning. */
export function parseMoney(text: string, currency: string): bigint {
  const decimals = currencyDecimals(currency)
  const units = decimals > 0 && readUnits(text, currency, '.')
  if (typeof units !== 'bigint' || units < 0n) return readTypedMoney(text, currency)
  if (decimals < 3 && !warned.has(text) && listReadings(text, currency).length > 1) {
    warned.add(text)
    console.warn(
      `"${text}" is read as ${moneyText(units, currency)}: if you mean thousands, write it without the point`,
    )
  }
  return units
}

/** For people: `180,000,000 KES`, `12.50 KES`. */
export function moneyText(units: bigint, currency: string): string {
  const [whole = '', fraction = ''] = unscaleDecimal(units, currencyDecimals(currency)).split('.')
  const decimals = /[1-9]/.test(fraction) ? `.${fraction}` : ''
  return `${BigInt(whole).toLocaleString('en')}${decimals} ${currency}`
}
