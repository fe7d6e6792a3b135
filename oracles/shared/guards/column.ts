import { decimalMarkOf, plainNumber } from '../intake/numbers.ts'
import { tableText } from '../intake/table-text.ts'
import { excerpt, Refusal } from '../refusal.ts'
import { codeTest, refuseCodes, statedCodes } from './codes.ts'
import { type Unit, unitInName, unitNamed } from './units.ts'

/** The column of measurements of a table. */
export interface Column {
  header: string
  /** `unit` is the cell of a column of units; empty if there is none. */
  cells: readonly { line: number; time: string; value: string; unit: string }[]
}

/** A name for a column of units. */
export const UNIT_COLUMN = /^(?:units?|unit[ _]?name|unit[ _]of[ _]measure|uom|einheit|unité|unidad)$/

/** The row below a header that has the units, as loggers write it. */
export const isUnitRow = ({ time, value }: { time: string; value: string }): boolean =>
  !/\d/.test(time) && unitNamed(value.replace(/[()[\]]/g, '')) !== null

/**
 * The unit that a table states: in the name of the column, in a row below it, or in a column beside it. Null if it states none.
 * @throws Refusal `wrong-unit` if it states several, or one of another dimension
 */
export function statedUnit({ header, cells }: Column, dimension: string): Unit | null {
  const texts = new Set(cells.map(cell => (isUnitRow(cell) ? cell.value.replace(/[()[\]]/g, '') : cell.unit)))
  const units = [unitInName(header, dimension), ...[...texts].map(unitNamed)].filter(unit => unit !== null)
  const [first] = units
  if (first === undefined) return null
  const other = units.find(({ name }) => name !== first.name)
  if (other !== undefined)
    throw new Refusal('wrong-unit', `${excerpt(header)} is in ${first.name} and in ${other.name}: give it in one unit`)
  if (first.dimension === dimension) return first
  throw new Refusal(
    'wrong-unit',
    `${excerpt(header)} is in ${first.name}, which is no ${dimension}: choose another column with value=`,
  )
}

/** @throws Refusal `wrong-unit` if somebody has named another unit than the table does */
export function requireUnit(header: string, stated: Unit | null, asked: string): void {
  if (stated !== null && asked !== '' && unitNamed(asked)?.name !== stated.name)
    throw new Refusal('wrong-unit', `${excerpt(header)} is in ${stated.name} here: leave unit=${asked} out`, {
      param: 'unit',
    })
}

/**
 * The texts of a column, with codes for missing values made empty: those that were named, and those that the head of the table names.
 * @param missing codes with commas between them
 * @throws Refusal `implausible` for a code that nobody has named
 */
export function withoutCodes(bytes: Uint8Array, cells: readonly { line: number; value: string }[], missing: string) {
  const head = tableText(bytes).split('\n', (cells[0]?.line ?? 1) - 1)
  const isCode = codeTest([...missing.split(','), ...statedCodes(head.join('\n'))])
  const mark = decimalMarkOf(cells)
  const read = cells.map(({ line, value }) => {
    const number = plainNumber(value, mark)
    return isCode(value) || isCode(number ?? value) ? { line, text: '', number: null } : { line, text: value, number }
  })
  refuseCodes(read)
  return read
}

/** A plain table for an earlier version of a parser to read. Rows keep the numbers of their lines. */
export function tableBytes(header: readonly string[], rows: readonly { line: number; fields: readonly string[] }[]) {
  const quoted = (fields: readonly string[]) =>
    fields.map(field => `"${field.replaceAll('"', '""').replace(/\s/g, ' ')}"`).join(',')
  const lines = Array.from({ length: rows.at(-1)?.line ?? 1 }, () => '')
  lines[0] = quoted(header)
  for (const { line, fields } of rows) lines[line - 1] = quoted(fields)
  return new TextEncoder().encode(`${lines.join('\n')}\n`)
}
