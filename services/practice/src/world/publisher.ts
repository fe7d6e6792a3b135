/** Plays a publisher: it serves a user's table with only the rows that are published by the world's date. */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { readLimited } from '@nexus/kit/read-file'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { dateOrderOf, readDate } from '@nexus/kit/tables/dates'
import { plainName } from '@nexus/kit/tables/dialect'
import { headerCandidates } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'
import { DAY } from '@nexus/kit/time'

const MAX_BYTES = 8 * 1_024 ** 2
const PUBLISHED = 'published'
/** The surest names of the column of dates come first. */
const DATE_NAMES = [
  /^date$/,
  /^(day|week|month|period|time|timestamp|datum|fecha|jour|dia)$/,
  /date|week|month|period|time|day/,
  /^data$/,
]

interface Row {
  cells: readonly string[]
  line: number
}

interface Moment {
  now: number
  /** From a row's date, or the last day of its month, to its publication. */
  delayDays: number
}

const listDateColumns = (names: readonly string[]): number[] =>
  DATE_NAMES.flatMap(pattern => names.flatMap((name, n) => (pattern.test(plainName(name)) ? n : [])))

const noDates = () => new Refusal('no-column', 'it has no column of dates: name one "date"')

/** @returns the last day that each cell names, counted from 1970; undefined for an empty cell */
function readDays(rows: readonly Row[], column: number): (number | undefined)[] {
  const cells = rows.map(({ cells, line }) => ({ date: cells[column]?.trim() ?? '', line }))
  const order = dateOrderOf(cells)
  return cells.map(({ date, line }) => {
    if (date === '') return undefined
    if (/^\d{10}(\d{3})?$/.test(date)) return Math.floor(Number(date.slice(0, 10)) / DAY)
    const read = readDate(date, order)
    if (!read) throw new Refusal('bad-date', `row ${line}: "${excerpt(date)}" is not a date; write it as 2027-03-31`)
    if (read.kind === 'day') return read.position
    return Date.UTC(Math.floor(read.position / 12), (read.position % 12) + 1, 0) / 1_000 / DAY
  })
}

/** Of the rows with one date, those that were published last replace the others. */
function selectRows<R extends Row>(names: readonly string[], rows: readonly R[], { now, delayDays }: Moment): R[] {
  const columns = listDateColumns(names)
  const column = columns.find(n => readDate(rows[0]?.cells[n]?.trim() ?? '', null)) ?? columns[0]
  if (column === undefined) throw noDates()
  const days = readDays(rows, column)
  const stated = readDays(rows, names.map(plainName).indexOf(PUBLISHED))
  const published = rows.flatMap((row, n) => {
    const day = days[n]
    if (day === undefined) throw new Refusal('bad-date', `row ${row.line} has no date`)
    const on = stated[n] ?? day + delayDays
    return on * DAY <= now ? { row, on } : []
  })
  return [...Map.groupBy(published, ({ row }) => row.cells[column]?.trim()).values()].flatMap(versions => {
    const newest = versions.reduce((max, { on }) => Math.max(max, on), Number.NEGATIVE_INFINITY)
    return versions.flatMap(({ row, on }) => (on === newest ? [row] : []))
  })
}

function publishCsv(text: string, moment: Moment): string {
  const candidates = [...headerCandidates(text)].filter(({ fields }) => fields.length > 1)
  const isHeader = (pattern: RegExp) => (one: (typeof candidates)[number]) =>
    one.delimiter !== ' ' && one.fields.some(name => pattern.test(plainName(name)))
  const [header] = DATE_NAMES.flatMap(pattern => candidates.find(isHeader(pattern)) ?? [])
  if (!header) throw noDates()
  const { fields: names, delimiter, title } = header
  const rows: Row[] = []
  readRecords(text, header, (cells, line) => rows.push({ cells, line }))
  const hidden = names.map(plainName).indexOf(PUBLISHED)
  const quote = (cell: string) =>
    cell.includes(delimiter) || /["\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
  const shown = [...rows.slice(0, 1), ...selectRows(names, rows.slice(1), moment)]
  return (
    title +
    shown
      .map(({ cells }) =>
        cells
          .filter((_, n) => n !== hidden)
          .map(quote)
          .join(delimiter),
      )
      .join('\n')
  )
}

/** Node has these since version 21, and TypeScript has no types for them yet. */
const { rawJSON, isRawJSON } = JSON as unknown as { rawJSON(text: string): object; isRawJSON(value: unknown): boolean }

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawJSON(value)

/** Filters each list of dated objects, however deep it lies. Numbers keep all their digits. */
function publishJson(text: string, moment: Moment): string {
  let hasTable = false
  const document: unknown = JSON.parse(text, (_, value: unknown, context?: { source: string }) => {
    if (typeof value === 'number' && context) return rawJSON(context.source)
    if (!Array.isArray(value) || !value.every(isRecord)) return value
    const names = [...new Set(value.flatMap(Object.keys))]
    // `data` is a date in Portuguese, and a list in many APIs.
    const scalars = names.filter(name => !isRecord(value[0]?.[name]) && !Array.isArray(value[0]?.[name]))
    if (listDateColumns(scalars).length === 0) return value
    hasTable = true
    const textOf = (cell: unknown) => (typeof cell === 'string' ? cell : JSON.stringify(cell))
    const rows = value.map((item, n) => ({ item, cells: names.map(name => textOf(item[name] ?? '')), line: n + 1 }))
    return selectRows(names, rows, moment).map(({ item }) =>
      Object.fromEntries(Object.entries(item).filter(([name]) => plainName(name) !== PUBLISHED)),
    )
  })
  if (!hasTable) throw new Refusal('no-column', 'it has no list of objects with a field "date"')
  return JSON.stringify(document)
}

/** @param route such as `flu.csv` or `after-7d/flu.csv` */
export function publishTable(
  folder: string,
  route: string,
  now: number,
): [status: number, body: string, type?: string] {
  const [, delay = '1', name = ''] = /^(?:after-(\d{1,3})d\/)?(.*)$/s.exec(decodeURIComponent(route)) ?? []
  if (!existsSync(folder) || !readdirSync(folder).includes(name))
    return [404, `there is no table "${name}": put it into ${folder}`]
  const moment = { now, delayDays: Number(delay) }
  try {
    const text = tableText(readLimited(path.join(folder, name), MAX_BYTES))
    return /\.json$/i.test(name)
      ? [200, publishJson(text, moment), 'application/json']
      : [200, publishCsv(text, moment), 'text/csv; charset=utf-8']
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof SyntaxError)) throw error
    return [422, `${name} cannot be published: ${error.message.replace(/add dates=.*/, 'write the year first')}`]
  }
}
