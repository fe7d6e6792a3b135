/** What officers made of the rows of uploaded lists. A row that comes again as it was gets the same changes. */

import { hash } from 'node:crypto'
import { formatLines } from '@nexus/kit/tables/bad-rows'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey, plainText } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { readScope, scopedId } from '../register/identity.ts'
import type { Column } from './columns.ts'
import { type Correction, isRelease, release, type Table, type TableChoices, type TableRow } from './people-table.ts'

export interface RowChange {
  /** Stands for the row as its file had it, wherever it stood. */
  fingerprint: string
  cells: Omit<Correction, 'row'>[]
  isLeftOut: boolean
  /** Whose row it was, as `personKey` spells it. An earlier release's bridge does not say. */
  person?: string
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

const COMPARED = ['person', 'name', 'phone', 'account', 'amount', 'place', 'nationalId'] as const

const keyOf = ({ purpose = '', cooperative }: ChangeScope) => [plainText(purpose), readScope(scopedId(cooperative, ''))]

/** Ledgers hold hashes of this form, so it must never change. It is shown to nobody. */
const toHashed = (said: TableRow['said']): string =>
  said
    .map(
      ({ column, text }) =>
        `"${column.length > 40 ? `${column.slice(0, 40)}…` : column}" ${text ? `says "${text}"` : 'is empty'}`,
    )
    .sort()
    .join(', ')

/** By row. Equal rows are told apart by their order and their number, so that leaving out a copy never leaves out the only one. */
function takeFingerprints(table: Table): Map<number, string> {
  const equal = new Map<string, number[]>()
  table.eachOriginalRow(({ row, cell, said }) => {
    const key = hash('sha256', JSON.stringify([...COMPARED.map(cell), toHashed(said)]), 'base64')
    const rows = equal.get(key)
    if (rows) rows.push(row)
    else equal.set(key, [row])
  })
  return new Map(
    [...equal].flatMap(([key, rows]) => rows.map((row, n) => [row, `${key} ${n + 1}/${rows.length}`] as const)),
  )
}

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
  if (kept.length === 0) return changes
  const byFingerprint = new Map(kept.map(one => [one.fingerprint, one]))
  for (const [row, fingerprint] of takeFingerprints(table)) {
    const { cells = [], isLeftOut } = byFingerprint.get(fingerprint) ?? {}
    changes.corrections.push(...cells.map(cell => ({ ...cell, row })))
    if (isLeftOut) changes.leftOut.push(row)
  }
  return changes
}

/** Returns the corrections that fit no row of a table, by their person. A later one of a column replaces an earlier one. */
export function findUnmatched(table: Table, kept: readonly RowChange[]): Map<string, Map<Column, string>> {
  const unmatched = new Map<string, Map<Column, string>>()
  const corrected = kept.filter(({ cells }) => cells.some(({ column }) => column !== 'status'))
  if (corrected.length === 0) return unmatched
  const present = new Set(takeFingerprints(table).values())
  for (const { fingerprint, person = '', cells } of corrected) {
    if (present.has(fingerprint)) continue
    const own = unmatched.get(person) ?? new Map<Column, string>()
    unmatched.set(person, own)
    for (const { column, value } of cells) if (column !== 'status') own.set(column, value)
  }
  return unmatched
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
  const fingerprints = takeFingerprints(table)
  return people.flatMap(({ row, person }) => {
    const fingerprint = row !== null && rows.has(row) && fingerprints.get(row)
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
  const fingerprints = takeFingerprints(table)
  const present = new Set(fingerprints.values())
  const byRow = Map.groupBy(corrections, ({ row }) => row)
  const out = new Set(leftOut)
  const ids = new Map(people.map(({ row, person }) => [row, person]))
  store.atomically(() => {
    for (const { fingerprint } of kept.filter(one => present.has(one.fingerprint)))
      deleteRowChange(store, scope, fingerprint)
    table.eachOriginalRow(({ row, cell }) => {
      const cells = (byRow.get(row) ?? []).map(({ column, value }) => ({ column, value }))
      if (cells.length === 0 && !out.has(row)) return
      const change: RowChange = { fingerprint: fingerprints.get(row) ?? '', cells, isLeftOut: out.has(row) }
      const id = cells.findLast(({ column }) => column === 'person')?.value ?? cell('person')
      insertRowChange(store, scope, ids.get(row) ?? scopedId(scope.cooperative, id), change)
    })
  })
}

export const eraseRowChanges = (store: Store, person: string): void =>
  void store.run('DELETE FROM row_changes WHERE person = ?', personal(store, personKey(person)))
