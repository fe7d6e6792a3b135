import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import { hasSeveralSensors, type InstrumentTable } from './instrument.ts'
import { windowIn } from './instrument-kinds.ts'
import { placeOfValue, type TimedRow, type TimeMap, timedRows, usualInterval } from './instrument-times.ts'
import { type ColumnOfValue, cellsOfColumn, unitOfColumn } from './instrument-values.ts'
import type { Metric } from './signed/reading.ts'
import { toSignedUnit, type Unit } from './units.ts'

/** Which column is what. It is asked once and kept. */
export interface ColumnMap extends TimeMap {
  /** Loggers stamp the end of an interval, people often its beginning. */
  stamp?: 'end' | 'begin' | undefined
  values: readonly ColumnOfValue[]
}

export interface InstrumentReading {
  /** Unix seconds: the end of the interval. */
  at: number
  metric: Metric
  /** Decimal text in the unit of the metric; null for no value. */
  value: string | null
}

const OF_GAUGES = {
  rain: /(?<!\b[dg]|ter)rain|precip|niederschlag|pluvio|pluie|lluvia|chuva|regen|^pr\d*m\b/,
  temperature: /^(?:air[ _]?te?mp|temp(?:erature)? out|taavg|temp(?:erature)?\b)/,
  battery: /^(?:batt|vbatt)/,
  level: /^(?:(?:water|river)[ _]?level|stage|level|wasserstand)/,
  down: /^(?:minutes ?down|down ?time)/,
}
const NAMES: Readonly<Record<Metric, RegExp>> = {
  ...OF_GAUGES,
  energy: /energy|(?<![a-z])[km]?wh(?![a-z])/,
  power: /power(?![ _]?factor)/,
  volume: /volume|totali[sz]er/,
  flow: /flow/,
  running: /running|run[ _]?stat|pump[ _]?(?:on|stat)/,
}
/** Columns about a value. */
const NO_VALUE = /rate\b|intensit|duration|flag|quality/
/** These are, too, but for the state of a machine. */
const STATUS = /status|\b(?:qc|valid)\b/
const SINCE_MIDNIGHT = /today|since ?midnight|daily ?total/i

/** A column that counts tips, each of which is some rain. */
export const tipsIn = ({ columns }: InstrumentTable): string | undefined =>
  columns.find(name => /^events?\b.*\bunits\b|^(?:number of )?tips\b/i.test(name))

/** The only column that is no time, where columns have no names. */
export const onlyValueIn = ({ columns }: InstrumentTable): string | undefined =>
  columns.length <= 3 && columns.every(name => /^\d$/.test(name)) ? columns.at(-1) : undefined

/** The columns whose names say this metric. */
export function columnsNamed({ columns }: InstrumentTable, metric: Metric): string[] {
  const isOther = (name: string) => metric !== 'flow' && NO_VALUE.test(name.replaceAll('_', ' '))
  const isStatus = (name: string) => metric !== 'running' && STATUS.test(plainName(name).replaceAll('_', ' '))
  const some = columns.filter(
    name => !isStatus(name) && NAMES[metric].test(plainName(name)) && !isOther(plainName(name)),
  )
  // rain of the last hour and of the last day are one gauge
  const windows = some.map(name => windowIn(name) ?? Number.NaN)
  const shortest = some.filter((_, i) => windows[i] === Math.min(...windows))
  return metric === 'rain' && shortest.length > 0 ? shortest : some
}

/** Finds the columns of a gauge, and the wanted ones, by their names. @throws NexusError `which-column`, with the columns to choose from */
export function columnsOf(table: InstrumentTable, wanted: readonly Metric[] = ['rain']): ColumnMap['values'] {
  const metrics = new Set([...(Object.keys(OF_GAUGES) as Metric[]), ...wanted]) // its keys are metrics
  const values = [...metrics].flatMap((metric): ColumnOfValue[] => {
    const some = columnsNamed(table, metric)
    const [column = ''] = some
    const isDaily = metric === 'rain' && SINCE_MIDNIGHT.test(column)
    if (some.length === 1) return [isDaily ? { metric, column, isTotal: 'daily' } : { metric, column }]
    if (!wanted.includes(metric) || (some.length === 0 && wanted.length > 1)) return []
    throw whichColumn(metric, some.length === 0 ? table.columns : some)
  })
  if (values.length === 0) throw whichColumn(wanted[0] ?? 'rain', table.columns)
  return values
}

const whichColumn = (metric: Metric, columns: readonly string[]) =>
  inputError('which-column', `which column is the ${metric}? Add --${metric} and one of: ${columns.join(' | ')}`, {
    metric,
    columns,
  })

/**
 * @returns the readings in the order of time, and the lines that are none
 * @throws NexusError `which-column`, `which-dates`, `which-unit`, `bad-zone`; Refusal `ambiguous-number`
 */
export function readingsIn(
  table: InstrumentTable,
  map: ColumnMap,
): { readings: InstrumentReading[]; badLines: number[] } {
  const { rows, faults } = timedRows(table, map)
  const interval = map.stamp === 'begin' ? usualInterval(rows) : 0
  const badLines = new Set(faults.map(({ line }) => line))
  const readings = map.values.flatMap(one => {
    const { metric, column } = one
    const place = placeOfValue(table, column, metric)
    const unit = unitOfColumn(table, place, one)
    const found = seriesOf(table, rows, place, one)
    for (const { line } of found.faults) badLines.add(line)
    return found.cells.map(({ at, value }) => ({ at: at + interval, metric, value: inUnit(value, metric, unit) }))
  })
  return { readings: readings.sort((a, b) => a.at - b.at), badLines: [...badLines].sort((a, b) => a - b) }
}

/** Converted degrees keep two decimals. */
export function inUnit(value: string | null, metric: Metric, unit: Unit): string | null {
  if (value === null) return null
  const signed = toSignedUnit(value, unit)
  return metric === 'temperature' && unit.zero !== undefined ? Number(signed).toFixed(2) : signed
}

/** HOBO loggers write a row for each event, and leave the other columns of that row empty. */
export const isEventLog = (table: InstrumentTable): boolean =>
  tipsIn(table) !== undefined || table.columns.some(name => /\(LGR S\/N/i.test(name))

/** The numbers of a column. In a log of events, an empty cell is no reading, or a count that has not changed. */
export function seriesOf(table: InstrumentTable, rows: readonly TimedRow[], place: number, value: ColumnOfValue) {
  const isWritten = ({ cells }: TimedRow) => cells[place] !== ''
  if (hasSeveralSensors(table)) return cellsOfColumn(table, rows.filter(isWritten), place, value)
  if (!isEventLog(table)) return cellsOfColumn(table, rows, place, value)
  const found = cellsOfColumn(table, rows.filter(isWritten), place, value)
  if (value.metric !== 'rain' || !value.isTotal) return found
  const written = new Map(found.cells.map(cell => [cell.line, cell]))
  const first = found.cells[0]?.value ?? null
  // before the first tip of all, the count was 0; a file that begins later does not say what it was
  let count = first !== null && Number(first) <= 1 ? '0' : undefined
  let isKnown = true
  const cells = rows.flatMap(row => {
    const cell = written.get(row.line)
    if (cell) [count, isKnown] = [cell.value ?? undefined, cell.value !== null]
    if (isWritten(row)) return cell ? [cell] : []
    return count === undefined && isKnown ? [] : [{ line: row.line, at: row.at, value: count ?? null }]
  })
  return { cells, faults: found.faults }
}
