/** Scans a table whose rows differ in nothing but date and amounts. What its rows mean, only the adapter says: see plain-days.ts. */
import { daysFromCivil } from '../../../../../oracles/shared/calendar.ts'
import { COLUMN_DECIMALS } from './rain-columns.ts'

const COMMA = 0x2c
const DASH = 0x2d
const POINT = 0x2e
const ZERO = 0x30
/** The first row stands within so many bytes. */
const HEAD = 4_096
const DATE = /(?<![\w.-])\d{4}-\d\d(-\d\d)?(?![\d-])/
const CELLS = /(,"?)([\w.#/*+-]*)|([;|\t ]"?)(-?\d+,\d+|[\w.#/*+-]*)/g
/** A column of such a name says nothing about another one, as a flag or a count of days does. */
const MEASUREMENT =
  /^"?(?:rain|precip(?:itation)?|tmax|tmin|tmean|tavg|temp(?:_max|_min)?|pet|wind|humidity)(?: ?\([^()]*\))?"?\s*$/i
/** A cell that is no plain amount, such as `NA`, `T` or `-99.9`. It has nothing that could end it, or change how other rows are read. */
const ODD_CELL = /^[\w.#/*+-]{0,24}$/
const MAX_ODD_CELLS = 200
/** From here on, and below minus the second, a number may be a code for a missing value. */
const [MIN_CODE, MIN_NEGATIVE_CODE] = [999, 77]
const SCALES = Int32Array.from({ length: COLUMN_DECIMALS + 1 }, (_, decimals) => 10 ** (COLUMN_DECIMALS - decimals))

/** The bytes that all rows have around their date and their amounts. */
export interface Layout {
  /** Where the first row begins. */
  from: number
  isMonthly: boolean
  before: Uint8Array
  between: Uint8Array
  /** What follows each amount. The last has the end of the line. */
  after: readonly Uint8Array[]
}

export interface PlainColumn {
  /** In millionths; NaN for an odd cell. */
  amounts: Float64Array
  /** As each amount is written. */
  decimals: Uint8Array
  /** The rows of each cell that is no plain amount. */
  odd: Map<string, number[]>
  /** The first row with each number of decimals. */
  telling: number[]
  /** The lowest and the highest plain amount, and their rows. */
  min: number
  max: number
  minRow: number
  maxRow: number
}

interface ScannedColumn extends PlainColumn {
  after: Uint8Array
  /** `after`, if that is one byte, as in most tables. */
  end: number
  /** A bit for each number of decimals, after a point or after a comma. */
  forms: number
}

export interface PlainRows {
  isMonthly: boolean
  /** Day numbers; of a month, its first day. */
  days: Int32Array
  /** Where each row begins, and where the last one ends. */
  starts: Int32Array
  columns: readonly PlainColumn[]
}

/** A character for each byte. */
const latin1 = new TextDecoder('latin1')

/** The layouts that the first row with a date can have: all measurements vary, or one field after the date. */
export function layoutsOf(bytes: Uint8Array): Layout[] {
  const head = latin1.decode(bytes.subarray(0, HEAD))
  const date = DATE.exec(head)
  const end = date === null ? 0 : head.indexOf('\n', date.index) + 1
  if (date === null || end === 0) return []
  const from = head.lastIndexOf('\n', date.index) + 1
  const rest = date.index + date[0].length
  const cells = [...head.slice(rest, end).matchAll(CELLS)].map(cell => ({
    from: rest + cell.index + (cell[1] ?? cell[3] ?? '').length,
    to: rest + cell.index + cell[0].length,
  }))
  const delimiter = /[,;|\t]/.exec(head.slice(rest, end))?.[0] ?? ','
  const names = head.slice(0, from).split(delimiter)
  const measured = cells.filter(cell =>
    MEASUREMENT.test(names[head.slice(from, cell.from).split(delimiter).length - 1] ?? ''),
  )
  return [...(measured.length > 1 ? [measured] : []), ...cells.map(cell => [cell])].map(varying => ({
    from,
    isMonthly: date[1] === undefined,
    before: bytes.subarray(from, date.index),
    between: bytes.subarray(rest, varying[0]?.from),
    after: varying.map(({ to }, n) => bytes.subarray(to, varying[n + 1]?.from ?? end)),
  }))
}

const onlyByte = (bytes: Uint8Array): number => (bytes.length === 1 ? (bytes[0] ?? -1) : -1)

/** Null unless every row has the layout, a date that exists and is later than the one before, and the same decimal mark. */
export function scanRows(bytes: Uint8Array, layout: Layout): PlainRows | null {
  const { from, isMonthly, before, between } = layout
  const shortest = [before, between, ...layout.after].reduce((sum, part) => sum + part.length, isMonthly ? 7 : 10)
  const capacity = Math.floor((bytes.length - from) / shortest)
  const [days, starts] = [new Int32Array(capacity), new Int32Array(capacity + 1)]
  const columns = layout.after.map(
    (after): ScannedColumn => ({
      amounts: new Float64Array(capacity),
      decimals: new Uint8Array(capacity),
      odd: new Map(),
      telling: [],
      min: 1e9,
      max: -1e9,
      minRow: 0,
      maxRow: 0,
      after,
      end: onlyByte(after),
      forms: 0,
    }),
  )
  const count = fillRows(bytes, layout, days, starts, columns)
  if (count < 0 || columns.some(({ forms }) => (forms & 0xfe) !== 0 && forms > 0xff)) return null
  starts[count] = bytes.length
  for (const column of columns) column.amounts = column.amounts.subarray(0, count)
  return { isMonthly, days: days.subarray(0, count), starts, columns }
}

/** @returns the number of rows, or -1 */
function fillRows(
  bytes: Uint8Array,
  layout: Layout,
  days: Int32Array,
  starts: Int32Array,
  columns: readonly ScannedColumn[],
): number {
  const { isMonthly, before, between } = layout
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const toMonth = before.length + 'YYYY-MM'.length
  const toSeparator = isMonthly ? toMonth : toMonth + '-DD'.length
  const toCell = toSeparator + between.length
  const separator = onlyByte(between)
  const { length } = bytes
  let row = 0
  let lastDay = -0x4000_0000
  for (let at = layout.from; at < length; ) {
    const [first, date] = [at, at + before.length]
    const year = 100 * twoDigits(bytes, date) + twoDigits(bytes, date + 2)
    const month = twoDigits(bytes, date + 5)
    if (!isAt(before, bytes, at) || year < 0 || bytes[date + 4] !== DASH || month < 1 || month > 12) return -1
    const monthStart = daysFromCivil(year, month, 1) | 0
    const monthLength = month === 12 ? 31 : (daysFromCivil(year, month + 1, 1) | 0) - monthStart
    // The rows of a month begin alike.
    do {
      const ofMonth = isMonthly ? 1 : bytes[at + toMonth] === DASH ? twoDigits(bytes, at + toMonth + 1) : 0
      const day = monthStart + ofMonth - 1
      if (ofMonth < 1 || ofMonth > monthLength || day <= lastDay) return -1
      if (bytes[at + toSeparator] !== separator && !isAt(between, bytes, at + toSeparator)) return -1
      starts[row] = at
      days[row] = day
      lastDay = day
      at += toCell
      for (let n = 0; n < columns.length; n++) {
        const column = columns[n]
        at = column ? readCell(bytes, at, column, row) : -1
        if (at < 0) return -1
      }
      row++
    } while (at + toMonth <= length && isSame(view, at, first, toMonth))
  }
  return row
}

/** @returns where the next cell or row begins, or -1 */
function readCell(bytes: Uint8Array, cell: number, column: ScannedColumn, row: number): number {
  const sign = bytes[cell] === DASH ? 1 : 0
  let at = cell + sign
  let digits = (bytes[at] ?? 0) - ZERO
  if (digits >>> 0 > 9) return readOddCell(bytes, cell, column, row)
  let byte = bytes[++at] ?? 0
  for (; (byte - ZERO) >>> 0 < 10 && digits > 0 && digits < 100; byte = bytes[++at] ?? 0)
    digits = 10 * digits + byte - ZERO
  let isPlain = digits < (sign ? MIN_NEGATIVE_CODE : MIN_CODE)
  let places = 0
  let form = 1
  if (byte === POINT || (byte === COMMA && column.after[0] !== COMMA)) {
    // 1,234 can be a thousand and more
    const maxPlaces = byte === POINT ? COLUMN_DECIMALS : 2
    form = byte === POINT ? 1 : 0x100
    for (byte = bytes[++at] ?? 0; (byte - ZERO) >>> 0 < 10 && places < maxPlaces; byte = bytes[++at] ?? 0) {
      digits = 10 * digits + byte - ZERO
      places++
    }
    isPlain &&= places > 0
  }
  if (!isPlain || (sign && digits === 0) || (byte !== column.end && !isAt(column.after, bytes, at)))
    return readOddCell(bytes, cell, column, row)
  const amount = Math.imul(digits, (SCALES[places] ?? 0) * (1 - 2 * sign))
  column.amounts[row] = amount
  column.decimals[row] = places
  if (amount < column.min || amount > column.max || (column.forms & (form << places)) === 0)
    noteTelling(column, row, amount, form << places)
  return at + (byte === column.end ? 1 : column.after.length)
}

function noteTelling(column: ScannedColumn, row: number, amount: number, form: number): void {
  if ((column.forms & form) === 0) column.telling.push(row)
  column.forms |= form
  if (amount < column.min) [column.min, column.minRow] = [amount, row]
  if (amount > column.max) [column.max, column.maxRow] = [amount, row]
}

function readOddCell(bytes: Uint8Array, cell: number, { after, odd, amounts }: ScannedColumn, row: number): number {
  let text = ''
  while (text.length <= 24 && !isAt(after, bytes, cell + text.length))
    text += String.fromCharCode(bytes[cell + text.length] ?? 0)
  const rows = odd.get(text)
  if (rows !== undefined) rows.push(row)
  else if (ODD_CELL.test(text) && odd.size < MAX_ODD_CELLS) odd.set(text, [row])
  else return -1
  amounts[row] = Number.NaN
  return cell + text.length + after.length
}

/** So far below 0 for anything else that each date with it is. */
function twoDigits(bytes: Uint8Array, at: number): number {
  const tens = (bytes[at] ?? 0) - ZERO
  const ones = (bytes[at + 1] ?? 0) - ZERO
  return tens >>> 0 < 10 && ones >>> 0 < 10 ? 10 * tens + ones : -10_000
}

/** Compares eight bytes at a time: text has no negative zero. @param length at least 4 */
export function isSame(view: DataView, at: number, other: number, length: number): boolean {
  if (length < 8)
    return (
      view.getInt32(at, true) === view.getInt32(other, true) &&
      view.getInt32(at + length - 4, true) === view.getInt32(other + length - 4, true)
    )
  for (let n = length - 8; n > 0; n -= 8)
    if (view.getFloat64(at + n, true) !== view.getFloat64(other + n, true)) return false
  return view.getFloat64(at, true) === view.getFloat64(other, true)
}

function isAt(part: Uint8Array, bytes: Uint8Array, at: number): boolean {
  for (let n = 0; n < part.length; n++) if (part[n] !== bytes[at + n]) return false
  return true
}
