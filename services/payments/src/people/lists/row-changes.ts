/** What officers made of the rows of uploaded lists. A row that comes again, in any spelling, gets the same changes. */

import { formatLines } from '@nexus/kit/tables/bad-rows'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey, plainText } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { readScope, scopedId } from '../register/identity.ts'
import { lacksIds, phoneKey, readId, rowFinder, takeFingerprints } from './fingerprints.ts'
import { type Correction, clean, isRelease, release, type Table, type TableChoices } from './people-table.ts'

export interface RowChange {
  /** Stands for the row as its file had it, wherever it stood. */
  fingerprint: string
  cells: Omit<Correction, 'row'>[]
  isLeftOut: boolean
  /** Whose row it was, as `personKey` spells it. An earlier release's bridge does not say. */
  person?: string
  /** In a list without IDs: the ID and the name that the row had before it was corrected. */
  listed?: { person: string; name: string }
}

export interface ListChanges {
  corrections: readonly Correction[]
  leftOut: readonly number[]
  /** All that is kept of earlier uploads. A correction among it that fits no row holds the row of its person. */
  earlier?: readonly RowChange[]
}

export interface ChangeScope {
  /** Left out for a list of members to insure. */
  purpose?: string | undefined
  cooperative?: string | undefined
}

const keyOf = ({ purpose = '', cooperative }: ChangeScope) => [plainText(purpose), readScope(scopedId(cooperative, ''))]

/** Returns the kept changes, oldest first. Those that an approver has refused are not among them. */
export const readRowChanges = (store: Store, scope: ChangeScope): RowChange[] =>
  store
    .all<{ change: string; person: string }>(
      `SELECT change, person FROM row_changes WHERE purpose = ? AND cooperative = ?
       AND submitted NOT IN (SELECT number FROM imports WHERE refusedAt IS NOT NULL) ORDER BY changedAt`,
      ...keyOf(scope),
    )
    .map(({ change, person }) => ({ ...JSON.parse(change), person }))

/** The changes for those rows of a table that are as they were. */
export function carryChanges(table: Table, kept: readonly RowChange[]): ListChanges {
  const changes: { corrections: Correction[]; leftOut: number[] } = { corrections: [], leftOut: [] }
  // A row can have two: one under the fingerprint of an earlier release, and a later release by command.
  for (const [row, own] of Map.groupBy(kept, rowFinder(table, kept))) {
    if (row === undefined) continue
    const cells = new Map(own.flatMap(one => one.cells).map(cell => [cell.column, cell]))
    changes.corrections.push(...cells.values().map(cell => ({ ...cell, row })))
    if (own.at(-1)?.isLeftOut) changes.leftOut.push(row)
  }
  changes.corrections.sort((a, b) => a.row - b.row)
  changes.leftOut.sort((a, b) => a - b)
  return changes
}

/** Returns the corrections that fit no row of a table, by their person, oldest first. */
export function findUnmatched(table: Table, kept: readonly RowChange[]): Map<string, RowChange[]> {
  const corrected = kept.filter(({ cells }) => cells.some(({ column }) => column !== 'status'))
  const findRow = rowFinder(table, corrected)
  return Map.groupBy(
    corrected.filter(one => findRow(one) === undefined),
    ({ listed, person = '' }) => listed?.person ?? person,
  )
}

/** Returns the other numbers of each row whose number is corrected: that of the file, and that of an earlier correction. */
export function findFormerNumbers(
  table: Table,
  corrections: readonly Correction[],
  kept: readonly RowChange[],
): Map<number, string[]> {
  const isNumber = ({ column }: Correction) => column === 'phone' || column === 'account'
  const columns = new Map(corrections.filter(isNumber).map(({ row, column }) => [row, column]))
  const former = new Map<number, string[]>()
  if (columns.size === 0) return former
  const carried = Map.groupBy(carryChanges(table, kept).corrections, ({ row }) => row)
  table.eachOriginalRow(({ row, cell }) => {
    const column = columns.get(row)
    if (!column) return
    const typed = (carried.get(row) ?? []).filter(one => one.column === column).map(one => clean(one.value, column))
    const numbers = [cell(column), ...typed]
    former.set(row, column === 'phone' ? numbers.map(text => phoneKey(text, table.template)) : numbers)
  })
  return former
}

export function warnOfCarried({ corrections, leftOut }: ListChanges): ListWarning[] {
  const rows = [...new Set([...corrections.map(({ row }) => row), ...leftOut])].sort((a, b) => a - b)
  const message = `these rows are as in an earlier upload, and keep what the officer made of them: ${formatLines(rows)}`
  return rows.length > 0 ? [{ code: 'kept-changes', message }] : []
}

/** Reads a list again if some of its rows are as in an earlier upload, with what the officer made of them. */
export function withEarlierChanges<List extends { table: Table; warnings: ListWarning[] }>(
  list: List,
  earlier: readonly RowChange[],
  { corrections = [] }: TableChoices,
  readAgain: (changes: ListChanges) => List,
): List {
  const carried = carryChanges(list.table, earlier)
  const warnings = warnOfCarried(carried)
  if (warnings.length === 0 && findUnmatched(list.table, earlier).size === 0) return list
  const changed = readAgain({
    corrections: [...carried.corrections, ...corrections],
    leftOut: carried.leftOut,
    earlier,
  })
  return { ...changed, warnings: [...changed.warnings, ...warnings] }
}

/** A row of a list of members that an officer has released by command. */
export interface ReleasedRow {
  fingerprint: string
  person: string
}

/** @param people those who were read. A row that is still held has none, and its release is not kept */
export function listReleasedRows(
  table: Table,
  { corrections = [] }: TableChoices,
  people: readonly { row: number | null; person: string }[],
): ReleasedRow[] {
  const rows = new Set(corrections.filter(isRelease).map(({ row }) => row))
  if (rows.size === 0) return []
  const fingerprints = takeFingerprints(table, rows)
  return people.flatMap(({ row, person }) => {
    const fingerprint = row !== null && fingerprints.get(row)
    return fingerprint ? { fingerprint, person } : []
  })
}

/** Adds the releases to what is kept of these rows. */
export function keepReleasedRows(
  store: Store,
  { cooperative, at }: Pick<ChangeScope, 'cooperative'> & { at: string },
  rows: readonly ReleasedRow[],
): void {
  if (rows.length === 0) return
  const scope = { cooperative, submitted: 0, at }
  const kept = new Map(readRowChanges(store, scope).map(one => [one.fingerprint, one.cells]))
  const { column, value } = release(0)
  store.atomically(() => {
    for (const { fingerprint, person } of rows) {
      const others = (kept.get(fingerprint) ?? []).filter(cell => cell.column !== column)
      deleteRowChange(store, scope, fingerprint)
      insertRowChange(store, scope, person, { fingerprint, cells: [...others, { column, value }], isLeftOut: false })
    }
  })
}

type Submission = ChangeScope & { submitted: number; at: string }

function deleteRowChange(store: Store, scope: ChangeScope, fingerprint: string): void {
  store.run(
    'DELETE FROM row_changes WHERE purpose = ? AND cooperative = ? AND fingerprint = ?',
    ...keyOf(scope),
    personal(store, fingerprint),
  )
}

function insertRowChange(store: Store, scope: Submission, person: string, change: RowChange): void {
  store.run(
    'INSERT INTO row_changes (purpose, cooperative, fingerprint, person, change, submitted, changedAt) VALUES (?, ?, ?, ?, ?, ?, ?)',
    ...keyOf(scope),
    ...[change.fingerprint, personKey(person), JSON.stringify(change)].map(value => personal(store, value)),
    scope.submitted,
    scope.at,
  )
}

/**
 * Replaces what is kept of a table's rows, so a change that was undone is forgotten.
 * @param scope `submitted` is the import that was made of it, or 0 for a sale
 * @param people the IDs of rows as they were read, where the table's own are phone numbers
 */
export function keepRowChanges(
  store: Store,
  scope: Submission,
  table: Table,
  { corrections, leftOut }: ListChanges,
  people: readonly { row: number | null; person: string }[] = [],
): void {
  const kept = store.all<{ fingerprint: string }>(
    'SELECT fingerprint FROM row_changes WHERE purpose = ? AND cooperative = ?',
    ...keyOf(scope),
  )
  if (kept.length + corrections.length + leftOut.length === 0) return
  const findRow = rowFinder(table, kept)
  const byRow = Map.groupBy(corrections, ({ row }) => row)
  const out = new Set(leftOut)
  const fingerprints = takeFingerprints(table, out.union(byRow))
  const ids = new Map(people.map(({ row, person }) => [row, person]))
  store.atomically(() => {
    for (const { fingerprint } of kept.filter(one => findRow(one) !== undefined))
      deleteRowChange(store, scope, fingerprint)
    table.eachOriginalRow(({ row, cell }) => {
      const cells = (byRow.get(row) ?? []).map(({ column, value }) => ({ column, value }))
      if (cells.length === 0 && !out.has(row)) return
      const change: RowChange = { fingerprint: fingerprints.get(row) ?? '', cells, isLeftOut: out.has(row) }
      const listedId = readId(table, cell)
      if (lacksIds(table)) change.listed = { person: scopedId(scope.cooperative, listedId), name: cell('name') }
      const id = cells.findLast(({ column }) => column === 'person')?.value ?? listedId
      insertRowChange(store, scope, ids.get(row) ?? scopedId(scope.cooperative, id), change)
    })
  })
}

export const eraseRowChanges = (store: Store, person: string): void =>
  void store.run('DELETE FROM row_changes WHERE person = ?', personal(store, personKey(person)))
