/** Finds the column that tells places apart by what it holds, whatever its name. */
import { timeFields } from '../../../sources/series/v3/times.ts'
import type { Params } from '../../../types.ts'
import { tableBytes } from '../../guards/column.ts'
import { dialectOf, plainName } from '../../intake/dialect.ts'
import { readRecords } from '../../intake/records.ts'
import { tableText } from '../../intake/table-text.ts'
import { isZip } from '../../intake/zip.ts'
import { excerpt, Refusal } from '../../refusal.ts'
import { bareName, DEKADS, monthOfName, PENTADS } from '../names.ts'
import { sheetOf } from '../workbook.ts'

interface Table {
  names: readonly string[]
  headerLine: number
  rows: readonly { line: number; fields: readonly string[] }[]
}

/** These tell the rows of one place apart, or are measured. */
const NO_PLACE =
  /\b(?:element|variable|parameter|indicator|datatype|type|version|status|flag|quality|source|scenario|member|crop|item|commodity|season|period|shift|hour|time|value|rain|rainfall|precip\w*|prcp|yield|level|tmax|tmin)\b|^units?$/

const findHeader = (text: string) => {
  const isHeader = (names: readonly string[]) => names.filter(Boolean).length >= 3 && timeFields(names) !== null
  // A title such as "Rain by year" is no header, so blanks come last.
  return dialectOf(text.slice(0, 131_072).replaceAll(' ', '\u00a0'), isHeader) ?? dialectOf(text, isHeader)
}

export function readTable(text: string): Table | null {
  const dialect = findHeader(text)
  if (dialect === null) return null
  const records: Table['rows'][number][] = []
  readRecords(text, dialect, (fields, line) => records.push({ line, fields }))
  return { names: records[0]?.fields ?? [], headerLine: dialect.headerLine, rows: records.slice(1) }
}

/** The column by which no time comes twice, where many do without it. @throws Refusal `ambiguous-column` */
export function findPlaceColumn({ names, rows: all }: Table): string | null {
  const plain = names.map(plainName)
  const times = [...(timeFields(plain) ?? []), ...DEKADS, ...PENTADS].map(name => plain.indexOf(name))
  const rows = all
    .map(({ fields }) => ({ fields, time: times.map(at => fields[at] ?? '').join() }))
    .filter(({ time }) => /\d/.test(time))
  if (new Set(rows.map(({ time }) => time)).size > 0.9 * rows.length) return null
  const candidates = plain.flatMap((name, at) => {
    if (times.includes(at) || name === '' || NO_PLACE.test(bareName(name)) || monthOfName(name) !== null) return []
    const cells = rows.map(({ fields }) => (fields[at] ?? '').trim())
    if (cells.some(cell => /^(?:-?\d*[.,]\d+)?$/.test(cell))) return []
    const count = new Set(cells).size
    const isKey =
      2 * count <= rows.length && new Set(rows.map(({ time }, n) => `${time} ${cells[n]}`)).size === rows.length
    return isKey ? [{ name: (names[at] ?? '').trim(), cells, count, isText: /\p{L}/u.test(cells[0] ?? '') }] : []
  })
  const fitting = candidates.some(({ isText }) => isText) ? candidates.filter(({ isText }) => isText) : candidates
  const [first] = fitting
  if (first === undefined) return null
  // A code and a name say the same.
  const isSame = ({ cells, count }: typeof first) =>
    count === first.count && new Set(cells.map((cell, n) => `${cell}\n${first.cells[n]}`)).size === count
  if (fitting.every(isSame)) return first.name
  const choices = fitting.map(({ name }) => `placeColumn="${excerpt(name)}"`).join(' or ')
  throw new Refusal('ambiguous-column', `several columns can tell the places apart: add ${choices}`)
}

const REPEATED = ['out-of-order', 'duplicate-date']

/**
 * Runs a parser that knows a column of places only by its name. If that fails, it finds the column, and calls it `station`.
 * @throws Refusal
 */
export function withPlaceColumn<T>(
  bytes: Uint8Array,
  { placeColumn = null, ...options }: Params,
  parse: (bytes: Uint8Array, options: Params) => T,
): T {
  let refusal = new Refusal('no-column', `there is no column "${excerpt(`${placeColumn}`)}"`, { param: 'placeColumn' })
  if (placeColumn === null)
    try {
      return parse(bytes, options)
    } catch (error) {
      if (!(error instanceof Refusal) || ![...REPEATED, 'no-station'].includes(error.code)) throw error
      refusal = error
    }
  const { sheet = null, ...others } = options
  const text = isZip(bytes)
    ? sheetOf(bytes, sheet === null ? null : `${sheet}`, one => findHeader(one) !== null).text
    : tableText(bytes)
  const table = readTable(text)
  if (table === null) throw refusal
  const station = plainName(`${options['station'] ?? ''}`)
  // The table of one place has its name in every row.
  const isConstant = (_: string, at: number) =>
    station !== '' && table.rows.slice(1).every(({ fields }) => plainName(fields[at] ?? '') === station)
  const name = placeColumn ?? findPlaceColumn(table) ?? table.names.find(isConstant) ?? null
  const column = name === null ? -1 : table.names.map(plainName).indexOf(plainName(`${name}`))
  if (column < 0) {
    if (!REPEATED.includes(refusal.code)) throw refusal
    const advice = 'If a column tells places apart, name it with placeColumn='
    throw new Refusal(refusal.code, `${refusal.message}. ${advice}`, refusal.details)
  }
  const names = table.names.map((one, at) => (at === column ? 'station' : plainName(one) === 'station' ? '' : one))
  // The lines above the header can state codes for missing values.
  const head = text.split('\n', table.headerLine - 1)
  const rows = table.rows.map(({ line, fields }) => ({ line: line - head.length, fields }))
  const renamed = [...head, new TextDecoder().decode(tableBytes(names, rows))].join('\n')
  return parse(new TextEncoder().encode(renamed), others)
}
