import { excerpt, Refusal } from '@nexus/kit/refusal'
import { type DateOrder, dateOf, dateOrderOf, readDate } from '@nexus/kit/tables/dates'
import { formatDay } from '@nexus/kit/tables/days'
import { type Dialect, plainName } from '@nexus/kit/tables/dialect'
import { dialectOf } from '@nexus/kit/tables/header'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'

const START =
  /^(?:start|begin|began|onset|from|first|inicio|début|debut|beginn)(?:[ _](?:date|day))?$|^date[ _](?:began|start)$/
const DATE = /^(?:(?:flood|event|peak)[ _]?)?(?:date|day|datetime|time|fecha|datum|data)(?: of [^,;|]*| ?\([^,;|]*\))?$/
/** As EM-DAT has them: Start Year, Start Month, Start Day. */
const PARTS = ['year', 'month', 'day'].map(part => new RegExp(`^(?:start[ _])?${part}$`))
const END = /^(?:end|ended|to|until|last|fin|ende)(?:[ _](?:date|day))?$|^date[ _](?:ended|end)$/
const END_PARTS = ['year', 'month', 'day'].map(part => new RegExp(`^end[ _]${part}$`))
const NOTE = /^(?:#|(?:total|sum|source|note)s?\b)/i

interface Cell {
  date: string
  end?: string
  line: number
}

export interface ReportedFlood {
  first: string
  /** Null if the list gives no such day on or after the first, as for a flood that is "ongoing". */
  last: string | null
}

/**
 * Reported floods, in order, from a table or a workbook. Without a header, the first date of each row counts.
 * @param order of day and month in 01/08/2024, where the table does not show it
 * @throws Refusal
 */
export function parseFloods(bytes: Uint8Array, order?: DateOrder): readonly ReportedFlood[] {
  const text = tableText(bytes)
  const cells = namedCells(text) ?? firstDates(text)
  if (cells.length === 0) throw new Refusal('no-floods', 'it has no dates such as 2024-10-14')
  const known = order ?? dateOrderOf(cells)
  const dayIn = (text: string) => {
    const read = readDate(text, known)
    return read?.kind === 'day' ? formatDay(read.position) : null
  }
  const lasts = new Map<string, string | null>()
  for (const { date, end = '', line } of cells) {
    const first = dayIn(date)
    if (first === null)
      throw new Refusal('bad-date', `line ${line}: "${excerpt(date)}" is not a day such as 2024-10-14`, { line })
    const [last, other = null] = [dayIn(end), lasts.get(first)]
    lasts.set(first, last !== null && last >= (other ?? first) ? last : other)
  }
  return [...lasts.keys()].sort().map(first => ({ first, last: lasts.get(first) ?? null }))
}

/** The column of the date, or those of year, month and day. */
function dateColumns(names: readonly string[], ofParts = PARTS, ofDate = [START, DATE]): readonly number[] | null {
  const parts = ofParts.map(part => names.findIndex(name => part.test(name)))
  if (parts.every(at => at >= 0)) return parts
  const at = ofDate.map(pattern => names.findIndex(name => pattern.test(name))).find(found => found >= 0)
  return at === undefined ? null : [at]
}

const isDate = (text: string): boolean => (['dmy', 'mdy'] as const).some(order => readDate(text, order)?.kind === 'day')

function namedCells(text: string): readonly Cell[] | null {
  // Blanks separate columns only if nothing else does: a title may have the word "date".
  const isHeader = (names: readonly string[]) => dateColumns(names) !== null && !names.some(isDate)
  const dialect = dialectOf(text.replaceAll(' ', '\u00a0'), isHeader) ?? dialectOf(text, isHeader)
  if (dialect === null) return null
  const [header, ...rows] = readRows(text, dialect)
  const names = header?.fields.map(plainName) ?? []
  const [columns, ends] = [dateColumns(names) ?? [], dateColumns(names, END_PARTS, [END]) ?? []]
  const cells = rows
    .filter(({ fields }) => !NOTE.test(fields[0] ?? '') || isDate(dateIn(fields, columns)))
    .map(({ fields, line }) => ({ date: dateIn(fields, columns), end: dateIn(fields, ends), line }))
  return dialect.delimiter === ' ' && !cells.some(({ date }) => isDate(date)) ? null : cells
}

function dateIn(fields: readonly string[], columns: readonly number[]): string {
  const parts = columns.map(at => fields[at] ?? '')
  if (parts.length === 1) return parts[0] ?? ''
  const [year, month, day] = parts.map(part => part.replace(/\.0+$/, ''))
  const date = dateOf(year, month, day)
  return date === null ? parts.join('-') : formatDay(date.position)
}

function firstDates(text: string): readonly Cell[] {
  const dialect = dialectOf(text, names => names.some(isDate))
  return (dialect === null ? [] : readRows(text, dialect)).flatMap(({ fields, line }) => {
    const date = fields.find(isDate) ?? /\b\d{4}-\d\d-\d\d\b/.exec(fields.join(' '))?.[0]
    return date === undefined && NOTE.test(fields[0] ?? '') ? [] : [{ date: date ?? fields.join(' '), line }]
  })
}

function readRows(text: string, dialect: Dialect) {
  const rows: { fields: readonly string[]; line: number }[] = []
  readRecords(text, dialect, (fields, line) => rows.push({ fields: fields.map(field => field.trim()), line }))
  return rows
}
