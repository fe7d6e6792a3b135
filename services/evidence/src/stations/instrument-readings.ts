import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { type DateOrder, dateOrderOf } from '@nexus/kit/tables/dates'
import { plainName } from '@nexus/kit/tables/dialect'
import { plainNumber } from '@nexus/kit/tables/numbers'
import { columnNamed, type InstrumentTable } from './instrument.ts'
import type { Metric } from './signed/reading.ts'
import { parseOffset, timestampReader } from './timestamps.ts'

/** Which column is what. It is asked once and kept. */
export interface ColumnMap {
  /** Of date and time. Found by their names if left out. */
  time?: readonly string[] | undefined
  zone?: string | undefined
  dates?: DateOrder | undefined
  /** Loggers stamp the end of an interval, people often its beginning. */
  stamp?: 'end' | 'begin' | undefined
  values: readonly ColumnOfValue[]
}

export interface ColumnOfValue {
  metric: Metric
  column: string
  /** The column counts up, or `daily` from midnight on. */
  isTotal?: boolean | 'daily' | undefined
}

export interface InstrumentReading {
  /** Unix seconds: the end of the interval. */
  at: number
  metric: Metric
  /** Decimal text in the unit of the metric; null for no value. */
  value: string | null
}

const NAMES: Readonly<Partial<Record<Metric, RegExp>>> = {
  rain: /rain(?! ?rate)|precip|niederschlag|pluvio|pluie|lluvia|chuva|regen|^pr\d*m\b/,
  temperature: /^(?:air ?te?mp|temp(?:erature)? out|taavg|temp\b)/,
  battery: /^(?:batt|vbatt)/,
  level: /^(?:water ?level|stage|level|wasserstand)/,
  down: /^(?:minutes ?down|down ?time)/,
}
const SINCE_MIDNIGHT = /today|since ?midnight|daily ?total/i
const TIME_NAME = /^(?:timestamp|date|time\b|datum|zeit|uhrzeit|fecha|data\b|hora|heure|[dt]$)/

/** A column that counts tips, each of which is some rain. */
export const tipsIn = ({ columns }: InstrumentTable): string | undefined =>
  columns.find(name => /^events?\b.*\bunits\b|^(?:number of )?tips\b/i.test(name))

/** The only column that is no time, where columns have no names. */
export const onlyValueIn = ({ columns }: InstrumentTable): string | undefined =>
  columns.length <= 3 && columns.every(name => /^\d$/.test(name)) ? columns.at(-1) : undefined

/** Finds the columns by their names. @throws NexusError `which-column`, with the columns to choose from */
export function columnsOf({ columns }: InstrumentTable, wanted: readonly Metric[] = ['rain']): ColumnMap['values'] {
  const values = (Object.keys(NAMES) as Metric[]).flatMap((metric): ColumnOfValue[] => {
    const some = columns.filter(name => NAMES[metric]?.test(plainName(name)))
    const [column = ''] = some
    if (some.length === 1) return [{ metric, column, ...(SINCE_MIDNIGHT.test(column) ? { isTotal: 'daily' } : {}) }]
    if (!wanted.includes(metric) || (some.length === 0 && wanted.length > 1)) return []
    throw whichColumn(metric, some.length === 0 ? columns : some)
  })
  if (values.length === 0) throw whichColumn(wanted[0] ?? 'rain', columns)
  return values
}

const whichColumn = (metric: Metric, columns: readonly string[]) =>
  inputError('which-column', `which column is the ${metric}? Add --${metric} and one of: ${columns.join(' | ')}`, {
    ...{ metric, columns },
  })

/** @returns the readings in the order of time, and the lines that are none. @throws NexusError `which-column`, `which-dates`, `bad-zone` */
export function readingsIn(
  table: InstrumentTable,
  map: ColumnMap,
): { readings: InstrumentReading[]; badLines: number[] } {
  const { columns, rows, missing } = table
  const placeOf = (name: string, what: string) => {
    const at = columnNamed(columns, name)
    if (at !== undefined) return at
    throw inputError('which-column', `there is no column "${name}" for ${what}: use one of ${columns.join(' | ')}`)
  }
  const times = map.time ? map.time.map(name => placeOf(name, 'the time')) : timeColumns(table)
  const values = map.values.map(({ metric, column }) => {
    const at = placeOf(column, metric)
    return { metric, at, toUnit: converterOf(metric, columns[at] ?? '') }
  })
  const textOf = (cells: readonly string[]) => plainTime(times.map(at => cells[at] ?? '').join(' '))
  const order = map.dates ?? orderOf(rows.map(({ line, cells }) => ({ line, date: textOf(cells) })))
  const toSeconds = timestampReader(parseOffset(map.zone ?? table.zone ?? 'UTC'), order)
  const badLines: number[] = []
  const readings = rows.flatMap(({ line, cells }) => {
    const at = toSeconds(textOf(cells))
    if (at === null) {
      badLines.push(line)
      return []
    }
    return values.flatMap(({ metric, at: place, toUnit }): InstrumentReading[] => {
      const cell = cells[place]
      if (cell === undefined) {
        badLines.push(line) // a power cut has broken it off
        return []
      }
      return [{ at, metric, value: missing.includes(cell) ? null : toUnit(cell) }]
    })
  })
  const sorted = readings.sort((a, b) => a.at - b.at)
  for (const { metric, isTotal } of map.values) if (isTotal) carryOn(sorted, metric)
  const interval = map.stamp === 'begin' ? usualInterval(sorted) : 0
  return { readings: sorted.map(one => ({ ...one, at: one.at + interval })), badLines }
}

/** Gauges that write a row only for each tip leave the count empty in other rows: it has not changed. It begins with 0. */
function carryOn(readings: InstrumentReading[], metric: Metric): void {
  let total = '0'
  for (const reading of readings)
    if (reading.metric === metric) {
      reading.value ??= total
      total = reading.value
    }
}

function timeColumns({ columns, rows }: InstrumentTable): number[] {
  const named = columns.flatMap((name, i) => (TIME_NAME.test(plainName(name)) ? [i] : []))
  const [first] = named
  if (first !== undefined) {
    const hasTime = /\d:\d|^\d{14}$/.test(rows[0]?.cells[first] ?? '')
    return hasTime ? [first] : named.slice(0, 2)
  }
  return /:/.test(rows[0]?.cells[1] ?? '') ? [0, 1] : [0] // a file without names
}

/** As people and programs write it: 20261215001000, 261215 001000, 12/15/26 and "As of 11:00 PM, Thu Jul 09 2020". */
function plainTime(written: string): string {
  const text = written.normalize('NFKC').trim()
  const spoken = /^as of (\d{1,2}:\d{2} [AP]M), \w{3} (\w{3}) (\d{1,2}) (\d{4})/i.exec(text)
  if (spoken) return `${spoken[2]} ${spoken[3]} ${spoken[4]} ${spoken[1]}`
  const digits = /^(\d{4}|\d{2})(\d{2})(\d{2}) ?(\d{2}):?(\d{2}):?(\d{2})?$/.exec(text)
  if (digits) {
    const [, year = '', month, day, hour, minute, second = '00'] = digits
    return `${year.padStart(4, '20')}-${month}-${day} ${hour}:${minute}:${second}`
  }
  return text.replace(/^(\d{1,2}[-/.]\d{1,2}[-/.])(\d{2})(?= |$)/, '$120$2')
}

function orderOf(cells: readonly { date: string; line: number }[]): DateOrder | null {
  try {
    return dateOrderOf(cells)
  } catch (error) {
    throw inputError(
      'which-dates',
      `${(error as Error).message.replace(/; add.*/, '')}: add --dates dmy or --dates mdy`,
    )
  }
}

type ToUnit = (cell: string) => string | null

/** Into mm, °C, V and m, by the unit in the name of the column or in the cell. */
function converterOf(metric: Metric, column: string): ToUnit {
  const name = plainName(column)
  return cell => {
    const [, text = '', unit = ''] = /^([-+]?[\d.,]+(?:e[-+]?\d+)?)\s*(\D*)$/i.exec(cell.normalize('NFKC')) ?? []
    const number = plainNumber(text, text.includes(',') && !text.includes('.') ? ',' : '.')
    if (number === null || (metric === 'rain' && Math.abs(Number(number)) >= 999)) return null
    const has = (pattern: RegExp) => pattern.test(unit) || (unit === '' && pattern.test(name))
    if (metric === 'rain' && has(/(?:^|[^a-z])in(?:ch|ches)?(?:$|[^a-z])/)) return times(number, '25.4')
    if (metric === 'temperature' && has(/°f|deg f|fahrenheit/)) return ((Number(number) - 32) / 1.8).toFixed(2)
    if (metric === 'temperature' && has(/(?:^|[^a-z])k(?:elvin)?$|tempk/)) return (Number(number) - 273.15).toFixed(2)
    return number
  }
}

function times(number: string, factor: string): string {
  const decimals = (number.split('.')[1]?.length ?? 0) + 1
  return trimDecimal(unscaleDecimal(scaleDecimal(number, decimals - 1) * scaleDecimal(factor, 1), decimals))
}

function usualInterval(readings: readonly InstrumentReading[]): number {
  const gaps = readings.flatMap(({ at }, i) =>
    at > (readings[i - 1]?.at ?? at) ? [at - (readings[i - 1]?.at ?? at)] : [],
  )
  return gaps.sort((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0
}
