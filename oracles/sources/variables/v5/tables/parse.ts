/** Reads one input of a variable that has the reader `csv`. */
import { spanOf } from '../../../../models/series/periods.ts'
import { formatDay, SECONDS_PER_DAY } from '../../../../shared/calendar.ts'
import { format, isDecimal, scale } from '../../../../shared/decimal.ts'
import { tableText } from '../../../../shared/intake/table-text.ts'
import { isZip } from '../../../../shared/intake/zip.ts'
import { readParams } from '../../../../shared/params.ts'
import type { ReadDataset } from '../../../../shared/reading.ts'
import { Refusal } from '../../../../shared/refusal.ts'
import { withRClimDex } from '../../../../shared/table/v2/headers.ts'
import { withPlaceColumn } from '../../../../shared/table/v2/place-column.ts'
import { findColumns, withFields } from '../../../../shared/table/v3/columns.ts'
import type { Dataset, Observation, Params } from '../../../../types.ts'
import { isWeekName } from '../../../series/v6/weeks.ts'
import { FALLBACK } from '../../names.ts'
import { defaultQuantity } from '../../v2/quantities.ts'
import { withoutRepeatedRows } from '../../v3/repeated.ts'
import { withoutThousands } from '../../v3/thousands.ts'
import { readTable, type TableReading } from './table.ts'

/** Earlier names of the reader `csv`, and the variable whose column each looks for. */
const EARLIER_NAMES: ReadonlyMap<unknown, string> = new Map([
  ['temperature-csv', 'tmax'],
  ['river-csv', 'level'],
])
/** How a table refuses a row that comes twice. */
const OF_REPEATED_ROWS = ['duplicate-time', 'duplicate-date', 'out-of-order']
/** An evidence pack holds the digits of a value in 64 bits. */
const MAX_UNITS = 0x7fff_ffff_ffff_ffffn

export const isTableReader = (reader: unknown): boolean => reader === 'csv' || EARLIER_NAMES.has(reader)

/** Whether an error is about the data, and not about the feed's options. */
export const isOfData = (error: unknown): error is Refusal =>
  error instanceof Refusal && !['bad-param', 'unknown-param'].includes(error.code)

/** @param settings the options of the part, with its `reader` @throws Refusal */
export function parseTable(bytes: Uint8Array, { finalAfterDays = 0, ...settings }: Params, part: string): ReadDataset {
  const openDays = readParams({ finalAfterDays }, ['finalAfterDays']).integer('finalAfterDays', { min: 0, max: 10_000 })
  const variable = EARLIER_NAMES.get(settings['reader']) ?? part.replace(FALLBACK, '')
  const read = settings['reader'] === 'csv' ? readMarked : readDistinct
  const { dataset, understood } = read(bytes, settings, variable)
  if (isWeekName(`${settings['date'] ?? ''}`) && dataset.coverage.from?.length === 'YYYY-MM'.length)
    throw new Refusal('bad-param', 'a table by the week needs the reader series, which does not take 202405 for May', {
      param: 'date',
    })
  const fitting = withShortValues(dataset)
  return withFields(openDays === 0 ? fitting : withOpenDays(fitting, openDays), { understood })
}

/** 1.900 can be 1900. The option `decimalMark` says it, or else the other values may show it. */
function readMarked(bytes: Uint8Array, { decimalMark: stated = null, ...settings }: Params, variable: string) {
  if (stated !== null && stated !== '.' && stated !== ',')
    throw new Refusal('bad-param', 'decimalMark must be "." or ","', { param: 'decimalMark' })
  const attempt = (table: Uint8Array): TableReading | Refusal => {
    try {
      return readDistinct(table, settings, variable)
    } catch (error) {
      if (isOfData(error)) return error
      throw error
    }
  }
  let read = attempt(bytes)
  const isClear = stated === null && !(read instanceof Refusal) && read.withoutGroups === bytes
  try {
    const text = isClear || isZip(bytes) ? '' : tableText(bytes)
    const plain = withoutThousands(text, variable, settings, stated)
    if (plain && plain.text !== text) read = attempt(new TextEncoder().encode(plain.text))
    if (plain?.mark && !(read instanceof Refusal))
      read = { ...read, understood: `${read.understood}; its decimal mark is "${plain.mark}"` }
  } catch (error) {
    // The first reading has judged everything else.
    if (!(error instanceof Refusal) || error.code === 'ambiguous-number') throw error
  }
  if (read instanceof Refusal) throw read
  return read
}

/** Rows that are equal in every field count once. Rows of one time that differ are still refused. */
function readDistinct(bytes: Uint8Array, settings: Params, variable: string): TableReading {
  const { reader: _, dataset: __, quantity: stated, ...options } = settings
  const quantity = `${stated ?? defaultQuantity(variable)}`
  const readPlace = (input: Uint8Array) =>
    withRClimDex(input, table =>
      withPlaceColumn(table, options, (rows, own) => readTable(rows, own, quantity, variable)),
    )
  try {
    return readPlace(bytes)
  } catch (error) {
    if (!(error instanceof Refusal) || !OF_REPEATED_ROWS.includes(error.code) || isZip(bytes)) throw error
    const { text, count } = withoutRepeatedRows(tableText(bytes))
    if (count === 0) throw error
    const again = readPlace(new TextEncoder().encode(text))
    return { ...again, understood: `${again.understood}; repeated rows that count once: ${count}` }
  }
}

const isLong = ({ value }: Pick<Observation, 'value'>): boolean =>
  value !== null && value.length > 19 && isDecimal(value)

function withShortValues(dataset: Dataset): Dataset {
  if (!(findColumns(dataset)?.readings ?? dataset.observations).some(isLong)) return dataset
  const observations = dataset.observations.map(one => (isLong(one) ? { ...one, value: shorten(`${one.value}`) } : one))
  return { observations, coverage: dataset.coverage }
}

/** Rounds away the decimals that do not fit. */
function shorten(value: string): string {
  let decimals = value.length - value.indexOf('.') - 1
  while (scale(value.replace('-', ''), decimals) > MAX_UNITS) decimals--
  return format(scale(value, decimals), decimals)
}

/** As in a series, the days count back from the end of the newest period that has a value. */
function withOpenDays(dataset: Dataset, openDays: number): Dataset {
  const { observations, coverage } = dataset
  const [newest, last] = [observations.findLast(({ value }) => value !== null), observations.at(-1)]
  if (newest === undefined || last === undefined || coverage.to === null)
    return { ...dataset, coverage: { ...coverage, to: coverage.from } }
  const stated = spanOf(coverage.to).from
  // A table of dekads ends with its newest value already. One of days or months ends with its last row.
  const end = stated === spanOf(last.time).to ? spanOf(newest.time).to : stated
  return { ...dataset, coverage: { ...coverage, to: formatDay(Math.floor(end / SECONDS_PER_DAY) - openDays) } }
}
