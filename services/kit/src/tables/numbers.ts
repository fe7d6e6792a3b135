import { Refusal } from '../refusal.ts'

/** The mark before the decimals in a column of numbers. */
export type DecimalMark = '.' | ','

const PLAIN = /^-?\d+(?:\.\d+)?$/
/** As spreadsheets write small and large numbers: 1.2E+01. */
const WITH_EXPONENT = /^-?\d+(?:\.\d+)?e[+-]?(?:0?\d|1[0-5])$/i
/** Groups of thousands with one mark: 1,234 or 12,345,678. Alone, it can be a number with three decimals as well. */
const GROUPED = { ',': /^-?[1-9]\d{0,2}(?:,\d{3})+$/, '.': /^-?[1-9]\d{0,2}(?:\.\d{3})+$/ } as const

/** Finds the decimal mark of a column from all of its texts. @throws Refusal where only 1,234 is there, which says nothing. */
export function decimalMarkOf(cells: readonly { value: string; line: number }[]): DecimalMark {
  let unclear: { value: string; line: number } | null = null
  let points = false
  for (const { value, line } of cells) {
    const [comma, point] = [value.lastIndexOf(','), value.lastIndexOf('.')]
    if (comma < 0) {
      points ||= point >= 0 && PLAIN.test(value)
      continue
    }
    if (point >= 0) return comma > point ? ',' : '.'
    if (!GROUPED[','].test(value)) return ','
    unclear ??= { value, line }
  }
  if (unclear === null || points) return '.'
  const { value, line } = unclear
  throw new Refusal(
    'ambiguous-number',
    `line ${line}: "${value}" can be ${value.replaceAll(',', '')} or ${value.replace(',', '.')}; write it without the comma`,
    { line },
  )
}

/** A number as exact decimal text such as `-12.4`; null for anything else. A plain number keeps its digits as printed. */
export function plainNumber(text: string, mark: DecimalMark): string | null {
  if (mark === '.' && PLAIN.test(text)) return text
  const trimmed = text.replace(/^\+/, '').replace(/^\u2212/, '-')
  const other = mark === '.' ? ',' : '.'
  const [whole = '', ...rest] = trimmed.split(mark)
  if (rest.length > 1) return null
  const joined = whole.replace(/(\d)[ \u00a0\u202f'’](?=\d{3}(?!\d))/g, '$1')
  const grouped = GROUPED[other].test(joined) ? joined.replaceAll(other, '') : joined
  const [fraction = ''] = rest
  const plain = `${/^-?$/.test(grouped) && fraction !== '' ? `${grouped}0` : grouped}${fraction === '' ? '' : `.${fraction}`}`
  if (PLAIN.test(plain)) return plain
  return WITH_EXPONENT.test(plain) && plain.length <= 30 ? withoutExponent(plain) : null
}

/** `1.5e-3` as `0.0015`. */
function withoutExponent(text: string): string {
  const [number = '', exponent = ''] = text.toLowerCase().split('e')
  const [whole = '', fraction = ''] = number.replace('-', '').split('.')
  const point = whole.length + Number(exponent)
  const digits = point <= 0 ? '0'.repeat(1 - point) + whole + fraction : (whole + fraction).padEnd(point, '0')
  const at = Math.max(point, 1)
  const [before, behind] = [digits.slice(0, at).replace(/^0+(?=\d)/, ''), digits.slice(at)]
  return `${number.startsWith('-') ? '-' : ''}${before}${behind === '' ? '' : `.${behind}`}`
}
