/** Where the steps of one season stand: its numbers in one row, and its series in a block of rows on the sheet of their calendar. */
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { type Column, formula, getOrAdd, type Table, type WorkbookTables } from './book.ts'
import { stepHeading } from './headings.ts'
import { type Given, type SeasonData, timeText } from './reading.ts'

export interface Rows {
  table: Table
  row: number
  length: number
  /** Of runs and events: a row is a member unless its cell in this column is empty. */
  members?: Column | undefined
}

/** The cells of a number, a series or a set. */
export interface Cells extends Rows {
  column: Column
}

/** What all seasons of a phase share. */
export interface Scope {
  book: WorkbookTables
  rule: Rule
  /** The phase, for the reader. */
  title: string
  isIrregular: boolean
  terms: Map<Node, Cells>
  /** By the first day of the season, and the gauge. */
  otherYears: Map<Node, Map<string, Frame>>
}

export interface Frame {
  scope: Scope
  data: SeasonData
  /** Begins the names of its sheets. */
  prefix: string
  label: string | number
  gauge: number
  /** The row of its numbers. */
  numbers: Rows
  /** Variables are kept by name. */
  written: Map<Node | string, Cells>
  /** Its first row on each sheet. */
  starts: Map<Table, number>
  /** Its data, without events. */
  inputs: Cells[]
  hasGaps: boolean
}

export const openFrame = (frame: Omit<Frame, 'written' | 'starts' | 'inputs' | 'hasGaps'>): Frame => ({
  ...frame,
  written: new Map(),
  starts: new Map(),
  inputs: [],
  hasGaps: false,
})

export const cellAt = ({ column, row }: Cells, n = 0): string => column.at(row + n)
export const rangeOf = ({ column, row, length }: Cells, from = 0, count = length): string =>
  column.range(row + from, count)

/** The frame's rows on a sheet, with their labels. */
function openRows(frame: Frame, sheet: string, title: string, labels: readonly (string | number)[]): Rows {
  const table = frame.scope.book.table(`${frame.prefix} ${sheet}`)
  const row = getOrAdd(frame.starts, table, () => table.rows)
  const [seasons, column] = [table.column({ title: 'Season', detail: frame.scope.title }), table.column(title)]
  for (const [n, label] of labels.entries()) {
    seasons.set(row + n, frame.label)
    column.set(row + n, label)
  }
  return { table, row, length: labels.length }
}

/** A season without events keeps one empty row, since a range cannot have none. */
export const datedRows = (frame: Frame, sheet: string, times: Given['times']): Rows =>
  openRows(
    frame,
    sheet,
    'Date',
    times.length === 0 ? ['none'] : times.map(time => (time === undefined ? '' : timeText(time))),
  )

export const numberedRows = (frame: Frame, length: number): Rows =>
  openRows(
    frame,
    'by position',
    'Position',
    Array.from({ length }, (_, n) => n + 1),
  )

export const stepColumn = ({ scope }: Frame, node: Node, { table }: Rows): Column =>
  table.column(stepHeading(scope.rule, node), node.kind === 'variable' ? `variable ${node.name}` : node)

/** Writes a formula into each row. @param write gets the position, and the cell above; `0` in the first row */
export function fill(rows: Rows, column: Column, write: (n: number, above: string) => string): Cells {
  for (let n = 0; n < rows.length; n++)
    column.set(rows.row + n, formula(write(n, n === 0 ? '0' : column.at(rows.row + n - 1))))
  return { ...rows, column }
}
