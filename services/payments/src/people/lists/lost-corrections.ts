/** Holds a row whose person an officer corrected in an earlier upload, if the row has changed so that the correction no longer fits. */
import { isDeepStrictEqual } from 'node:util'
import { personKey } from '../../formats/same-person.ts'
import { isOtherName, scopedId } from '../register/identity.ts'
import { type Column, wordOf } from './columns.ts'
import { readId } from './fingerprints.ts'
import { clean, isRelease, type Table, type TableChoices, type TableRow } from './people-table.ts'
import type { Problem } from './problem.ts'
import { findUnmatched, type RowChange } from './row-changes.ts'

type Choices = TableChoices & { cooperative?: string | undefined; earlier?: readonly RowChange[] | undefined }

/**
 * Without this check, the cell that the officer had found wrong would be paid. A row passes if the list now has the corrected value,
 * or if an officer has corrected that cell or released the row since.
 * @param readRow tells whether two spellings of a cell mean the same
 * @returns a function that gives a row's problem, or undefined
 */
export function lostCorrectionFinder(
  table: Table,
  { earlier = [], corrections = [], cooperative, amount }: Choices,
  readRow: (row: TableRow) => object,
): (row: TableRow) => Omit<Problem, 'row'> | undefined {
  const unmatched = findUnmatched(table, earlier)
  if (unmatched.size === 0) return () => undefined
  const typed = Map.groupBy(corrections, ({ row }) => row)
  return given => {
    const changes = unmatched.get(personKey(scopedId(cooperative, readId(table, given.cell))))
    const own = typed.get(given.row) ?? []
    if (!changes || own.some(isRelease)) return undefined
    // Without IDs, a mistyped number can be that of somebody else in the list. A later correction of a column replaces an earlier one.
    const lost = new Map(
      changes
        .filter(({ listed }) => !isOtherName(listed?.name ?? '', given.cell('name')))
        .flatMap(({ cells }) => cells.map(({ column, value }) => [column, value] as const)),
    )
    lost.delete('status')
    const row = { ...given, held: null }
    const differs = ([column, value]: [Column, string]) => {
      if (own.some(one => one.column === column) || (column === 'amount' && amount !== undefined)) return false
      const cell = (one: Column) => (one === column ? clean(value, column) : row.cell(one))
      const cells = (one: Column) => (one === column ? [cell(one)] : row.cells(one))
      return !isDeepStrictEqual(readRow(row), readRow({ ...row, cell, cells }))
    }
    const what = [...lost]
      .filter(differs)
      .map(([column]) => wordOf(column))
      .join(' and ')
    if (what === '') return undefined
    return {
      kind: 'not approved',
      column: 'status',
      problem: `an officer corrected this person's ${what} in an earlier upload, and the row has changed since, so that correction does not apply: check the ${what}, and correct the row`,
      remedies: [{ name: 'releaseRow', value: given.row, when: 'the row is right' }],
    }
  }
}
