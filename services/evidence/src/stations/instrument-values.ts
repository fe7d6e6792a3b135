import { inputError } from '@nexus/kit/errors'
import { plainNumber } from '@nexus/kit/tables/numbers'
import type { InstrumentTable } from './instrument.ts'
import { type Decimal, decimalShown, markOf } from './instrument-marks.ts'
import { type Fault, placeOf, type TimedRow } from './instrument-times.ts'
import { NUMBER_AND_UNIT, statedUnit, unitIn, whichUnit } from './instrument-units.ts'
import { continues, type Flag, type FlagColumn, findFlagColumns, isBadFlag, isErrorCode } from './quality.ts'
import { isRegister, METRICS, type Metric } from './signed/reading.ts'
import { rangeOf, requireUnit, stateOf, type Unit } from './units.ts'

export interface ColumnOfValue {
  metric: Metric
  column: string
  /** The column counts up, or `daily` from midnight on. */
  isTotal?: boolean | 'daily' | undefined
  /** Of the number after `scale`. Left out: as the file says. */
  unit?: string | undefined
  scale?: string | undefined
  /** The whole name of the column. Mappings of earlier releases have none. */
  header?: string | undefined
  /** What stands before the decimals. It settles numbers such as 18.200. */
  decimal?: Decimal | undefined
  /** Numbers that mean "no value". */
  missing?: readonly number[] | undefined
  /** The column that judges this one. Left out, such columns are found by their names. */
  quality?: { column: string; good: readonly Flag[] } | undefined
}

/** A number as the file has it; null for no value. */
export interface Cell {
  line: number
  at: number
  value: string | null
  /** Why it has none. */
  reason?: string | undefined
}

/** No interval has so much rain. */
const MAX_AMOUNT = 999

/** The unit of a column's numbers, after its scale. @throws NexusError `which-unit`, `unknown-unit` */
export function unitOfColumn(table: InstrumentTable, place: number, value: ColumnOfValue): Unit {
  const { metric, unit, scale = '1' } = value
  const name = table.columns[place] ?? ''
  const stated = statedUnit(table, place, metric)
  if (unit !== undefined) {
    const given = requireUnit(metric, unit)
    if (stated.kind === 'foreign' && stated.text === table.unitsAbove?.[place] && Number(scale) === 1)
      throw inputError('which-unit', `"${name}" is in ${stated.text}, not in ${given.name}`, { metric })
    if (stated.kind === 'known' && stated.unit.name !== given.name)
      throw inputError('which-unit', `"${name}" is in ${stated.unit.name}, not in ${given.name}`, { metric })
    return given
  }
  const signed = requireUnit(metric, METRICS[metric].unit)
  const isScaled = Number(scale) !== 1
  // earlier releases did not read the lines above a table, so a scale is the whole conversion
  if (isScaled && table.unitsAbove?.[place] && statedUnit({ ...table, unitsAbove: [] }, place, metric).kind === 'none')
    return signed
  // Without `unit`, a scale gives the signed unit. Only inches of rain and degrees are converted before it.
  if (stated.kind === 'known')
    return isScaled && metric !== 'temperature' && !(metric === 'rain' && stated.unit.name === 'in')
      ? signed
      : stated.unit
  if (stated.kind === 'foreign' && !isScaled) throw whichUnit(metric, name, `has the unknown unit "${stated.text}"`)
  if (metric !== 'running' && rangeOf(metric)) throw whichUnit(metric, name, 'has no unit')
  return signed
}

const partsOf = (rows: readonly TimedRow[], place: number) =>
  rows.map(({ cells }) => NUMBER_AND_UNIT.exec((cells[place] ?? '').normalize('NFKC')))

/** The decimal mark that a column shows. A later file may have only numbers such as 1.005. */
export const decimalOfColumn = (rows: readonly TimedRow[], place: number): Decimal | undefined =>
  decimalShown(partsOf(rows, place).map(parts => ({ line: 0, value: parts?.[1] ?? '' })))

/** @returns the cells of the rows that have one, and the lines whose cell cannot be read. @throws NexusError, Refusal `ambiguous-number` */
export function cellsOfColumn(
  table: InstrumentTable,
  rows: readonly TimedRow[],
  place: number,
  { metric, isTotal, header, decimal, scale = '1', missing = [], quality }: ColumnOfValue,
): { cells: Cell[]; faults: Fault[] } {
  const stated = statedUnit(table, place, metric)
  const parts = partsOf(rows, place)
  const { delimiter } = table
  // Mappings of earlier releases go on with a decimal point, unless their scale says that the numbers are large.
  const keepsPoint = header === undefined && Number(scale) > 0.01
  const numbers = rows.map(({ line }, i) => ({ line, value: parts[i]?.[1] ?? '' }))
  // between commas, a point is decimal unless the column also has numbers such as 980 or "1,5"
  const isOpen = delimiter !== ',' || numbers.some(({ value }) => /^[1-9]\d\d$|,/.test(value))
  const mayGroup = delimiter !== undefined && (isRegister(metric) || (isOpen && !keepsPoint))
  const mark = markOf(numbers, decimal, mayGroup)
  const isOwnUnit = (text?: string) =>
    text === undefined ||
    (stated.kind === 'known' ? stated.unit.name : stated.kind === 'foreign' ? undefined : METRICS[metric].unit) ===
      unitIn(metric, text)?.name
  const faults: Fault[] = []
  let [earlier, before] = [Number.NaN, Number.NaN]
  const numberIn = (text: string, i: number, line: number): string | null => {
    if (table.missing.includes(text) || !/\p{Nd}/u.test(text)) return null
    const [, digits = '', unit] = parts[i] ?? []
    const number = isOwnUnit(unit) ? plainNumber(digits, mark) : null
    if (number === null) faults.push({ line, reason: `"${text.slice(0, 40)}" is no value of ${metric}` })
    if (number === null || missing.includes(Number(number))) return null
    const value = Number(number)
    if (metric === 'rain' && (value < 0 || (!isTotal && value >= MAX_AMOUNT))) return null
    if (isErrorCode(number, metric) && !continues(before, value, earlier)) return null
    earlier = before
    before = value
    return number
  }
  const flags: FlagColumn[] = quality
    ? [{ place: placeOf(table.columns, quality.column, 'the quality'), isBad: cell => isBadFlag(cell, quality.good) }]
    : findFlagColumns(table.columns, place)
  const cells = rows.flatMap(({ line, at, cells: all }, i): Cell[] => {
    const text = all[place]
    if (text === undefined) {
      faults.push({ line, reason: 'it is broken off' })
      return []
    }
    const flag = flags.find(one => one.isBad(all[one.place] ?? ''))?.place
    if (flag !== undefined)
      return [{ line, at, value: null, reason: `"${table.columns[flag]}" is "${all[flag] ?? ''}"` }]
    const value = metric === 'running' ? (stateOf(text) ?? null) : numberIn(text, i, line)
    return [
      value === null ? { line, at, value, reason: `"${text.slice(0, 40)}" is no measurement` } : { line, at, value },
    ]
  })
  return { cells, faults }
}
