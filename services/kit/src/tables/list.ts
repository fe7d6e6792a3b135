/** Reads a list of people. Callers name their columns and check their cells. */
import { type Columns, findColumns, type ListHeader, requireColumns } from './header.ts'
import type { Visit } from './records.ts'
import { Refusal } from './refusal.ts'
import { chooseSheet, type ListWarning } from './sheets.ts'
import { createStatusCheck } from './statuses.ts'
import { type Table, textTable } from './table.ts'

/** So many bad rows come with their reason; the others with their line. */
const MAX_REASONS = 20
/** With more, a whole column is wrong, and reading on would only take time. */
const MAX_BAD_ROWS = 1_000

export interface ListOptions {
  /** The sheet of a workbook, if several have a list. */
  sheet?: string | undefined
  /** That of a text file, such as `windows-1256`. The default is UTF-8. */
  encoding?: string | undefined
  /** Refuses a workbook in which several sheets have a list, unless `sheet` names one. By default the first is read. */
  asksForSheet?: boolean | undefined
  /** The headers of columns that look like a status, and mean something else. */
  ignoreColumn?: readonly string[] | undefined
  /** For a list that is in force already: rows whose person has died, has left or was refused count, and this gets the warning. */
  onExcluded?: ((warning: ListWarning) => void) | undefined
  /** Gets further sheets, hidden rows and unknown statuses. The default is `printWarning`. */
  onWarning?: ((warning: ListWarning) => void) | undefined
}

export interface RowLimit {
  /** What the rows are, such as `households`. */
  noun: string
  maxRows: number
  mayBeEmpty?: boolean
}

export interface ListSpec<Column extends string> extends RowLimit {
  columns: Columns<Column>
  /** What a row gets whose person has died, has left or was refused. Left out, statuses are not read. */
  statuses?: 'refuse' | 'warn'
}

export interface ListRow<Column> {
  line: number
  /** Empty if the list lacks the column. */
  cell(column: Column): string
  fields: readonly string[]
}

export const printWarning = ({ message }: ListWarning): void => console.error(`warning: ${message}`)

/** A cell without what cannot be seen. */
export const tidy = (field = ''): string => field.replace(/[\u200b-\u200d\u2060\ufeff]/g, '').trim()

/** Such a row may have a cell that a delimiter has split, as in `1,500` without quotes. */
export const hasExtraCells = (fields: readonly string[], { names }: ListHeader): boolean =>
  fields.length > names.length && fields.slice(names.length).some(field => tidy(field) !== '')

/**
 * Finds the sheet and the header. It keeps no row, so a `Table` that streams its file stays out of memory.
 * @throws Refusal `no-column`, `which-sheet`, or that of a file that cannot be read
 */
export function openList<Column extends string>(
  source: Uint8Array | Table,
  spec: ListSpec<Column>,
  { sheet, encoding, asksForSheet, ignoreColumn, onExcluded, onWarning = printWarning }: ListOptions = {},
) {
  const findHeader = (text: string) => findColumns(text, spec.columns)
  const chosen =
    'visitRecords' in source
      ? { text: source.start, header: findHeader(source.start), hiddenRows: new Set<number>(), warnings: [] }
      : chooseSheet(source, { findHeader, sheet, encoding, asksForSheet })
  const table = 'visitRecords' in source ? source : textTable(chosen.text)
  const header = requireColumns(chosen.header, spec.columns)

  /** One pass over the rows. @throws Refusal as `visitRows` */
  const eachRow = (visit: (row: ListRow<Column>) => void): void =>
    visitRows(table, header, spec, (fields, line) =>
      visit({ line, fields, cell: column => tidy(fields[header.places.get(column) ?? -1]) }),
    )

  /** The last pass. `read` throws a Refusal for a bad row. @throws Refusal that names all of them, with the first one's code */
  function readRows(read: (row: ListRow<Column>) => void): void {
    const bad: BadRow[] = []
    const hidden: number[] = []
    const excluded: number[] = []
    const check = spec.statuses && createStatusCheck(header.names, [...header.places.values()], ignoreColumn)
    eachRow(row => {
      if (chosen.hiddenRows.has(row.line)) hidden.push(row.line)
      try {
        const found = check?.findExclusion(row.fields, row.line)
        if (found && spec.statuses === 'refuse' && !onExcluded) throw refuseStatus(row.line, found)
        if (found) excluded.push(row.line)
        read(row)
      } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal
        if (bad.push({ line: row.line, refusal }) === MAX_BAD_ROWS) refuseBadRows(bad)
      }
    })
    refuseBadRows(bad)
    for (const warning of chosen.warnings) onWarning(warning)
    if (excluded.length > 0) {
      const message = `these rows say that their person has died, has left or was refused, and count like the others: ${formatLines(excluded)}`
      const warn = onExcluded ?? onWarning
      warn({ code: 'unknown-status', message })
    }
    for (const { column, lines } of check?.listDoubts() ?? []) {
      const message = `"${column}" has an unknown status in these rows, which count like the others: ${formatLines(lines)}`
      onWarning({ code: 'unknown-status', message })
    }
    if (hidden.length === 0) return
    const message = `hidden rows count like the others: ${formatLines(hidden)}. Show them, and delete those that do not belong to the list`
    onWarning({ code: 'hidden-rows', message })
  }

  return { table, header, eachRow, readRows }
}

/** Visits the rows below a header. @throws Refusal `no-rows`, `too-many-rows` */
export function visitRows(table: Table, header: ListHeader, limit: RowLimit, visit: Visit): void {
  const { noun, maxRows, mayBeEmpty } = limit
  let count = 0
  table.visitRecords(header, (fields, line) => {
    if (line === header.headerLine) return
    if (++count > maxRows)
      throw new Refusal('too-many-rows', `line ${line}: at most ${maxRows} ${noun}: make several lists`, { line })
    visit(fields, line)
  })
  if (count === 0 && !mayBeEmpty) throw new Refusal('no-rows', `there are no ${noun} below the header`)
}

const refuseStatus = (line: number, { column, text }: { column: string; text: string }): Refusal =>
  new Refusal(
    'excluded-person',
    `line ${line}: "${column}" says "${text}": remove the row. If the column means something else, delete it, or add --ignore-column "${column}"`,
    { line },
  )

interface BadRow {
  line: number
  refusal: Refusal
}

function refuseBadRows(bad: readonly BadRow[]): void {
  const [first] = bad
  if (!first) return
  if (bad.length === 1) throw first.refusal
  const lines = bad.map(({ line }) => line)
  const reasons = bad.slice(0, MAX_REASONS).map(({ refusal }) => refusal.message)
  if (bad.length > MAX_REASONS) reasons.push(`also wrong: lines ${formatLines(lines.slice(MAX_REASONS))}`)
  if (bad.length === MAX_BAD_ROWS) reasons.push('later lines were not checked')
  throw new Refusal(first.refusal.code, reasons.join(';\n'), { line: first.line, lines: formatLines(lines) })
}

/** `3, 7-9` for ascending lines. Of very many, the last are only counted. */
export function formatLines(lines: readonly number[]): string {
  const ranges: string[] = []
  let next = 0
  while (next < lines.length && ranges.length < MAX_BAD_ROWS) {
    const from = lines[next++] ?? 0
    let to = from
    for (; lines[next] === to + 1; next++) to++
    ranges.push(from === to ? `${from}` : `${from}-${to}`)
  }
  return ranges.join(', ') + (next < lines.length ? ` and ${lines.length - next} more` : '')
}
