/** Finds the columns and the dated rows of a table of rain. */
import { type DateOrder, dateOrderOf, readDate } from '../../../shared/intake/dates.ts'
import { type RainRow, readRainRows } from '../../../shared/intake/rain-rows.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { isUnit, type Unit, unitNames } from '../../../shared/intake/units.ts'
import { readParams } from '../../../shared/params.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { type Conversion, conversionNamed } from '../../../shared/table/rain-products.ts'
import { type TidyTable, tidyTable } from '../../../shared/table/tidy.ts'
import { type DatedTable, tableOfRows } from '../../../shared/table/v3/dated-table.ts'
import { firstLines, scanTable, type TableLayout } from '../../../shared/table/v3/scan-table.ts'
import type { Params } from '../../../types.ts'
import { withGsodColumns } from './gsod.ts'

const OPTIONS = ['date', 'value', 'unit', 'missing', 'dates', 'station', 'sheet']
const HEAD_LINES = 20
const MIDNIGHT = /[T ]0?0:00(?::00(?:\.0+)?)?"?(?:[,;\t]|$)/

/** The lines of its rows are those of the tidy text. */
export interface Layout extends TableLayout, TidyTable {
  /** The unit that the option names, if it is one of a table. */
  unit: Unit | null
  /** The same, if it is one of a grid. */
  conversion: Conversion | null
  missing: readonly string[]
  dates: DateOrder | null
}

export interface RainTable {
  layout: Layout
  table: DatedTable
  /** Each time is the end of its day. */
  isStampedAtEnd: boolean
}

/** @throws Refusal */
export function readRainTable(bytes: Uint8Array, { stamp: stated = null, ...options }: Params): RainTable {
  const stamp = `${stated ?? ''}`
  const scanned = scanTable(bytes, {
    readLayout: lines => readLayout(lines, options),
    dates: `${options['dates'] ?? ''}`,
  })
  const whole = scanned === null || /prcp/i.test(scanned.layout.text) ? withGsodColumns(bytes) : bytes
  if (!['', 'end', 'begin'].includes(readParams({ stamp: stated }, ['stamp']).text('stamp', '')))
    throw new Refusal('bad-param', `stamp must be end or begin, not "${excerpt(stamp)}"`, { param: 'stamp' })
  const isScanned = scanned !== null && whole === bytes
  const isStampedAtEnd =
    stamp === 'end' || (stamp === '' && isLoggerTable(tableText(isScanned ? firstLines(bytes, HEAD_LINES) : whole)))
  if (isScanned) return { layout: scanned.layout, table: scanned.table, isStampedAtEnd }
  const layout = readLayout(whole, options)
  return { layout, table: withFileLines(layout, () => dateRows(layout.rows, layout.dates)), isStampedAtEnd }
}

/** Campbell's loggers number their records, and write the time at which a record ends. */
function isLoggerTable(text: string): boolean {
  const lines = text.split('\n', HEAD_LINES)
  const header = lines.findIndex(line => /^"?timestamp"?[,;\t]"?record"?[,;\t]/i.test(line))
  const rows = lines.slice(header + 1).filter(line => /^"?\d/.test(line))
  return header >= 0 && rows.length > 0 && rows.every(line => MIDNIGHT.test(line))
}

/** TOA5 has a line about the logger above the header, and one below the units that says how values were processed. Lines keep their numbers. */
function withoutLoggerLines(bytes: Uint8Array): Uint8Array {
  const text = tableText(bytes)
  if (!/^"?toa5"?,/i.test(text)) return bytes
  const lines = text.split('\n').map((line, n) => (n === 0 || n === 3 ? '' : line))
  return new TextEncoder().encode(lines.join('\n'))
}

function readLayout(bytes: Uint8Array, options: Params): Layout {
  const table = withoutLoggerLines(bytes)
  const read = readParams(options, OPTIONS)
  const given = (name: string): string | null => read.text(name, '') || null
  const said = given('unit')
  const conversion = said === null ? null : conversionNamed(said)
  const named = { date: given('date'), value: given('value') }
  const tidy = tidyTable(table, { ...named, sheet: given('sheet'), conversion, hasOwnUnit: said !== null })
  const station = given('station')
  if (station !== null && tidy.form?.stations === 'none')
    throw new Refusal(
      'no-station',
      `station=${excerpt(station)} has no effect: no column names places. Leave it out, or call the column with their names "station"`,
      { param: 'station' },
    )
  const unit = conversion === null ? said : null
  if (unit !== null && !isUnit(unit))
    throw new Refusal('wrong-unit', `unit "${excerpt(unit)}" is not one of: ${unitNames.join(', ')}`)
  const dates = given('dates')
  if (dates !== null && dates !== 'dmy' && dates !== 'mdy')
    throw new Refusal('bad-param', `dates must be dmy or mdy, not "${excerpt(dates)}"`)
  const missing = (given('missing') ?? '').split(',').filter(code => code !== '')
  const wanted = tidy.form?.cellsOf ? { date: 'date', value: tidiedName(tidy.text) || null } : named
  const { columns, rows } = withFileLines(tidy, () =>
    readRainRows(tableText(new TextEncoder().encode(tidy.text)), wanted, station),
  )
  return { ...tidy, columns, rows, unit, conversion, missing, dates }
}

/** The third column of a table that was made tidy. */
const tidiedName = (text: string): string =>
  text
    .slice(0, text.indexOf('\n'))
    .replace(/^[^,]*,date,"?|"$/g, '')
    .replaceAll('""', '"')

/** A refusal names the line of the file, and not that of the tidy text. */
export function withFileLines<T>({ lineOf }: TidyTable, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof Refusal) || error.line === null) throw error
    const line = lineOf(error.line)
    throw new Refusal(error.code, error.message.replace(/^line \d+/, `line ${line}`), { ...error.details, line })
  }
}

/** A table may begin with the newest row. Any other order is refused. */
function dateRows(rows: readonly RainRow[], asked: DateOrder | null): DatedTable {
  const order = asked ?? dateOrderOf(rows)
  const kind = readDate(rows[0]?.date ?? '', order)?.kind ?? 'day'
  const refuse = ({ line }: RainRow, code: string, what: string) => new Refusal(code, `line ${line}: ${what}`, { line })
  const dated = rows.map(row => {
    const date = readDate(row.date, order)
    if (date === null) {
      const advice = /^\d{5}$/.test(row.date) ? ': spreadsheets count days so; format the column as dates' : ''
      throw refuse(row, 'bad-date', `"${excerpt(row.date)}" is not a date such as 2023-03-01${advice}`)
    }
    if (date.kind !== kind) throw refuse(row, 'mixed-dates', `a ${date.kind} among ${kind}s`)
    return { ...row, position: date.position }
  })
  // Two rows show no order.
  if (dated.length > 2 && (dated[1]?.position ?? 0) < (dated[0]?.position ?? 0)) dated.reverse()
  for (const [n, row] of dated.entries()) {
    const before = dated[n - 1]
    if (before === undefined || before.position < row.position) continue
    if (before.position > row.position) throw refuse(row, 'out-of-order', `${excerpt(row.date)} is out of order`)
    const twice = before.date === row.date ? 'comes twice' : 'is a day that comes twice: give one sum a day'
    throw refuse(row, 'duplicate-date', `${excerpt(row.date)} ${twice}`)
  }
  return tableOfRows(kind, dated, rows)
}
