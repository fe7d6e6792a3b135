/** Scans a table whose rows differ in nothing but date and amount. What its rows mean, only the adapter says: see plain-days.ts. */
import { daysFromCivil } from '../../../../../oracles/shared/calendar.ts'
import { COLUMN_DECIMALS, type RainColumns } from './rain-columns.ts'

const LF = 0x0a
const COMMA = 0x2c
const DASH = 0x2d
const POINT = 0x2e
const ZERO = 0x30
const NINE = 0x39
/** The first row stands within so many bytes. */
const HEAD = 4_096
const DATE = /(?<![\w.-])\d{4}-\d\d(-\d\d)?(?![\d-])/
/** A cell that is no plain amount, such as `NA`, `T` or `-99.9`. It has nothing that could end it, or change how other rows are read. */
const ODD_CELL = /^[\w.#/*+-]{0,24}$/
const MAX_ODD_CELLS = 200
/** From here on, a number of mm may be a code for a missing value. */
const MIN_CODE = 999
const SCALES = Float64Array.from({ length: COLUMN_DECIMALS + 1 }, (_, decimals) => 10 ** (COLUMN_DECIMALS - decimals))

/** The bytes that all rows have around their date and their amount. */
export interface Layout {
  /** Where the first row begins. */
  from: number
  isMonthly: boolean
  before: Uint8Array
  between: Uint8Array
  /** With the end of the line. */
  after: Uint8Array
}

export interface PlainRows extends RainColumns {
  /** Where each row begins, and where the last one ends. */
  starts: Int32Array
  /** As each amount is written. */
  decimals: Uint8Array
  /** The rows of each cell that is no plain amount. Their `amounts` are NaN. */
  odd: ReadonlyMap<string, readonly number[]>
  /** The first row with each number of decimals, and the first whose amount is not that of the first plain row. */
  telling: readonly number[]
}

/** The layouts that the first row with a date can have: one for each field after the date. */
export function layoutsOf(bytes: Uint8Array): Layout[] {
  const head = new TextDecoder('latin1').decode(bytes.subarray(0, HEAD)) // a character for each byte
  const date = DATE.exec(head)
  const end = date === null ? 0 : head.indexOf('\n', date.index) + 1
  if (date === null || end === 0) return []
  const from = head.lastIndexOf('\n', date.index) + 1
  const rest = date.index + date[0].length
  const cells = /(,"?)([\w.#/*+-]*)|([;|\t ]"?)(\d+,\d+|[\w.#/*+-]*)/g
  return [...head.slice(rest, end).matchAll(cells)].map(cell => ({
    from,
    isMonthly: date[1] === undefined,
    before: bytes.subarray(from, date.index),
    between: bytes.subarray(rest, rest + cell.index + (cell[1] ?? cell[3] ?? '').length),
    after: bytes.subarray(rest + cell.index + cell[0].length, end),
  }))
}

/** Null unless every row has the layout, a date that exists and is later than the one before, and the same decimal mark. */
export function scanRows(bytes: Uint8Array, { from, isMonthly, before, between, after }: Layout): PlainRows | null {
  const dateLength = isMonthly ? 7 : 10
  const most = Math.floor((bytes.length - from) / (before.length + dateLength + between.length + after.length))
  const days = new Int32Array(most)
  const amounts = new Float64Array(most)
  const decimals = new Uint8Array(most)
  const starts = new Int32Array(most + 1)
  const odd = new Map<string, number[]>()
  const telling: number[] = []
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const toMonth = before.length + 'YYYY-MM'.length
  // one byte each in most tables, which spares a loop for each row
  const separator = between.length === 1 ? between[0] : -1
  const lineEnd = after.length === 1 ? after[0] : -1
  const canHaveComma = after[0] !== COMMA
  let row = 0
  let lastDay = -0x4000_0000
  let monthStart = 0
  let monthLength = 0
  let mark = 0
  let decimalsSeen = 0
  let firstAmount = -1
  let isVaried = false
  for (let at = from; at < bytes.length; row++) {
    if (row === most || at + toMonth > bytes.length) return null
    starts[row] = at
    // most rows begin as the one before
    if (row === 0 || !isSame(view, at, starts[row - 1] ?? 0, toMonth)) {
      const date = at + before.length
      const year = 100 * twoDigits(bytes, date) + twoDigits(bytes, date + 2)
      const month = twoDigits(bytes, date + 5)
      if (!isAt(before, bytes, at) || year < 0 || bytes[date + 4] !== DASH || month < 1 || month > 12) return null
      monthStart = daysFromCivil(year, month, 1)
      monthLength = month === 12 ? 31 : daysFromCivil(year, month + 1, 1) - monthStart
    }
    at += before.length
    const ofMonth = isMonthly ? 1 : bytes[at + 7] === DASH ? twoDigits(bytes, at + 8) : 0
    const day = monthStart + ofMonth - 1
    if (ofMonth < 1 || ofMonth > monthLength || day <= lastDay) return null
    days[row] = day
    lastDay = day
    at += dateLength
    if (bytes[at] !== separator && !isAt(between, bytes, at)) return null
    at += between.length

    const cell = at
    let digits = 0
    let byte = bytes[at] ?? 0
    for (; byte >= ZERO && byte <= NINE && at - cell < 3; byte = bytes[++at] ?? 0) digits = 10 * digits + byte - ZERO
    let isPlain = at > cell && digits < MIN_CODE && (at === cell + 1 || bytes[cell] !== ZERO)
    let places = 0
    const ownMark = byte
    if (ownMark === POINT || (ownMark === COMMA && canHaveComma)) {
      // 1,234 can be a thousand and more
      const mostPlaces = ownMark === POINT ? COLUMN_DECIMALS : 2
      for (byte = bytes[++at] ?? 0; byte >= ZERO && byte <= NINE && places < mostPlaces; byte = bytes[++at] ?? 0) {
        digits = 10 * digits + byte - ZERO
        places += 1
      }
      isPlain &&= places > 0
    }
    isPlain &&= byte === lineEnd || isAt(after, bytes, at)
    if (isPlain) {
      const amount = digits * (SCALES[places] ?? 0)
      amounts[row] = amount
      decimals[row] = places
      if (places > 0 && ownMark !== mark) {
        if (mark !== 0) return null
        mark = ownMark
      }
      if ((decimalsSeen & (1 << places)) === 0) telling.push(row)
      decimalsSeen |= 1 << places
      if (firstAmount < 0) firstAmount = amount
      else if (!isVaried && amount !== firstAmount) {
        isVaried = true
        telling.push(row)
      }
    } else {
      at = bytes.indexOf(LF, cell) + 1 - after.length
      if (at < cell || at > cell + 24 || !isAt(after, bytes, at)) return null
      const text = String.fromCharCode(...bytes.subarray(cell, at))
      const rows = odd.get(text)
      if (rows !== undefined) rows.push(row)
      else if (ODD_CELL.test(text) && odd.size < MAX_ODD_CELLS) odd.set(text, [row])
      else return null
      amounts[row] = Number.NaN
    }
    at += after.length
  }
  starts[row] = bytes.length
  return {
    isMonthly,
    days: days.subarray(0, row),
    amounts: amounts.subarray(0, row),
    decimals,
    starts,
    odd,
    telling,
  }
}

/** So far below 0 for anything else that each date with it is. */
function twoDigits(bytes: Uint8Array, at: number): number {
  const tens = (bytes[at] ?? 0) - ZERO
  const ones = (bytes[at + 1] ?? 0) - ZERO
  return tens >>> 0 < 10 && ones >>> 0 < 10 ? 10 * tens + ones : -10_000
}

/** Compares four bytes at a time. @param length at least 4 */
function isSame(view: DataView, at: number, other: number, length: number): boolean {
  const last = length - 4
  for (let n = 0; n < last; n += 4) if (view.getInt32(at + n, true) !== view.getInt32(other + n, true)) return false
  return view.getInt32(at + last, true) === view.getInt32(other + last, true)
}

function isAt(part: Uint8Array, bytes: Uint8Array, at: number): boolean {
  for (let n = 0; n < part.length; n++) if (part[n] !== bytes[at + n]) return false
  return true
}
