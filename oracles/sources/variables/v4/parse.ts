import { spanOf } from '../../../models/series/periods.ts'
import { formatDay, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { isZip } from '../../../shared/intake/zip.ts'
import { readParams } from '../../../shared/params.ts'
import { partsOf } from '../../../shared/parts.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Dataset, Params } from '../../../types.ts'
import { explain, prepare } from '../../series/v6/prepare.ts'
import { isWeekName } from '../../series/v6/weeks.ts'
import { findInputPart } from '../names.ts'
import { parse as parseThird } from '../v3/parse.ts'

export { merge } from '../parse.ts'

type Input = ReturnType<typeof parseThird>
/** Reads an input as version 2.1.0 does, with other options for its part. */
type Read = (bytes: Uint8Array, own: Params) => Input

/** The readers of tables by day, dekad, month or year. */
const TABLES = ['csv', 'temperature-csv', 'river-csv', 'yield-csv', 'ghcn-daily']
const DECIMAL_MARK = /; its decimal mark is "[.,]"$/

/** As version 2.1.0. The reader `series` has the options of the source `series` 4.0.0, and every table takes `finalAfterDays`. @throws Refusal */
export function parse(bytes: Uint8Array, options: Params, name = ''): Input {
  const part = findInputPart(name)
  const own = partsOf(options).get(part)
  if (own === undefined || bytes.length === 0) return parseThird(bytes, options, name)
  const others = Object.entries(options).filter(([key]) => !key.startsWith(`${part}.`))
  const read: Read = (table, settings) => {
    const named = Object.entries(settings).map(([key, value]) => [`${part}.${key}`, value] as const)
    return parseThird(table, Object.fromEntries([...others, ...named]), name)
  }
  try {
    if (own['reader'] === 'series') return parseSeries(bytes, own, read)
    return TABLES.includes(`${own['reader']}`) ? parseTable(bytes, own, read) : read(bytes, own)
  } catch (error) {
    if (!(error instanceof Refusal) || ['bad-param', 'unknown-param'].includes(error.code)) throw error
    // A fallback may stand in, which only `merge` knows.
    return { ...read(new Uint8Array(), own), read: error, understood: `${part}: not read: ${error.message}` }
  }
}

function parseSeries(bytes: Uint8Array, own: Params, read: Read): Input {
  const stated = own['decimalMark']
  const isWorkbook = isZip(bytes)
  const prepared = prepare(bytes, own, !isWorkbook && (stated === '.' || stated === ',') ? stated : null)
  // The text of a workbook has decimal points, as scaled numbers have.
  const hasPoints = prepared.isScaled || (isWorkbook && prepared.bytes !== bytes)
  const input = read(prepared.bytes, hasPoints ? { ...prepared.options, decimalMark: '.' } : prepared.options)
  if (input.read instanceof Refusal) throw explain(input.read, prepared)
  const mark = hasPoints ? '' : (DECIMAL_MARK.exec(input.understood)?.[0] ?? '')
  return { ...input, understood: input.understood.replace(DECIMAL_MARK, '') + prepared.remark + mark }
}

function parseTable(bytes: Uint8Array, { finalAfterDays = 0, ...own }: Params, read: Read): Input {
  const openDays = readParams({ finalAfterDays }, ['finalAfterDays']).integer('finalAfterDays', { min: 0, max: 10_000 })
  const input = read(bytes, own)
  if (input.read instanceof Refusal) return input
  if (isWeekName(`${own['date'] ?? ''}`) && input.observations[0]?.time.length === 'YYYY-MM'.length)
    throw new Refusal('bad-param', 'a table by the week needs the reader series, which does not take 202405 for May', {
      param: 'date',
    })
  return openDays === 0 ? input : { ...input, read: withOpenDays(input.read, openDays) }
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
