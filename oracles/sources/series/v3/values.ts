import { format, isDecimal, scale } from '../../../shared/decimal.ts'
import { codeTest, refuseCodes } from '../../../shared/guards/codes.ts'
import { unitNamed } from '../../../shared/guards/units.ts'
import { decimalMarkOf, plainNumber } from '../../../shared/intake/numbers.ts'
import { excerpt } from '../../../shared/refusal.ts'
import { refuse } from '../values.ts'
import type { Cell } from './cells.ts'
import type { Document } from './document.ts'
import type { Settings } from './settings.ts'
import { type Conversion, conversions } from './units.ts'

const MISSING = /^(?:|na|n\/a|#n\/a|nan|null|none|missing|-+)$/i
/** Noise of floating point, such as 3e-17. */
const NEARLY_ZERO = /^-?\d(?:\.\d+)?e-0?(?:1[6-9]|[2-9]\d)$/i
/** Up to here an evidence pack holds a reading with all its digits. */
const MAX_DIGITS = 18

/** What was never measured, by the unit of the index. It finds kelvins that are called °C, and an NDVI that is scaled by 10,000. */
const RANGES: ReadonlyMap<string, readonly [min: number, max: number]> = new Map([
  ['°C', [-100, 100]],
  ['°F', [-148, 212]],
  ['m/s', [-120, 120]],
  ['kWh/m²', [-1, 4_000]],
  ['ndvi', [-1, 1]],
])

export interface Values {
  /** Of each cell, in the unit of the index; null is missing. */
  values: readonly (string | null)[]
  /** Those that were needed; of one, unless the file changes its unit. */
  used: readonly Conversion[]
}

/** @throws Refusal for what is no number, cannot have been measured, or has another unit */
export function readValues(cells: readonly Cell[], document: Document, settings: Settings): Values {
  const numbers = readNumbers(cells, [...settings.missing, ...document.missing])
  refuseCodes(numbers, number => {
    const side = number.startsWith('-') ? 'min' : 'max'
    return settings[side] === null ? `; if it is a measurement, say with ${side}= how far values can go` : null
  })
  const conversionOf = conversions(document, settings)
  const to = unitNamed(settings.unit)
  const [lowest, highest] = RANGES.get(to?.name ?? settings.unit) ?? [-Infinity, Infinity]
  const [min, max] = [settings.min ?? lowest, settings.max ?? highest]
  const used = new Set<Conversion>()
  const values = cells.map((cell, n) => {
    const number = numbers[n]?.number ?? null
    if (number === null) return null
    const conversion = conversionOf(cell.row, cell.field)
    used.add(conversion)
    const value = conversion.apply(number)
    if (Number(value) >= min && Number(value) <= max && isDecimal(value)) return value
    const limit = Number(value) < min ? `min=${min}` : `max=${Math.min(max, 1e15)}`
    throw refuse(
      cell.row,
      'implausible',
      `${`${value} ${settings.unit}`.trim()} is beyond ${limit}. If it stands for a missing value, add missing=${excerpt(number)}; if the file has another unit, say it with sourceUnit= or factor=`,
    )
  })
  refuseOtherCurrency(cells, settings)
  return { values, used: [...used] }
}

function readNumbers(cells: readonly Cell[], codes: readonly string[]) {
  const isCode = codeTest(codes)
  const isMissing = (text: string) => MISSING.test(text) || isCode(text)
  const mark = decimalMarkOf(cells.filter(({ value }) => !isMissing(value)))
  return cells.map(({ row, line, value }) => {
    if (isMissing(value)) return { line, number: null }
    const isHuge = /e\+?0?(?:1[6-9]|[2-9]\d)$/i.test(value)
    const number = isHuge ? null : NEARLY_ZERO.test(value) ? '0' : shortened(plainNumber(value, mark))
    if (number === null)
      throw refuse(
        row,
        'bad-value',
        `"${excerpt(value)}" is not a number; if it stands for a missing value, name it with missing=`,
      )
    return { line, number: isCode(number) ? null : number }
  })
}

/** Programs print floats with more digits than a value can have. These are rounded to nine decimals. */
function shortened(number: string | null): string | null {
  if (number === null || (isDecimal(number) && number.replace(/\D/g, '').length <= MAX_DIGITS)) return number
  const cut = number.replace(/(\.\d{10})\d+$/, '$1')
  return isDecimal(cut) ? format(scale(cut, 9), 9) : null
}

/** A field such as `usdprice` has its own currency. */
function refuseOtherCurrency(cells: readonly Cell[], { value }: Settings): void {
  const currency = cells[0]?.row.cell('currency')
  if (!currency || !/^(?:price|value|amount)$/i.test(value)) return
  const other = cells.find(({ row }) => (row.cell('currency') || currency) !== currency)?.row
  if (other !== undefined)
    throw refuse(
      other,
      'unit-differs',
      `the currency changes from ${excerpt(currency)} to ${excerpt(other.cell('currency') ?? '')}: choose one, such as with where="currency=${excerpt(currency)}"`,
    )
}
