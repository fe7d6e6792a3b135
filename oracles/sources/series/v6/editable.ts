/** Opens a table or JSON so that some of its fields can be rewritten. All else stays, so the earlier readers find the same lines, units and pages. */
import { withoutBrackets } from '../../../shared/guards/units.ts'
import { type Dialect, dialectOf, plainName } from '../../../shared/intake/dialect.ts'
import { readRecords } from '../../../shared/intake/records.ts'
import { Refusal } from '../../../shared/refusal.ts'
import { NumberText } from '../../usgs-geojson/number.ts'
import { scanJson } from '../../usgs-geojson/scan.ts'
import { type Node, parseJson } from '../../usgs-geojson/v2/json.ts'
import type { Row } from '../rows.ts'
import { type Document, type Layout, readDocument } from '../v3/document.ts'
import { isMatch } from '../v3/fhir.ts'
import { isList, isObject, nodeAt, textAt } from '../v3/nodes.ts'
import { readTime } from '../v3/times.ts'

/** The new text of a field in each row that changes. */
export type Edits = ReadonlyMap<Row, string>

export interface Editable {
  document: Document
  /** @returns the whole text, with the edits in this field. @throws Refusal for XML */
  rewrite(field: string, edits: Edits): string
}

export const encode = (text: string): Uint8Array => new TextEncoder().encode(text)
const isJson = (text: string): boolean => /^\s*[[{]/.test(text)

/** @throws Refusal */
export function openDocument(text: string, layout: Layout): Editable {
  let header = ''
  function isHeader(names: readonly string[]): boolean {
    header = names.join('\n')
    return layout.isHeader(names)
  }
  const document = readDocument(encode(text), { ...layout, isHeader })
  function rewrite(field: string, edits: Edits): string {
    if (isJson(text)) return rewriteJson(text, layout.rows, document.rows, field, edits)
    const dialect = /^\s*</.test(text) ? null : dialectOf(text, names => names.join('\n') === header)
    if (dialect !== null) return rewriteTable(text, dialect, field, edits)
    throw new Refusal(
      'not-in-xml',
      'such weeks and numbers are read from tables and JSON: ask the source for one of these',
    )
  }
  return { document, rewrite }
}

function rewriteTable(text: string, dialect: Dialect, field: string, edits: Edits): string {
  const byLine = new Map([...edits].map(([{ line }, value]) => [line, value]))
  const lines = text.split('\n')
  const quote = (cell: string) =>
    cell.includes(dialect.delimiter) || /["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
  let column: number | undefined
  readRecords(text, dialect, (fields, line) => {
    column ??= findColumn(fields.map(plainName), plainName(field))
    const value = byLine.get(line)
    if (value === undefined) return
    const record = fields.map((cell, n) => quote(n === column ? value : cell)).join(dialect.delimiter)
    for (const [n, part] of record.split('\n').entries()) lines[line - 1 + n] = part
  })
  return lines.join('\n')
}

/** `wind` also finds `wind (km/h)`. */
export const findColumn = (names: readonly string[], name: string): number =>
  (names.includes(name) ? names : names.map(withoutBrackets)).indexOf(name)

function rewriteJson(text: string, at: string, rows: readonly Row[], field: string, edits: Edits): string {
  const root = parseJson(text)
  const found = nodeAt(root, at)
  const cellOf = (row: Row, name: string) => (name === field ? edits.get(row) : undefined) ?? row.cell(name)
  if (isObject(found)) {
    // Its fields are columns: lists side by side, or values by their times.
    const column = Object.values(found).some(isList)
      ? rows.map(row => cellOf(row, field))
      : Object.fromEntries(rows.map(row => [row.cell('time'), cellOf(row, field)]))
    return stringify(root, found, { ...found, [field]: column })
  }
  const isBundle = at === 'entry' && textAt(root, 'resourceType') === 'Bundle'
  let next = 0
  const records = (isList(found) ? found : []).map((record): Node => {
    const row = isBundle && !isMatch(record) ? undefined : rows[next++]
    if (row === undefined) return record
    // A key that spells a whole path goes before the nested field.
    if (isObject(record)) return edits.has(row) ? { ...record, [field]: cellOf(row, field) } : record
    const names = [...(isList(record) ? record.keys() : []), ...row.names, field].map(String)
    return Object.fromEntries(names.map(name => [name, cellOf(row, name)]))
  })
  return stringify(root, found, records)
}

/** Writes JSON with one object or list replaced. Each number keeps its digits. */
function stringify(root: Node, replaced: Node | undefined, replacement: Node): string {
  function write(given: Node): string {
    const node = given === replaced ? replacement : given
    if (node instanceof NumberText) return node.text
    if (isList(node)) return `[${node.map(write).join()}]`
    if (!isObject(node)) return JSON.stringify(node)
    return `{${Object.entries(node).map(([key, one]) => `${JSON.stringify(key)}:${write(one)}`)}}`
  }
  return write(root)
}

/** Whether the key of a JSON object is a time. */
export const isTimeKey = (key: string): boolean => /^\d{10,13}$/.test(key) || readTime(key, null, 0) !== null

/**
 * Makes a list of `{ "2027-03-06": { "usd": 6 } }`, in which each record has its key as the field `date`.
 * @param value names a number that stands alone under its date
 * @returns any other text as it is. @throws Refusal
 */
export function withListedRecords(text: string, at: string, value: string): string {
  if (!isJson(text) || !/"[^"]{0,20}\d{4}[^"]{0,30}"\s*:|\{\s*\}/.test(text)) return text
  scanJson(text)
  const root = parseJson(text)
  const found = nodeAt(root, at)
  if (!isObject(found)) return text
  const entries = Object.entries(found)
  const hasTimes = (node: Node) => isObject(node) && Object.keys(node).some(key => /^\d{4}[\d-]*$/.test(key))
  if (!entries.every(([key, one]) => isTimeKey(key) && !isList(one) && !hasTimes(one))) return text
  if (entries.length === 0 && at === '') return text
  const records = entries.map(([date, one]) => ({ date, ...(isObject(one) ? one : { [value]: one }) }))
  return stringify(root, found, records)
}
