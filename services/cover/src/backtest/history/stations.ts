import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { quoted } from '@nexus/kit/csv'
import { inputError } from '@nexus/kit/errors'
import { type Dialect, dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { readRecords } from '@nexus/kit/tables/records'
import { bareExports } from '../../../../../oracles/shared/intake/exports.ts'
import type { NamedColumns } from '../../../../../oracles/shared/intake/rain-columns.ts'
import { type Form, formOf, stationsForm } from '../../../../../oracles/shared/table/form.ts'
import { PLACE_COLUMN } from '../../../../../oracles/shared/table/places.ts'

/** The table of one station, packed: those of 1,000 stations fit into memory. */
export interface StationTable {
  name: string
  /** Of the names, as the header has it; null if each station has a column of its own. */
  column: string | null
  pieces: readonly Uint8Array[]
}

/** With a byte-order mark, which spares the parser the search for the encoding. */
export function tableBytes({ pieces }: StationTable): Uint8Array {
  const parts = [new TextEncoder().encode('\ufeff'), ...pieces.map(piece => inflateRawSync(piece))]
  const bytes = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

/** The header stands within so many characters. */
const HEAD = 262_144
/** Of one station, in characters, before they are packed. */
const UNPACKED = 65_536
/** Names of columns are looked for in so much of a line. */
const HEADER_PART = 8_000

/**
 * Takes a table of several stations apart: one table for each, with the same header, by its plain name. The text comes in pieces, so that it
 * can be longer than the memory. Empty if nothing tells stations apart.
 * @param valueName of the measurements, where each station has a column of its own
 */
export function stationSplitter(named: NamedColumns, valueName = 'rain') {
  const tables = new Tables()
  let [rest, addRows]: [string, AddRows | null] = ['', null]
  let isStarted = false
  const start = () => {
    isStarted = true
    const bare = bareExports.find(({ begins }) => begins.test(rest.slice(0, 100)))
    if (bare !== undefined) rest = `${bare.header}\n${rest}`
    const found = findRows(rest, named, tables, valueName)
    addRows = found?.addRows ?? null
    rest = rest.slice(found?.from)
  }
  return {
    add(text: string): void {
      if (isStarted && addRows === null) return
      rest += text
      if (!isStarted && rest.length >= HEAD) start()
      if (addRows !== null) rest = rest.slice(addRows(rest))
    },
    /** @throws NexusError `bad-quoting` */
    end(): ReadonlyMap<string, StationTable> {
      if (!isStarted) start()
      if (addRows === null) return new Map()
      if (!rest.endsWith('\n')) rest += '\n'
      if (addRows(rest) < rest.length) throw inputError('bad-quoting', 'a quote in the table does not end')
      return tables.packed()
    },
  }
}

/** Takes whole records and says where they end. */
type AddRows = (text: string) => number

class Tables {
  readonly #known = new Map<string, { name: string; texts: string[]; length: number; pieces: Uint8Array[] }>()
  /** Names as they were written, which are looked up for each row. */
  readonly #written = new Map<string, string>()
  #head = ''
  /** Of the names. */
  column: string | null = null

  /** The header, and rows below it that are of no station, such as those of units. */
  addHead(text: string): void {
    if (this.#known.size === 0) this.#head += text
  }

  add(written: string, text: string): void {
    const key = this.keyOf(written)
    let table = this.#known.get(key)
    if (table === undefined) {
      table = { name: written.trim(), texts: [this.#head], length: 0, pieces: [] }
      this.#known.set(key, table)
    }
    table.texts.push(text)
    table.length += text.length
    if (table.length > UNPACKED) pack(table)
  }

  /** Empty for what is no name. */
  keyOf(written: string): string {
    let key = this.#written.get(written)
    if (key === undefined) {
      key = /^\d+[sdn]$/.test(written) ? '' : plainName(written) // the USGS writes the widths of columns below their names
      this.#written.set(written, key)
    }
    return key
  }

  packed(): ReadonlyMap<string, StationTable> {
    for (const table of this.#known.values()) pack(table)
    return new Map([...this.#known].map(([key, { name, pieces }]) => [key, { name, column: this.column, pieces }]))
  }
}

function pack(table: { texts: string[]; length: number; pieces: Uint8Array[] }): void {
  // a copy, since zlib's own buffer is several times as large as what is in it
  if (table.texts.length > 0) table.pieces.push(new Uint8Array(deflateRawSync(table.texts.join(''), { level: 1 })))
  table.texts = []
  table.length = 0
}

/** How the header of a text tells stations apart; null if it does not. */
export const stationsAre = (text: string, named: NamedColumns): 'column' | 'across' | null =>
  findRows(text, named, new Tables())?.stations ?? null

interface Rows {
  stations: 'column' | 'across'
  /** Where the first one begins. */
  from: number
  addRows: AddRows
}

function findRows(text: string, named: NamedColumns, tables: Tables, valueName = ''): Rows | null {
  const column = (names: readonly string[]) => formOf(names, named)?.stationAt ?? placeAt(names)
  const byColumn = headerIn(text, names => column(names) !== null)
  const dialect = byColumn ?? headerIn(text, names => stationsForm(names, named) !== null)
  if (dialect === null) return null
  const { delimiter } = dialect
  let at = 0
  for (let line = 1; line < dialect.headerLine; line++) at = text.indexOf('\n', at) + 1
  const from = recordsIn(text, at).next().value?.end ?? text.length
  const header = text.slice(at, from)
  const names = fieldsOf(header, delimiter)
  const plain = names.map(plainName)
  if (byColumn !== null) {
    tables.addHead(header)
    const at = column(plain) ?? 0
    tables.column = names[at]?.trim() ?? null
    return { stations: 'column', from, addRows: rowsByColumn(tables, delimiter, at) }
  }
  const form = stationsForm(plain, named)
  if (form === null) return null
  tables.addHead(`station,date,${valueName}\n`)
  const written = new Map(plain.map((name, n) => [name, names[n] ?? '']))
  return { stations: 'across', from, addRows: rowsAcross(tables, delimiter, form, written) }
}

/**
 * The header of a table with 1,000 stations across is longer than the one that a parser looks at. Blanks are only looked at in the end: a title
 * such as "Yields by district" is no header.
 */
function headerIn(text: string, isHeader: (names: readonly string[]) => boolean): Dialect | null {
  const start = text.slice(0, HEAD)
  const short = start
    .split('\n')
    .map(line => (line.length > HEADER_PART ? line.slice(0, HEADER_PART).replace(/[,;\t|][^,;\t|]*$/, '') : line))
    .join('\n')
  return dialectOf(short.replaceAll(' ', '\u00a0'), isHeader) ?? dialectOf(short, isHeader)
}

/** In a table of something else than rain. */
function placeAt(names: readonly string[]): number | null {
  if (names.length < 3 || names.some(name => /^[\d.]+$/.test(name))) return null
  const at = names.findIndex(name => PLACE_COLUMN.test(name))
  return at < 0 ? null : at
}

/** Rows stay as they are. Those of one station in a row are taken together. */
const rowsByColumn =
  (tables: Tables, delimiter: Dialect['delimiter'], column: number): AddRows =>
  text => {
    let [first, name, key, at] = [0, '', '', 0]
    const add = () => {
      if (key !== '') tables.add(name, text.slice(first, at))
      else tables.addHead(text.slice(first, at))
    }
    for (const { end, hasQuote } of recordsIn(text)) {
      const own =
        hasQuote || delimiter === ' '
          ? (fieldsOf(text.slice(at, end), delimiter)[column] ?? '')
          : fieldAt(text, at, end, delimiter, column)
      if (own !== name) {
        const next = tables.keyOf(own)
        if (next !== key) {
          add()
          first = at
        }
        name = own
        key = next
      }
      at = end
    }
    add()
    return at
  }

function fieldAt(text: string, start: number, end: number, delimiter: string, column: number): string {
  let from = start
  for (let n = 0; n < column; n++) {
    from = text.indexOf(delimiter, from) + 1
    if (from === 0 || from > end) return ''
  }
  const to = text.indexOf(delimiter, from)
  return text.slice(from, to < 0 || to > end ? end : to).trim()
}

/** Each station has a column of its own. */
const rowsAcross =
  (tables: Tables, delimiter: Dialect['delimiter'], { cellsOf }: Form, written: ReadonlyMap<string, string>): AddRows =>
  text => {
    let at = 0
    for (const { end } of recordsIn(text)) {
      const fields = fieldsOf(text.slice(at, end), delimiter)
      for (const { station, date, value } of cellsOf?.(fields) ?? []) {
        const name = written.get(station) ?? station
        if (/\d/.test(date)) tables.add(name, `${quoted(name)},${quoted(date)},${quoted(value)}\n`)
      }
      at = end
    }
    return at
  }

function fieldsOf(record: string, delimiter: Dialect['delimiter']): readonly string[] {
  let found: readonly string[] = []
  readRecords(record, { delimiter, headerLine: 1 }, fields => {
    found = fields
  })
  return found
}

/** Where each whole record ends. Quoted fields may go over several lines. */
function* recordsIn(text: string, from = 0): Generator<{ end: number; hasQuote: boolean }, undefined> {
  let [at, quote] = [from, text.indexOf('"', from)]
  for (let line = text.indexOf('\n', at) + 1; line > 0; line = text.indexOf('\n', at) + 1) {
    let [end, quotes] = [line, 0]
    for (;;) {
      for (; quote >= 0 && quote < end; quote = text.indexOf('"', quote + 1)) quotes += 1
      if (quotes % 2 === 0) break
      const next = text.indexOf('\n', end) + 1
      if (next === 0) return
      end = next
    }
    yield { end, hasQuote: quotes > 0 }
    at = end
  }
}
