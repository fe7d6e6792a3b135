import { inputError } from '@nexus/kit/errors'
import { type DateOrder, dateOrderOf } from '@nexus/kit/tables/dates'
import { plainName } from '@nexus/kit/tables/dialect'
import { DAY, formatUtcSeconds, HOUR } from '@nexus/kit/time'
import { columnNamed, hasSeveralSensors, type InstrumentTable, partsOfDate } from './instrument.ts'
import { withTime } from './long-table.ts'
import { type LoggerDates, timestampReader } from './timestamps.ts'
import { abbreviationIn, parseZone, type Zone } from './zones.ts'

export interface TimeMap {
  /** Of date and time. Found by their names if left out. */
  time?: readonly string[] | undefined
  zone?: string | undefined
  dates?: LoggerDates | undefined
}

export interface TimedRow {
  line: number
  /** Unix seconds, as the row says. */
  at: number
  cells: readonly string[]
}

/** A line that was left out. */
export interface Fault {
  line: number
  reason: string
}

export interface TimedRows {
  /** In the order of time. */
  rows: TimedRow[]
  faults: Fault[]
  /** Seconds by which the logger's clock is ahead of UTC. */
  offset: number
  /** Null if the dates need none. */
  dates: LoggerDates | null
  hasTimeOfDay: boolean
  /** Each time states its offset, as 2026-12-15T13:30:00Z does. */
  hasOwnOffsets: boolean
  /** Rows dated after `latest`. They are among the faults too. */
  future: TimedRow[]
}

const TIME_NAME = /^(?:timestamp|date|time\b|time_|datum|zeit|uhrzeit|fecha|data\b|hora|heure|[dt]$)/
const TIME_OF_DAY = /^\d{1,2}:\d{2}(?::\d{2}(?:[.,]\d+)?)?(?:\s?[ap](?:\.?\s?m\.?)?)?$/i
const WITH_OFFSET = /:\d{2}.*?(?:z|utc|gmt|[+-]\d{2}:?\d{2})$/i

/**
 * Gives each row its time. @param latest no row can be later, in unix seconds
 * @throws NexusError `which-column`, `which-dates`, `bad-zone`
 */
export function timedRows(table: InstrumentTable, map: TimeMap, latest = Number.POSITIVE_INFINITY): TimedRows {
  const textOf = timeReader(table, map.time)
  const written = firstOfEachDay(table, textOf)
  if (map.dates !== 'ymd') requireYearLast(written)
  const dated = written.map(row => ({ ...row, date: plainTime(row.date) }))
  const dates = map.dates === 'ymd' ? map.dates : orderOf(dated, map.dates)
  const zone = parseZone(map.zone ?? table.zone ?? 'UTC')
  const toSeconds = zonedReader(zone, dates)
  const faults = (table.brokenLines ?? []).map(line => ({ line, reason: 'it has more cells than there are columns' }))
  const [past, future]: [TimedRow[], TimedRow[]] = [[], []]
  let [hasTimeOfDay, hasOwnOffsets] = [false, true]
  for (const row of table.rows) {
    const { line, cells } = row
    const date = plainTime(textOf(cells), dates)
    hasTimeOfDay ||= date.includes(':')
    hasOwnOffsets &&= WITH_OFFSET.test(date)
    const at = toSeconds(date, past.at(-1)?.at)
    if (at === null) faults.push({ line, reason: `no time can be read in "${cells.join().slice(0, 60)}"` })
    else (at > latest ? future : past).push(withTime(row, at))
  }
  for (const { line, at } of future) faults.push({ line, reason: `${formatUtcSeconds(at)} is in the future` })
  const strays = straysIn(past)
  for (const { line, at } of strays)
    faults.push({ line, reason: `${formatUtcSeconds(at)} does not fit the times around it` })
  const rows = (strays.size === 0 ? past : past.filter(row => !strays.has(row))).sort((a, b) => a.at - b.at)
  return { rows, faults, offset: zone(rows[0]?.at ?? 0), dates, hasTimeOfDay, hasOwnOffsets, future }
}

/** The abbreviation of a zone in the name of a time column, such as EAT in `Date-Time (EAT)`, unless the file states its zone in full. */
export function findZoneAbbreviation({ columns, zone }: InstrumentTable): string | undefined {
  if (zone !== null) return undefined
  return columns.flatMap(name => (TIME_NAME.test(plainName(name)) ? (abbreviationIn(name) ?? []) : []))[0]
}

/** Further rows of a day say nothing new about the order of day, month and year. */
function firstOfEachDay({ rows }: InstrumentTable, textOf: (cells: readonly string[]) => string) {
  const found: { line: number; date: string }[] = []
  let last: string | undefined
  for (const { line, cells } of rows) {
    const date = textOf(cells)
    const day = date.replace(/\d\d?:\d\d(?::\d\d)?|(?<=^\d{8})\d{6}$/, '')
    if (day !== last) found.push({ line, date })
    last = day
  }
  return found
}

function zonedReader(zone: Zone, dates: LoggerDates | null): (text: string, after?: number) => number | null {
  const read = timestampReader(0, dates)
  return (text, after) => {
    const local = read(text)
    return local === null || WITH_OFFSET.test(text) ? local : local - zone(local, after)
  }
}

/** One time of day with its date, as a row would have it. Null if it cannot be read, or has no offset and there is no zone. */
export function readTime(written: string, { zone, dates }: Omit<TimeMap, 'time'>, after?: number): number | null {
  const text = plainTime(written, dates)
  if (!text.includes(':') || (zone === undefined && !WITH_OFFSET.test(text))) return null
  if (dates === undefined && /^\d\d?[-/]\d/.test(text)) return null
  return zonedReader(parseZone(zone ?? 'UTC'), dates ?? null)(text, after)
}

/** The median of the seconds between rows; 0 for fewer than two times. @param rows in the order of time */
export function usualInterval(rows: Iterable<{ at: number }>): number {
  const counts = new Map<number, number>()
  let [before, total] = [Number.POSITIVE_INFINITY, 0]
  for (const { at } of rows) {
    if (at > before) {
      counts.set(at - before, (counts.get(at - before) ?? 0) + 1)
      total++
    }
    before = at
  }
  let seen = 0
  for (const [gap, count] of [...counts].sort(([a], [b]) => a - b)) {
    seen += count
    if (2 * seen >= total) return gap
  }
  return 0
}

/** By name, or else by number. @throws NexusError `which-column` */
export function placeOf(columns: readonly string[], name: string, what: string): number {
  const at = columnNamed(columns, name)
  if (at !== undefined) return at
  if (/^[1-9]\d*$/.test(name) && Number(name) <= columns.length) return Number(name) - 1
  throw inputError('which-column', `there is no column "${name}" for ${what}: use one of ${columns.join(' | ')}`)
}

/** As `placeOf`, or by the whole name of a sensor. Among several sensors, only that counts. @throws NexusError `which-column` */
export function placeOfValue(table: InstrumentTable, name: string, metric: string): number {
  const { columns, sensors = [] } = table
  if (name !== '' && sensors.includes(name)) return sensors.indexOf(name)
  if (!hasSeveralSensors(table)) return placeOf(columns, name, metric)
  const choice = sensors.filter(Boolean).join(' | ')
  throw inputError(
    'which-column',
    `it has several sensors, and none is "${name}". Add --${metric} and one of: ${choice}`,
  )
}

function timeReader(table: InstrumentTable, names?: readonly string[]): (cells: readonly string[]) => string {
  const parts = names ? undefined : partsOfDate(table.columns)
  if (parts)
    return cells => {
      const [year, month, day, hour, minute = '0', second = '0'] = parts.map(at =>
        (cells[at] ?? '').replace(/\.0$/, ''),
      )
      const date = `${year}-${month}-${day}`
      if (hour === undefined) return date
      return `${date} ${hour.includes(':') ? hour : `${hour}:${two(minute)}:${two(second)}`}`
    }
  const [date = 0, time] = names?.map(name => placeOf(table.columns, name, 'the time')) ?? timeColumns(table)
  if (time === undefined) return cells => cells[date] ?? ''
  // spreadsheets add midnight to a date
  return cells => `${(cells[date] ?? '').replace(/[T ]0?0:00(?::00)?$/, '')} ${cells[time] || '?'}`
}

const two = (digits: string): string => digits.replace(/^\d$/, '0$&')

function timeColumns({ columns, rows, sensors }: InstrumentTable): number[] {
  if (sensors) return [0, 1]
  const cells = rows[0]?.cells ?? []
  const named = columns.flatMap((name, i) => (TIME_NAME.test(plainName(name)) ? [i] : []))
  const time = cells.findIndex(cell => TIME_OF_DAY.test(cell))
  const [date, next] = named.filter(at => at !== time)
  if (date === undefined) {
    const first = Math.max(
      0,
      cells.findIndex(cell => /^\d+[-/.]\w+[-/.]\d+/.test(cell)),
    )
    return time === first + 1 ? [first, time] : [first]
  }
  const text = cells[date] ?? ''
  if (named.includes(time) && /^[^:]*(?:[T ]0?0:00(?::00)?)?$/.test(text)) return [date, time]
  if (/\d:\d|^\d{14}$/.test(text)) return [date]
  if (time >= 0) return [date, time]
  return next === undefined ? [date] : [date, next]
}

/** As people and programs write it: 20261215001000, 261215 001000, 12/15/26 1:30 p and "As of 11:00 PM, Thu Jul 09 2020". */
function plainTime(written: string, dates?: LoggerDates | null): string {
  const text = written
    .normalize('NFKC')
    .trim()
    .replace(/(:\d{2} ?[ap])$/i, '$1m')
  const spoken = /^as of (\d{1,2}:\d{2} [AP]M), \w{3} (\w{3}) (\d{1,2}) (\d{4})/i.exec(text)
  if (spoken) return `${spoken[2]} ${spoken[3]} ${spoken[4]} ${spoken[1]}`
  const digits = /^(\d{8}|\d{6}(?= |\d{6}$)) ?(\d{2}):?(\d{2}):?(\d{2})?$/.exec(text)
  if (digits) {
    const [, date = '', hour, minute, second = '00'] = digits
    return `${date.padStart(8, '20')} ${hour}:${minute}:${second}`
  }
  return dates === 'ymd' ? text : text.replace(/^(\d{1,2}[-/.]\d{1,2}[-/.])(\d{2})(?= |$)/, '$120$2')
}

/** In 26/12/14, 26/12/15 and 26/12/16 the last number is the day, and would be read as a year. */
function requireYearLast(rows: readonly { date: string }[]): void {
  const dates = [...new Set(rows.flatMap(({ date }) => /^\d\d[-/.]\d\d[-/.]\d\d(?= |$)/.exec(date)?.[0] ?? []))]
  const at = dates.findIndex((date, i) => date.slice(0, 6) === dates[i + 1]?.slice(0, 6))
  if (at >= 0)
    throw inputError(
      'which-dates',
      `${dates[at]} and ${dates[at + 1]} begin with the year: add --dates ymd, or save it with four digits`,
    )
}

function orderOf(cells: readonly { date: string; line: number }[], given?: DateOrder): DateOrder | null {
  let found: DateOrder | null
  try {
    found = dateOrderOf(cells)
  } catch (error) {
    if (given) return given
    const ambiguity = (error as Error).message.replace(/; add.*/, '')
    throw inputError('which-dates', `${ambiguity}: add --dates dmy or --dates mdy`)
  }
  const impossible = given === 'dmy' ? /^\d\d?\D(?:1[3-9]|[23]\d)\D\d{4}/ : /^(?:1[3-9]|[23]\d)\D\d\d?\D\d{4}/
  const other = given && found && found !== given ? cells.find(({ date }) => impossible.test(date)) : undefined
  if (other) throw inputError('which-dates', `line ${other.line}: "${other.date}" is not in the order ${given}`)
  return given ?? found
}

/** Rows with a wrong clock: one whose neighbours follow each other without it, and those that go back by more than a year. */
function straysIn(inFile: readonly TimedRow[]): Set<TimedRow> {
  const rising = inFile.reduce((count, { at }, i) => count + Number(at > (inFile[i - 1]?.at ?? at)), 0)
  const falling = inFile.filter(({ at }, i) => at < (inFile[i - 1]?.at ?? at)).length
  const strays = new Set<TimedRow>()
  if (Math.min(rising, falling) > 1 + inFile.length / 10) return strays // sorted by something else
  const rows = rising >= falling ? inFile : inFile.toReversed()
  const interval = usualInterval(rows)
  let last: number | undefined
  rows.forEach((row, i) => {
    const [before, after] = [last ?? row.at, rows[i + 1]?.at ?? Number.POSITIVE_INFINITY]
    const areClose = last !== undefined && after >= before && after - before <= 2.5 * interval
    if ((areClose && (row.at > after + HOUR || row.at < before - HOUR)) || row.at < before - 366 * DAY) strays.add(row)
    else last = row.at
  })
  return strays
}
