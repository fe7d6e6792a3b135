import { type DateOrder, dateOrderOf } from '../../../../oracles/shared/intake/dates.ts'
import { type Dialect, dialectOf, plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { plainNumber } from '../../../../oracles/shared/intake/numbers.ts'
import { readRecords, type Visit as VisitRecord } from '../../../../oracles/shared/intake/records.ts'
import { toMm } from '../../../../oracles/shared/intake/units.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { type Block, readBlocks } from './blocks.ts'
import { type LoggerColumns, loggerColumns, unitBelow } from './columns.ts'
import type { FileSummary, LoggerRecord, ReadSettings } from './file-records.ts'
import { readInstrumentFile } from './instrument-file.ts'
import { readSoundRecords } from './lines.ts'
import { type FlagColumn, findFlagColumns } from './quality.ts'
import { timestampReader } from './timestamps.ts'

export type { LoggerRecord }

/** Codes of loggers for a broken sensor, such as 7999, -9999 and 999.9. No interval has so much rain. */
const CODES_FROM = 999

/** Reads the records of one file, one at a time. @throws Refusal */
export async function readLoggerFile(
  path: string,
  settings: ReadSettings,
  visit: (reading: LoggerRecord) => void,
): Promise<FileSummary> {
  let isEmpty = true
  const summary = await readTable(path, settings, reading => {
    isEmpty = false
    visit(reading)
  })
  return isEmpty ? ((await readInstrumentFile(path, settings, visit)) ?? summary) : summary
}

async function readTable(
  path: string,
  settings: ReadSettings,
  visit: (reading: LoggerRecord) => void,
): Promise<FileSummary> {
  const summary = { hasRain: false, badLines: 0, firstBadLine: 0 }
  let [read, delimiter]: [ReadRow | null, Dialect['delimiter']] = [null, ',']
  for await (const block of readBlocks(path)) {
    let headerLine = 1
    if (read === null) {
      const found = openTable(path, block, settings)
      if (found === null) return summary
      summary.hasRain = true
      ;({ read, delimiter } = found)
      headerLine = found.headerLine + 1
    }
    const readRow = read
    const leaveOut = (line: number) => {
      summary.badLines += 1
      summary.firstBadLine ||= block.line + line - 1
    }
    const readNext: VisitRecord = (fields, line) => {
      const reading = readRow(fields)
      if (reading === 'bad') leaveOut(line)
      else if (reading !== null) visit(reading)
    }
    readSoundRecords(block.text, { delimiter, headerLine }, readNext, leaveOut)
  }
  return summary
}

/** Null for a row without a record, such as that of the units. */
type ReadRow = (fields: readonly string[]) => LoggerRecord | 'bad' | null

function openTable(path: string, { text }: Block, settings: ReadSettings): (Dialect & { read: ReadRow }) | null {
  const environment = environmentOf(text)
  const ownName = environment?.station || settings.stationOf(path)
  const sensor = settings.sensorOf(ownName)
  const dialect = dialectOf(text, names => isHeader(names, sensor))
  if (dialect === null) return null
  const rows: (readonly string[])[] = []
  const lines: number[] = []
  const keep: VisitRecord = (fields, line) => {
    rows.push(fields)
    lines.push(line)
  }
  readSoundRecords(text, dialect, keep, () => {})
  const columns = loggerColumns(rows[0] ?? [], sensor)
  if (columns === null) return null
  const dates = rows.slice(1).map((fields, i) => ({ date: dateIn(fields, columns), line: lines[i + 1] ?? 0 }))
  const toSeconds = timestampReader(settings.offset, settings.dates ?? orderOf(dates))
  const flags = findFlagColumns(rows[0] ?? [], columns.rain)
  return {
    ...dialect,
    read: rowReader(columns, flags, toSeconds, { station: ownName, table: environment?.table ?? '' }),
  }
}

/** The first line of a TOA5 file: `"TOA5","Ahero","CR1000","12345","CR1000.Std.32","CPU:rain.CR1","51234","Table1"`. */
function environmentOf(text: string): { station: string; table: string } | null {
  const dialect = dialectOf(text.slice(0, text.indexOf('\n') + 1), ([first]) => /^to[ab]/.test(first ?? ''))
  if (dialect === null) return null
  let fields: readonly string[] = []
  readRecords(text.slice(0, text.indexOf('\n') + 1), dialect, found => {
    fields = found
  })
  const format = plainName(fields[0] ?? '')
  if (/^tob\d$/.test(format))
    throw new Refusal(
      'binary-table',
      `this is a binary ${format.toUpperCase()} file: convert it to TOA5, with CardConvert`,
    )
  return format === 'toa5' ? { station: (fields[1] ?? '').trim(), table: (fields[7] ?? '').trim() } : null
}

/** A header where several columns can be the rain is one too: reading it then says what to do. */
function isHeader(names: readonly string[], sensor: string | null): boolean {
  try {
    return loggerColumns(names, sensor) !== null
  } catch {
    return true
  }
}

function dateIn(fields: readonly string[], { dates, time }: LoggerColumns): string {
  const date = dates.map(at => (fields[at] ?? '').trim()).join('-')
  return time === null ? date : `${date} ${(fields[time] ?? '').trim()}`
}

function orderOf(cells: readonly { date: string; line: number }[]): DateOrder | null {
  try {
    return dateOrderOf(cells)
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'ambiguous-date') throw error
    const advice = 'add --dates dmy (day first) or --dates mdy (month first)'
    throw new Refusal(error.code, error.message.replace(/; .*$/, `; ${advice}`), error.details)
  }
}

function rowReader(
  columns: LoggerColumns,
  flags: readonly FlagColumn[],
  toSeconds: (text: string) => number | null,
  own: { station: string; table: string },
): ReadRow {
  let mmPerUnit = Number(toMm('1', columns.unit ?? 'mm'))
  let isFirst = true
  return fields => {
    const date = dateIn(fields, columns)
    const at = toSeconds(date)
    const [wasFirst, cell] = [isFirst, fields[columns.rain] ?? '']
    isFirst = false
    if (at === null) {
      if (/\d/.test(date)) return 'bad'
      // below the header, TOA5 has a row of units and one that says how values were processed
      const unit = wasFirst ? unitBelow(cell) : null
      if (unit !== null) mmPerUnit = Number(toMm('1', unit))
      return null
    }
    const station = columns.station === null ? own.station : (fields[columns.station] ?? '').trim() || own.station
    const battery = columns.battery === null ? Number.NaN : amount(fields[columns.battery] ?? '')
    const rain = flags.some(({ place, isBad }) => isBad(fields[place]?.trim() ?? '')) ? Number.NaN : amount(cell)
    if (rain === null || battery === null) return 'bad'
    return { station, table: own.table, at, rain: rain * mmPerUnit, battery }
  }
}

const UNIT_BEHIND = / ?(?:mm|v|volts?)$/i

/**
 * NaN for what says that there is none: `NAN`, an empty cell, codes of loggers. Null for what has digits and is no number. Neither rain nor
 * volts reach 1,000, so a comma always stands before decimals.
 */
function amount(cell: string): number | null {
  const text = cell.trim().replace(UNIT_BEHIND, '')
  const number = plainNumber(text, text.includes(',') ? ',' : '.')
  if (number === null) return /\p{Nd}/u.test(text) ? null : Number.NaN
  return Number(number) >= 0 && Number(number) < CODES_FROM ? Number(number) : Number.NaN
}
