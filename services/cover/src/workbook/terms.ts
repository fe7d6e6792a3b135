/** The sheet "Terms": each number of a cover stands here once, and formulas refer to it. */
import { absolute, type Column, type WorkbookTables } from './book.ts'

export const TERMS = 'Terms'

export interface Term {
  /** The cover, or one of its phases. */
  of: string
  name: string
  unit?: string | undefined
}

export function addTerms(
  book: WorkbookTables,
  term: Term,
  values: readonly (number | string)[],
): { column: Column; row: number } {
  const table = book.table(TERMS)
  const row = table.rows
  const [owners, names] = [table.column({ title: 'Of', width: 28 }), table.column({ title: 'Term', width: 60 })]
  const column = table.column({ title: 'Value', detail: 'You can change blue numbers', width: 40 })
  for (const [n, value] of values.entries()) {
    owners.set(row + n, term.of)
    names.set(row + n, values.length > 1 ? `${term.name}: value ${n + 1}` : term.name)
    column.set(row + n, value, typeof value === 'number' ? { mark: 'input' } : {})
    table.column('Unit').set(row + n, term.unit ?? '')
  }
  return { column, row }
}

/** @returns its address */
export function addTerm(book: WorkbookTables, term: Term, value: number | string): string {
  const { column, row } = addTerms(book, term, [value])
  return absolute(column.at(row))
}
