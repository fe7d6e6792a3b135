/** The first sheet: the results of the formulas beside those of Nexus, and how to read the others. */
import { type Content, createBook, decimalFormat, formula, type WorkbookTables } from './book.ts'
import { RULES } from './curve.ts'
import { TERMS } from './terms.ts'

const SUMMARY = 'Summary'

const GUIDE = [
  'Your spreadsheet program computes every formula when it opens this file. In Excel, choose "Enable Editing" first.',
  `Blue numbers in "${TERMS}" and "${RULES}" can be changed. Results "by Nexus" and headings stay as they were exported.`,
  'A yellow cell is a gap, or a constant from Nexus that follows no change. A gap never counts as 0.',
  'Numbered sheets have the data of one index, and a column for each step. Each comparison rounds first, so that a sum exactly on a threshold counts as that.',
  '#N/A means that there is no value: a step begins before the season, data were deleted, or the points of a payout rule are out of order.',
]

export interface Figure {
  name: string
  computed?: Content
  ours?: number
  decimals: number
  format?: string
}

/** @param overview the sheet that follows the summary */
export function openBook(title: string, detail: string, overview?: string): WorkbookTables {
  const book = createBook()
  const summary = book.table(SUMMARY)
  summary.column({ title, detail, width: 90 }, SUMMARY)
  for (const heading of ['By the formulas', 'By Nexus', 'Difference']) summary.column(heading)
  for (const name of [overview ?? [], RULES, TERMS].flat()) book.table(name)
  return book
}

export function addLine(book: WorkbookTables, text: string): number {
  const table = book.table(SUMMARY)
  const row = table.rows
  table.column(SUMMARY).set(row, text)
  return row
}

/** @returns the address of its formula */
export function addFigure(book: WorkbookTables, figure: Figure): string {
  const { name, computed, ours, decimals, format = decimalFormat(decimals) } = figure
  const [table, row] = [book.table(SUMMARY), addLine(book, name)]
  const [left, right] = [table.column('By the formulas'), table.column('By Nexus')]
  if (computed !== undefined) left.set(row, computed, { format })
  if (ours !== undefined) right.set(row, ours, { format })
  if (computed !== undefined && ours !== undefined)
    table.column('Difference').set(row, formula(`ROUND(${left.at(row)}-${right.at(row)},${decimals})`), { format })
  return left.at(row)
}

export function addGuide(book: WorkbookTables, own: readonly string[]): void {
  for (const line of ['', ...own, ...GUIDE]) addLine(book, line)
}
