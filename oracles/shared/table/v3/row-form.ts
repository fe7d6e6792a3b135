/** The form that all rows of a table share. It is decided once, from the first row. */

/** What stands at a place in each row, after the bytes that all rows have there. */
export const DIGITS = 0
export const MONTH_NAME = 1
export const READ_CELL = 2
export const OTHER_CELL = 3
export const END = 4

/** A date is one number, such as 19840131. These are the weights of its parts. */
export const YEAR = 10_000
export const MONTH = 100
export const DAY = 1

export interface Step {
  /** The bytes that come first are those of the first row between these two offsets. */
  from: number
  to: number
  token: number
  weight: number
  minDigits: number
  maxDigits: number
}

export interface RowForm {
  steps: readonly Step[]
  /** The byte between cells. */
  separator: number
  kind: 'day' | 'month'
  /** The dates are such as 01/03/2023. The steps take the first number for the day. */
  hasOpenOrder: boolean
}

/** What a reader needs of a table's columns, by their places. */
export interface ColumnRoles {
  /** One column, or those of year, month and, for days, day. */
  dates: readonly number[]
  isRead(at: number): boolean
  /** All rows must have the first one's cell. */
  isConstant(at: number): boolean
}

type Token = Omit<Step, 'from' | 'to'>
type Found = Token & { start: number; end: number }

const digits = (weight: number, minDigits: number, maxDigits: number): Token => ({
  token: DIGITS,
  weight,
  minDigits,
  maxDigits,
})
const other = (token: number): Token => ({ token, weight: 0, minDigits: 0, maxDigits: 0 })
const [YYYY, M, D] = [digits(YEAR, 4, 4), digits(MONTH, 1, 2), digits(DAY, 1, 2)]
const YEAR_LAST = /^[" ]*(\d\d?)[-/.](\d\d?)[-/.](\d{4})(?!\d)/d

/** The forms of a date in one cell, with a token for each group. Whatever follows, such as a time of day, is the same in all rows. */
const DATES: readonly (readonly [RegExp, readonly Token[]])[] = [
  [/^[" ]*(\d{4})[-/.](\d\d?)(?:[-/.](\d\d?))?(?!\d)/d, [YYYY, M, D]],
  [/^[" ]*(\d{4})(\d\d)(\d\d)?(?!\d)/d, [YYYY, digits(MONTH, 2, 2), digits(DAY, 2, 2)]],
  [YEAR_LAST, [D, M, YYYY]],
  [/^[" ]*(\d\d?)[ /-]([a-z]{3})[ /-](\d{4})(?!\d)/di, [D, other(MONTH_NAME), YYYY]],
]
const DATE_PART = /^[" ]*(\d{1,4})(?:\.0+)?[" ]*$/d

/**
 * Null if the row has a form that is not known here.
 * @param row with its line end, and with one character for each byte
 */
export function findRowForm(row: string, delimiter: string, roles: ColumnRoles): RowForm | null {
  const cells = splitCells(row.replace(/\r?\n$/, ''), delimiter)
  if (cells === null || roles.dates.some(at => at >= cells.length)) return null
  const found: Found[] = []
  let hasOpenOrder = false
  for (const [at, { start, text }] of cells.entries()) {
    const part = roles.dates.indexOf(at)
    if (part >= 0) {
      const forms = roles.dates.length === 1 ? DATES : [[DATE_PART, [YYYY, M, D].slice(part, part + 1)] as const]
      const [pattern, tokens = []] = forms.find(([one]) => one.test(text)) ?? []
      if (pattern === undefined) return null
      hasOpenOrder = pattern === YEAR_LAST
      const groups = pattern.exec(text)?.indices ?? []
      for (const [n, token] of tokens.entries()) {
        const group = groups[n + 1]
        if (group) found.push({ ...token, start: start + group[0], end: start + group[1] })
      }
    } else if (!roles.isConstant(at))
      found.push({ ...other(roles.isRead(at) ? READ_CELL : OTHER_CELL), start, end: start + text.length })
  }
  found.push({ ...other(END), start: row.length, end: row.length })
  return {
    steps: found.map(({ token, weight, minDigits, maxDigits, start }, n) => ({
      from: found[n - 1]?.end ?? 0,
      to: start,
      token,
      weight,
      minDigits,
      maxDigits,
    })),
    separator: delimiter.charCodeAt(0),
    kind: found.some(({ weight }) => weight === DAY) ? 'day' : 'month',
    hasOpenOrder,
  }
}

/** The cells with their quotes. Null if a quote stands anywhere but around a cell. */
function splitCells(row: string, delimiter: string): { start: number; text: string }[] | null {
  const cell = new RegExp(`"[^"]*"|[^"${delimiter}]*`, 'y')
  const cells: { start: number; text: string }[] = []
  for (let start = 0; ; start++) {
    cell.lastIndex = start
    const text = cell.exec(row)?.[0] ?? ''
    cells.push({ start, text })
    start += text.length
    if (start === row.length) return cells
    if (row[start] !== delimiter) return null
  }
}
