/** Brings numbers with more digits than a value can have, such as amounts in wei, into the range of the earlier readers. */
import { format, MOST_DECIMALS } from '../../../shared/decimal.ts'
import { codeTest } from '../../../shared/guards/codes.ts'
import { type DecimalMark, plainNumber } from '../../../shared/intake/numbers.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'

/** `digits` × 10^`exponent`. */
interface Scaled {
  digits: bigint
  exponent: number
}

const MAX_WHOLE_DIGITS = 15
/** Up to here an evidence pack holds a reading with all its digits. */
const MAX_DIGITS = 18
/** The earlier readers keep so many decimals of any number. */
const KEPT_DECIMALS = 9
/** The earlier readers apply such a factor themselves. */
const USUAL_FACTOR = /^-?\d{1,9}(?:\.\d{1,9})?$|^-?1000000000$/
/** A text without this has no number that the earlier readers would shorten or refuse for its length. */
export const HAS_LONG_NUMBER = /\d[\d.,]{15}|\de[-+]?\d/i

const tenTo = (n: number): bigint => BigInt(`1${'0'.repeat(n)}`)

function readScaled(text: string): Scaled | null {
  const [, whole, decimals = '', exponent = '0'] = /^(-?\d{1,80})(?:\.(\d{1,80}))?(?:e([-+]?\d\d?))?$/i.exec(text) ?? []
  return whole === undefined ? null : { digits: BigInt(whole + decimals), exponent: Number(exponent) - decimals.length }
}

const readCell = (text: string, mark: DecimalMark): Scaled | null =>
  readScaled(/e/i.test(text) ? text.replace(mark, '.') : (plainNumber(text, mark) ?? ''))

const magnitude = ({ digits }: Scaled): bigint => (digits < 0n ? -digits : digits)
const countWhole = (number: Scaled): number =>
  number.digits === 0n ? 0 : `${magnitude(number)}`.length + number.exponent

/** Cut off after as many decimals as fit, so that only the model rounds. Null if its whole digits do not fit. */
function write(number: Scaled): string | null {
  if (countWhole(number) > MAX_WHOLE_DIGITS) return null
  const room = Math.max(KEPT_DECIMALS, MAX_DIGITS - Math.max(1, countWhole(number)))
  const decimals = Math.min(room, Math.max(0, -number.exponent))
  const shift = number.exponent + decimals
  const units = shift >= 0 ? magnitude(number) * tenTo(shift) : magnitude(number) / tenTo(-shift)
  return format(number.digits < 0n ? -units : units, decimals).replace(/\.0+$|(\.\d*[1-9])0+$/, '$1')
}

const isLost = (number: Scaled): boolean => number.digits !== 0n && write(number) === '0'

/** As `write`, but only 0 gives 0: one wei becomes the smallest value that there is. */
const writeProduct = (number: Scaled): string | null =>
  isLost(number) ? format(number.digits < 0n ? -1n : 1n, MOST_DECIMALS) : write(number)

export const isUsualFactor = (factor: string): boolean => USUAL_FACTOR.test(factor)

/** @throws Refusal */
export function readFactor(text: string): Scaled {
  const factor = readScaled(text)
  if (factor !== null && factor.digits !== 0n) return factor
  throw new Refusal('bad-param', `factor must be a number such as 0.1 or 1e-18, not "${excerpt(text)}"`, {
    param: 'factor',
  })
}

const multiply = (a: Scaled, b: Scaled): Scaled => ({ digits: a.digits * b.digits, exponent: a.exponent + b.exponent })

/** Whether a number has too many whole digits, which the factor takes away. */
export function needsFactorFirst(text: string, mark: DecimalMark, factor: string): boolean {
  const number = readCell(text, mark)
  return number !== null && write(number) === null && write(multiply(number, readFactor(factor))) !== null
}

/** @returns a function that gives a cell's product with a decimal point, or an empty text for one of the codes */
export function createScaler(factor: string, mark: DecimalMark, codes: readonly string[]): (text: string) => string {
  const [isCode, by] = [codeTest(codes), readFactor(factor)]
  return text => {
    if (isCode(text) || isCode(text.replace(mark, '.'))) return ''
    const number = readCell(text, mark)
    // With a question mark, no later step can take the unscaled text for a value.
    return (number && writeProduct(multiply(number, by))) ?? (/\d/.test(text) ? `${text}?` : text)
  }
}

/** The earlier readers round a long number to nine decimals, even before a factor. @returns null for one that they keep whole */
export function keepDigits(text: string, mark: DecimalMark): string | null {
  const number = readCell(text, mark)
  if (number === null || countWhole(number) >= MAX_DIGITS - KEPT_DECIMALS) return null
  const isLong = Math.max(1, countWhole(number)) - number.exponent > MAX_DIGITS
  if (!isLong && !/e-0?(?:1[6-9]|[2-9]\d)$/i.test(text)) return null
  if (isLost(number)) return `${text}?`
  // Three decimals could pass for a group of thousands.
  return (
    write(number)
      ?.replace(/\.\d{3}$/, '$&0')
      .replace('.', mark) ?? null
  )
}

/** A power of ten that makes a number of more than 15 whole digits fit. Null for any other text. */
export function suggestFactor(text: string): string | null {
  const number = /^-?\d+(?:\.\d+)?$/.test(text) ? readScaled(text) : null
  if (number === null || write(number) !== null) return null
  return `1e-${9 * Math.floor((countWhole(number) - 2) / 9)}`
}
