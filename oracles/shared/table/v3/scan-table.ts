/** Reads a table whose rows all have one form. Its first lines show the columns and the form, and the rest is scanned as bytes. */
import { firstDayOfMonth, monthIndex } from '../../calendar.ts'
import { type DateOrder, readDate } from '../../intake/dates.ts'
import { type Dialect, dialectOf, plainName } from '../../intake/dialect.ts'
import type { RainColumns } from '../../intake/rain-columns.ts'
import type { RainRow } from '../../intake/rain-rows.ts'
import { readRecords } from '../../intake/records.ts'
import { decodeText, encodingOf } from '../../intake/text.ts'
import { isZip } from '../../intake/zip.ts'
import { Refusal } from '../../refusal.ts'
import type { Form } from '../form.ts'
import type { DatedTable, Entry } from './dated-table.ts'
import { findRowForm, MONTH, type RowForm, YEAR } from './row-form.ts'
import { byteText, MAX_ROW_BYTES, scanRows } from './scan-rows.ts'

const [LF, CR] = [0x0a, 0x0d]
/** Most tables have a row within the first number of lines, and those with a long title within the second. */
const HEAD_LINES = [3, 100]
/** Fewer rows show no order. */
const MIN_ROWS = 3

/** What a reader finds in some lines of a table. */
export interface TableLayout {
  text: string
  form: Form | null
  columns: RainColumns
  rows: readonly RainRow[]
}

export interface ScanInput<Layout> {
  /** Reads lines of the table record by record. @throws Refusal */
  readLayout(lines: Uint8Array): Layout
  /** `dmy`, `mdy`, or empty if the dates must show their order. */
  dates: string
  /** Whether a column says something about each value, beside the flags of an export. Takes a `plainName`. */
  isRemark?(name: string): boolean
}

export interface ScannedTable<Layout> {
  /** Of the first lines, or of a row for each entry if the table has remarks. */
  layout: Layout
  table: DatedTable
  order: DateOrder | null
}

/**
 * Null for a table whose rows differ in form or place, are out of order, or have a date that does not exist. It refuses nothing: such a
 * table is read record by record, which names the line.
 */
export function scanTable<Layout extends TableLayout>(
  bytes: Uint8Array,
  input: ScanInput<Layout>,
): ScannedTable<Layout> | null {
  if (isZip(bytes) || !bytes.includes(LF) || !['', 'dmy', 'mdy'].includes(input.dates)) return null
  for (const count of HEAD_LINES) {
    const head = firstLines(bytes, count)
    const layout = unlessRefused(() => input.readLayout(head))
    if (layout?.rows.length) return unlessRefused(() => scanBelow(bytes, head, layout, input))
  }
  return null
}

export function firstLines(bytes: Uint8Array, count: number): Uint8Array {
  let end = 0
  for (let line = 0; line < count && end < bytes.length; line++) end = bytes.indexOf(LF, end) + 1 || bytes.length
  return bytes.subarray(0, end)
}

function unlessRefused<T>(work: () => T): T | null {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

function scanBelow<Layout extends TableLayout>(
  bytes: Uint8Array,
  head: Uint8Array,
  headLayout: Layout,
  { readLayout, dates, isRemark }: ScanInput<Layout>,
): ScannedTable<Layout> | null {
  const { form, columns, rows: headRows } = headLayout
  const [first] = headRows
  const encoding = encodingOf(head)
  // A value of several days changes the rows before it.
  if (!first || form?.cellsOf !== null || columns.period !== null || encoding.startsWith('utf-16')) return null
  const header = findHeader(headLayout, first.line)
  const above = firstLines(bytes, first.line - 1)
  const rows = withOneLineEnd(bytes.subarray(above.length))
  const firstRow = firstLines(rows, 1)
  if (header === null || firstRow.length > MAX_ROW_BYTES) return null

  const { names, delimiter } = header
  const remarks = names.flatMap((name, at) => (columns.flags.includes(at) || isRemark?.(name) ? at : []))
  const isConstant = (at: number) => at === columns.station || at === columns.only?.at || at >= names.length
  const rowForm = findRowForm(byteText(firstRow, 0, firstRow.length), delimiter, {
    dates: columns.dates,
    isRead: at => at === columns.value || remarks.includes(at),
    isConstant,
  })
  const scanned = rowForm && scanRows(rows, rowForm)
  if (!scanned || scanned.dates.length < MIN_ROWS) return null
  const order = (dates as DateOrder | '') || findOrder(scanned.dates, rowForm, first.date) // `scanTable` has checked it
  if (rowForm.hasOpenOrder && order === null) return null
  const positions = toPositions(scanned.dates, rowForm.kind, rowForm.hasOpenOrder && order === 'mdy')
  const firstDate = readDate(first.date, order)
  if (positions === null || firstDate?.kind !== rowForm.kind || firstDate.position !== positions[0]) return null

  let layout = headLayout
  const hasRemarks = remarks.length > 0 || !scanned.isAscii
  if (hasRemarks) {
    const distinct = joinBytes([above, ...scanned.entries.map(({ from, to }) => rows.subarray(from, to))])
    if (!scanned.isAscii && [decodeText(bytes).encoding, encodingOf(distinct)].some(one => one !== encoding))
      return null
    layout = readLayout(distinct)
    if (layout.rows.length !== scanned.entries.length) return null
  }
  const written = scanned.entries.map(({ text, count, row: firstRow }, n): Entry => {
    const row = hasRemarks ? layout.rows[n] : undefined
    return {
      line: first.line + firstRow,
      value: row?.value ?? text.trim(),
      flag: row?.flag ?? '',
      period: '',
      count,
      layoutLine: row?.line ?? 0,
    }
  })
  const ordered = inOrderOfTime({ positions, entryOf: scanned.entryOf, entries: written }, first.line)
  if (ordered === null || written[0]?.value !== first.value) return null
  const dateOf = (entry: number): string => {
    const before = firstLines(rows, (ordered.entries[entry]?.line ?? 0) - first.line)
    return readLayout(joinBytes([above, firstLines(rows.subarray(before.length), 1)])).rows[0]?.date ?? ''
  }
  return { layout, table: { ...ordered, kind: rowForm.kind, written, dateOf }, order }
}

/** Null unless exactly one of the lines above the first row can be the header, and none of them goes on in the next. */
function findHeader({ text, columns }: TableLayout, firstRow: number) {
  const lines = text.split('\n', firstRow - 1)
  if (lines.some(line => /\r./s.test(line) || line.split('"').length % 2 === 0)) return null
  const valueName = plainName(columns.valueName)
  const found: { names: string[]; delimiter: Dialect['delimiter'] }[] = []
  for (const line of lines) {
    const dialect = dialectOf(line, names => names.length > 1 && names[columns.value] === valueName)
    if (dialect)
      readRecords(line, dialect, fields => found.push({ names: fields.map(plainName), delimiter: dialect.delimiter }))
  }
  const [header, second] = found
  return header && !second && header.delimiter !== ' ' ? header : null
}

/** The last row gets the line end of the first, in place of none or of several. */
function withOneLineEnd(rows: Uint8Array): Uint8Array {
  const feed = rows.indexOf(LF)
  const lineEnd = rows[feed - 1] === CR ? [CR, LF] : [LF]
  let end = rows.length
  while (rows[end - 1] === LF || rows[end - 1] === CR) end--
  if (lineEnd.every((byte, n) => rows[end + n] === byte)) return rows.subarray(0, end + lineEnd.length)
  return joinBytes([rows.subarray(0, end), new Uint8Array(lineEnd)])
}

export function joinBytes(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

/** The first date with a number above 12 decides. With points, the day always comes first. */
function findOrder(dates: Int32Array, { hasOpenOrder }: RowForm, firstDate: string): DateOrder | null {
  if (!hasOpenOrder) return null
  if (/^\d+\./.test(firstDate)) return 'dmy'
  for (const date of dates) {
    if (date % MONTH > 12) return 'dmy'
    if (Math.floor((date % YEAR) / MONTH) > 12) return 'mdy'
  }
  return null
}

/** Overwrites the dates with their positions. Null if one does not exist. */
function toPositions(dates: Int32Array, kind: RowForm['kind'], isMonthFirst: boolean): Int32Array | null {
  let known = -1
  let index = 0
  let firstDay = 0
  let length = 0
  for (let row = 0; row < dates.length; row++) {
    let date = dates[row] ?? 0
    // This swaps the last two pairs of digits.
    if (isMonthFirst) date += 99 * ((date % 100) - (((date / 100) | 0) % 100))
    const yearAndMonth = (date / 100) | 0
    if (yearAndMonth !== known) {
      known = yearAndMonth
      const month = known % 100
      if (month < 1 || month > 12) return null
      index = monthIndex((known / 100) | 0, month) | 0
      firstDay = firstDayOfMonth(index) | 0
      length = (firstDayOfMonth(index + 1) - firstDay) | 0
    }
    const day = date - 100 * yearAndMonth
    if (kind === 'month') dates[row] = index
    else if (day < 1 || day > length) return null
    else dates[row] = firstDay + day - 1
  }
  return dates
}

type Rows = Pick<DatedTable, 'positions' | 'entryOf' | 'entries'>

/** A table may begin with the newest row. Null for any other order, and for a date that comes twice. */
function inOrderOfTime(rows: Rows, firstLine: number): Rows | null {
  const { positions, entryOf } = rows
  const isReversed = (positions[1] ?? 0) < (positions[0] ?? 0)
  if (isReversed) positions.reverse()
  for (let row = 1; row < positions.length; row++) if ((positions[row] ?? 0) <= (positions[row - 1] ?? 0)) return null
  if (!isReversed) return rows
  entryOf.reverse()
  const places = new Int32Array(rows.entries.length).fill(-1)
  const entries: Entry[] = []
  for (let row = 0; row < entryOf.length; row++) {
    const written = entryOf[row] ?? 0
    const entry = rows.entries[written]
    if (entry && places[written] === -1)
      places[written] = entries.push({ ...entry, line: firstLine + entryOf.length - 1 - row }) - 1
    entryOf[row] = places[written] ?? 0
  }
  return { positions, entryOf, entries }
}
