/** Scans the bytes of rows into columns of numbers. This runs for each of millions of rows, so it makes no object or text for one. */
import { readDate } from '../../intake/dates.ts'
import { DAY, DIGITS, END, MONTH, MONTH_NAME, OTHER_CELL, READ_CELL, type RowForm, type Step } from './row-form.ts'

const LF = 0x0a
const CR = 0x0d
const QUOTE = 0x22
const HASH = 0x23
const ZERO = 0x30
/** Far below the length at which `readRecords` refuses a record. */
export const MAX_ROW_BYTES = 8_192

/** The rows whose read cells are the same. */
export interface ScannedEntry {
  /** These cells, with a character for each byte and line feeds between them. */
  text: string
  count: number
  /** The first such row, and the offsets of its bytes. */
  row: number
  from: number
  to: number
}

export interface ScannedRows {
  /** Such as 19840131. Nothing has checked that they exist. */
  dates: Int32Array
  entryOf: Int32Array
  /** As they first come. */
  entries: readonly ScannedEntry[]
  /** No cell that differs between rows has a byte above 127. */
  isAscii: boolean
}

/** With one character for each byte. */
export function byteText(bytes: Uint8Array, from: number, to: number): string {
  let text = ''
  for (let at = from; at < to; at++) text += String.fromCharCode(bytes[at] ?? 0)
  return text
}

/** Cells of up to eight bytes are their own key, in a hash table that is at most half full. Longer ones are looked up as texts. */
const KEY_BYTES = 8
const MAX_KEYS = 2_048
/** A prime number, so that the remainder depends on all bits of a key. */
const SLOTS = 4_099

/**
 * Null unless every row has the form.
 * @param rows begins with the row that the form is from, and ends with a line feed
 */
export function scanRows(rows: Uint8Array, form: RowForm): ScannedRows | null {
  const scanner = new RowScanner(rows, form)
  // A call for each month is compiled sooner and better than one loop over a whole table.
  while (scanner.at < rows.length) if (!scanner.readRow() || !scanner.readRestOfMonth()) return null
  const { dates, entryOf, entries, count, highBits } = scanner
  return { dates: dates.subarray(0, count), entryOf: entryOf.subarray(0, count), entries, isAscii: highBits < 0x80 }
}

class RowScanner {
  readonly dates: Int32Array
  readonly entryOf: Int32Array
  readonly entries: ScannedEntry[] = []
  at = 0
  count = 0
  highBits = 0

  readonly #rows: Uint8Array
  readonly #view: DataView
  readonly #steps: readonly Step[]
  readonly #separator: number
  /** The step of the first cell, if the whole date comes before it; else -1. */
  readonly #firstCell: number
  /** For each cell from that one on: its token, and the offsets of the bytes that follow it in the first row. */
  readonly #cells: Int32Array
  readonly #months = new Map<number, number>()
  readonly #byText = new Map<string, number>()
  /** A slot has both halves of its key, and its entry plus 1. */
  readonly #slots = new Int32Array(3 * SLOTS)

  /** The read cells of the current row: their last eight bytes, their length, and their offsets. A line feed ends each. */
  #low = 0
  #high = 0
  #keyBytes = 0
  #offsetCount = 0
  readonly #offsets: Int32Array

  /** The row that `readRow` has read last: where it begins, and where its day and its first cell stand in it. */
  #model = 0
  #dayFrom = 0
  #dayTo = 0
  #cellFrom = 0
  /** For each four bytes before that cell: the bytes, and then the bits that are not of the day. */
  readonly #start: Int32Array

  constructor(rows: Uint8Array, { steps, separator, kind }: RowForm) {
    const shortest = steps.reduce((sum, { from, to, minDigits }) => sum + to - from + minDigits, 0)
    const capacity = Math.floor(rows.length / shortest)
    const isCell = ({ token }: Step) => token === READ_CELL || token === OTHER_CELL
    const firstCell = steps.findIndex(isCell)
    this.dates = new Int32Array(capacity)
    this.entryOf = new Int32Array(capacity)
    this.#rows = rows
    this.#view = new DataView(rows.buffer, rows.byteOffset, rows.length)
    this.#steps = steps
    this.#separator = separator
    this.#firstCell = kind === 'day' && steps.slice(firstCell, -1).every(isCell) ? firstCell : -1
    this.#cells = new Int32Array(
      steps.slice(firstCell + 1).flatMap(({ from, to }, n) => [steps[firstCell + n]?.token ?? END, from, to]),
    )
    this.#offsets = new Int32Array(2 * steps.length)
    // Until its first cell, a row is longer than the first one only by digits of its date.
    this.#start = new Int32Array((steps.at(-1)?.to ?? 0) + 2 * steps.length + 2)
  }

  /** Reads a row step by step. False if it has another form. */
  readRow(): boolean {
    const rows = this.#rows
    const start = this.at
    let at = start
    let date = 0
    for (const [n, step] of this.#steps.entries()) {
      at = this.#skipLiteral(step, at)
      if (at < 0) return false
      if (n === this.#firstCell) this.#cellFrom = at - start
      if (step.token === DIGITS) {
        const first = at
        let number = 0
        while (at - first < step.maxDigits && isDigit(rows[at] ?? LF)) number = 10 * number + (rows[at++] ?? 0) - ZERO
        if (at - first < step.minDigits) return false
        date += number * step.weight
        if (step.weight === DAY) {
          this.#dayFrom = first - start
          this.#dayTo = at - start
        }
      } else if (step.token === MONTH_NAME) {
        const month = this.#readMonthName(at)
        if (month === 0) return false
        date += month * MONTH
        at += 3
      } else if (step.token !== END) at = this.#readCell(at, step.token === READ_CELL, at === start)
      if (at < 0) return false
    }
    this.#model = start
    return this.#endRow(at, date)
  }

  /** Reads the rows that differ from the last one only in the digits of the day, up to their first cell. False if one has another form. */
  readRestOfMonth(): boolean {
    if (this.#firstCell < 0) return true
    const [rows, view, start] = [this.#rows, this.#view, this.#start]
    const [dayFrom, dayTo, cellFrom] = [this.#dayFrom, this.#dayTo, this.#cellFrom]
    const length = this.#noteStart()
    const last = this.dates[this.count - 1] ?? 0
    const yearAndMonth = last - (last % MONTH)
    for (let row = this.at; row + 2 * length <= rows.length; row = this.at) {
      let differences = 0
      for (let n = 0; n < length; n += 2)
        differences |= (view.getInt32(row + 2 * n, true) ^ (start[n] ?? 0)) & (start[n + 1] ?? 0)
      const tens = dayTo - dayFrom === 2 ? (rows[row + dayFrom] ?? LF) : ZERO
      const ones = rows[row + dayTo - 1] ?? LF
      if (differences !== 0 || !isDigit(tens) || !isDigit(ones)) break
      const date = yearAndMonth + 10 * (tens - ZERO) + ones - ZERO
      if (!this.#readKnownCells(row + cellFrom, date) && !this.#readCells(row + cellFrom, date)) return false
    }
    return true
  }

  /** Fills `start` from the row that `readRow` has read last. @returns how many of its numbers count */
  #noteStart(): number {
    const start = this.#start
    const length = 2 * ((this.#cellFrom + 3) >> 2)
    start.fill(0, 0, length)
    for (let n = 0; n < this.#cellFrom; n++) {
      if (n >= this.#dayFrom && n < this.#dayTo) continue
      const word = 2 * (n >> 2)
      start[word] = (start[word] ?? 0) | ((this.#rows[this.#model + n] ?? 0) << (8 * (n & 3)))
      start[word + 1] = (start[word + 1] ?? 0) | (0xff << (8 * (n & 3)))
    }
    return length
  }

  /** Reads the rest of a row from its first cell on. False if it has another form. */
  #readCells(start: number, date: number): boolean {
    const steps = this.#steps
    let at = start
    for (let n = this.#firstCell; n < steps.length - 1; n++) {
      at = this.#readCell(at, steps[n]?.token === READ_CELL, false)
      const next = steps[n + 1]
      if (at < 0 || next === undefined) return false
      at = this.#skipLiteral(next, at)
      if (at < 0) return false
    }
    return this.#endRow(at, date)
  }

  /** The same for most rows, with the key in local variables, which is quicker. False, with nothing noted, if a cell has a quote or a blank, or if the entry is new. */
  #readKnownCells(start: number, date: number): boolean {
    const rows = this.#rows
    const cells = this.#cells
    const separator = this.#separator
    let at = start
    let low = 0
    let high = 0
    let keyBytes = 0
    let highBits = 0
    for (let n = 0; n < cells.length; n += 3) {
      const isRead = cells[n] === READ_CELL
      let byte = rows[at] ?? LF
      for (; byte > HASH && byte !== separator; byte = rows[++at] ?? LF) {
        highBits |= byte
        if (!isRead) continue
        high = (high << 8) | (low >>> 24)
        low = (low << 8) | byte
        keyBytes++
      }
      if (isRead) {
        high = (high << 8) | (low >>> 24)
        low = (low << 8) | LF
        keyBytes++
      }
      for (let same = cells[n + 1] ?? 0; same < (cells[n + 2] ?? 0); same++) if (rows[at++] !== rows[same]) return false
    }
    const entry = (this.#slots[findSlot(this.#slots, low, high) + 2] ?? 0) - 1
    if (entry < 0 || keyBytes > KEY_BYTES) return false
    this.highBits |= highBits
    return this.#addRow(at, date, entry)
  }

  /** @returns where the step's token begins, or -1 if other bytes stand before it than in the first row */
  #skipLiteral({ from, to }: Step, start: number): number {
    const rows = this.#rows
    let at = start
    for (let same = from; same < to; same++) if (rows[at++] !== rows[same]) return -1
    return at
  }

  /** @returns where the cell ends, or -1 if only a reader of records can say so */
  #readCell(start: number, isRead: boolean, beginsRow: boolean): number {
    const rows = this.#rows
    const isQuoted = rows[start] === QUOTE
    const stop = isQuoted ? QUOTE : this.#separator
    const from = isQuoted ? start + 1 : start
    let at = from
    let low = this.#low
    let high = this.#high
    let highBits = 0
    for (let byte = rows[at] ?? LF; byte !== stop; byte = rows[++at] ?? LF) {
      if (byte <= HASH) {
        if (byte === LF || byte === CR) break
        // A row that begins with # is a comment.
        if (byte === QUOTE || byte === 0 || (byte === HASH && beginsRow)) return -1
      }
      highBits |= byte
      high = (high << 8) | (low >>> 24)
      low = (low << 8) | byte
    }
    this.highBits |= highBits
    if (isRead) {
      this.#high = (high << 8) | (low >>> 24)
      this.#low = (low << 8) | LF
      this.#keyBytes += at - from + 1
      this.#offsets[this.#offsetCount++] = from
      this.#offsets[this.#offsetCount++] = at
    }
    return !isQuoted ? at : rows[at] === QUOTE ? at + 1 : -1
  }

  /** 1 for `Jan`, and 0 for three bytes that name no month. */
  #readMonthName(at: number): number {
    const rows = this.#rows
    const key = ((rows[at] ?? 0) << 16) | ((rows[at + 1] ?? 0) << 8) | (rows[at + 2] ?? 0)
    let month = this.#months.get(key)
    if (month === undefined) {
      const name = byteText(rows, at, at + 3)
      month = (/^[a-z]+$/i.test(name) ? (readDate(`${name} 0000`, null)?.position ?? -1) : -1) + 1
      this.#months.set(key, month)
    }
    return month
  }

  /** Notes the row from `at` to `end`, whose cells `readCell` has read. False if it is too long. */
  #endRow(end: number, date: number): boolean {
    const slot = this.#keyBytes <= KEY_BYTES ? findSlot(this.#slots, this.#low, this.#high) : -1
    const known = slot < 0 ? -1 : (this.#slots[slot + 2] ?? 0) - 1
    const entry = known < 0 ? this.#findByText(slot, end) : known
    this.#low = 0
    this.#high = 0
    this.#keyBytes = 0
    this.#offsetCount = 0
    return this.#addRow(end, date, entry)
  }

  #addRow(end: number, date: number, entry: number): boolean {
    const found = this.entries[entry]
    if (found === undefined || end - this.at > MAX_ROW_BYTES) return false
    found.count++
    this.dates[this.count] = date
    this.entryOf[this.count++] = entry
    this.at = end
    return true
  }

  /** Adds the entry if it is new. @param slot a free one for its key, or -1 if that is too long */
  #findByText(slot: number, end: number): number {
    const { entries } = this
    let text = ''
    for (let n = 0; n < this.#offsetCount; n += 2)
      text += (n > 0 ? '\n' : '') + byteText(this.#rows, this.#offsets[n] ?? 0, this.#offsets[n + 1] ?? 0)
    if (slot >= 0 && entries.length < MAX_KEYS) {
      this.#slots[slot] = this.#low
      this.#slots[slot + 1] = this.#high
      this.#slots[slot + 2] = entries.length + 1
    } else {
      const known = this.#byText.get(text)
      if (known !== undefined) return known
      this.#byText.set(text, entries.length)
    }
    return entries.push({ text, count: 0, row: this.count, from: this.at, to: end }) - 1
  }
}

/** The slot that has a key, or else the free one for it. */
function findSlot(slots: Int32Array, low: number, high: number): number {
  let slot = 3 * (((low ^ (high << 4) ^ (high >>> 4)) & 0x7fff_ffff) % SLOTS)
  while (slots[slot] !== 0 && (slots[slot] !== low || slots[slot + 1] !== high)) slot = (slot + 3) % (3 * SLOTS)
  return slot
}

const isDigit = (byte: number): boolean => (byte - ZERO) >>> 0 < 10
