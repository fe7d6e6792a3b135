/** Reads a record from the book, and puts one back. */
import { NexusError } from '@nexus/kit/errors'
import type { Row, Store } from '@nexus/runtime/database/sqlite'
import { findApplications } from '../../policies/applications.ts'
import { erasePolicy } from '../../policies/privacy.ts'
import { insertRow } from '../../policies/rows.ts'
import { ledgerTables } from '../../store/ledger-tables.ts'
import { entryDigest } from '../register/entries.ts'
import { knownName } from '../register/identity.ts'
import { addToSearch, removeFromSearch } from '../register/search-index.ts'
import type { Vault, VaultEntry } from '../vault/types.ts'
import { type ReplicatedTable, recordKinds } from './kinds.ts'

export interface RecordVersion {
  kind: string
  key: string
  /** The higher one counts. */
  version: number
}

export interface BookRecord extends RecordVersion {
  /** Decrypted, by table. A deleted record has none. */
  rows: Record<string, Row[]>
}

export const copiedColumns = ({ name, omitted = [] }: ReplicatedTable): string[] =>
  (ledgerTables().find(table => table.name === name)?.columns ?? []).filter(column => !omitted.includes(column))

const fromKey = ({ name, key, only = '1 = 1' }: ReplicatedTable) => `FROM ${name} WHERE ${key} = ? AND ${only}`

/** An erased entry keeps its row. Somebody whose row was refused has only an application. */
export const isErasure = ({ rows }: BookRecord): boolean =>
  rows['payees']?.[0]?.['digest'] === '' || rows['applications']?.length === 0

/** Nexus deletes no payee, policy or sale. */
function isWhole(vault: Vault, { payees, policies, sales }: BookRecord['rows']): boolean {
  if ([payees, policies, sales].some(rows => rows?.length === 0)) return false
  return (payees ?? []).every(({ digest, entry }) => digest === '' || digest === entryDigest(vault, `${entry}`))
}

/** @returns undefined if it is damaged: a copy of that would spoil every backup that is restored */
export function readRecord(store: Store, vault: Vault, { kind, key, version }: RecordVersion): BookRecord | undefined {
  const rows: BookRecord['rows'] = {}
  try {
    for (const table of recordKinds[kind] ?? [])
      rows[table.name] = store.all(`SELECT * ${fromKey(table)} ORDER BY rowid`, key)
  } catch (error) {
    if (error instanceof NexusError && error.code === 'ledger-damaged') return undefined
    throw error
  }
  return isWhole(vault, rows) ? { kind, key, version, rows } : undefined
}

function updateSearch(store: Store, { kind, key, rows }: BookRecord): void {
  if (kind !== 'payee' && kind !== 'application') return
  const text = rows['payees']?.[0]?.['entry']
  const entry: VaultEntry | undefined = text ? JSON.parse(`${text}`) : undefined
  const found = entry ? { ...entry, name: knownName(entry) } : findApplications(store, 'id = ?', key)[0]
  if (found) addToSearch(store, key, found)
  else removeFromSearch(store, key)
}

export const forgetChanges = (store: Store, { kind, key }: RecordVersion): void =>
  void store.run('DELETE FROM replica_changes WHERE kind = ? AND key = ?', kind, key)

/** A later version can know less: an older book may have run while the replica was missing. */
const losesSales = (store: Store, policy: string, copies: readonly Row[]): boolean =>
  store
    .all('SELECT id, boughtMs FROM sales WHERE policy = ?', policy)
    .some(
      ({ id, boughtMs }) => !copies.some(copy => copy['id'] === id && (boughtMs === null || copy['boughtMs'] !== null)),
    )

/** Replaces the book's rows, but undoes no erasure and no purchase. Call it in a transaction. */
export function writeRecord(store: Store, record: BookRecord): void {
  const { kind, key, rows } = record
  const isErased = ({ payee = null }: Row) =>
    store.get("SELECT at FROM payees WHERE payee = ? AND vault = 'book' AND digest = ''", payee) !== undefined
  const { payees, sales } = rows
  if ((payees?.some(isErased) && !isErasure(record)) || (sales && losesSales(store, key, sales))) {
    store.run('INSERT INTO replica_changes (kind, key) VALUES (?, ?)', kind, key)
    return
  }
  for (const table of recordKinds[kind] ?? []) {
    const copies = rows[table.name]
    if (!copies) continue // an earlier release did not copy this table
    const columns = copiedColumns(table)
    store.run(`DELETE ${fromKey(table)}`, key)
    for (const row of copies)
      insertRow(store, table.name, Object.fromEntries(columns.filter(one => one in row).map(one => [one, row[one]])))
  }
  updateSearch(store, record)
  forgetChanges(store, record)
  if (sales?.every(isErased)) erasePolicy(store, key)
}

export function noteRecord(store: Store, { kind, key, version }: RecordVersion, file: string): void {
  store.run(
    `INSERT INTO replica_records (kind, key, version, file) VALUES (?, ?, ?, ?)
     ON CONFLICT (kind, key) DO UPDATE SET version = excluded.version, file = excluded.file`,
    kind,
    key,
    version,
    file,
  )
}
