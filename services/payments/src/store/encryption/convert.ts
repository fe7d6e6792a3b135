import { inputError } from '@nexus/kit/errors'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import { FENCE, type Row, type Store, type Value } from '@nexus/runtime/database/sqlite'
import { truncateWal } from '@nexus/runtime/database/sqlite-shared'
import type { Cipher } from './cipher.ts'
import { findCipher, readKeyRecord, takeKey } from './key.ts'
import { personalColumns } from './personal-columns.ts'

const ROWS_AT_ONCE = 500

/**
 * INV-PAY-20: encrypts all personal data in one transaction, and shuts out releases that cannot decrypt. Repeating it is harmless.
 * @param store without decryption
 * @returns the rows that had plain text
 * @throws NexusError `no-ledger-key` for a new ledger in PostgreSQL without a named key file
 */
export function convert(store: Store, place: string, keyFile: string | undefined): number {
  const isPostgres = isPostgresUrl(place)
  const rows = store.atomically(() => {
    const known = readKeyRecord(store)
    const cipher = known ? findCipher(store, place, known, keyFile) : addKey(store, place, keyFile)
    let changed = 0
    for (const [table, columns] of Object.entries(personalColumns)) {
      if (isPostgres) store.run(`CREATE INDEX converting ON ${table} (rowid)`)
      changed += convertTable(store, cipher, table, columns)
      if (isPostgres) store.run('DROP INDEX converting')
    }
    store.run('UPDATE ledger_key SET isScrubbed = 0')
    return changed
  })
  finishConversion(store, place)
  return rows
}

function addKey(store: Store, place: string, chosen: string | undefined): Cipher {
  // The default key would lie on this computer alone, and nobody would know that the others need it.
  if (chosen === undefined && isPostgresUrl(place) && isEmpty(store))
    throw inputError(
      'no-ledger-key',
      `the ledger in ${placeText(place)} is new, and will be encrypted. Name a file for its key in NEXUS_LEDGER_KEY_FILE, such as ~/.nexus/ledger.key. It is made if it is missing, and every computer that uses this ledger needs a copy`,
    )
  const { cipher, record } = takeKey(place, chosen)
  store.run('INSERT INTO ledger_key VALUES (?, ?, ?, 0)', record.salt, record.proof, record.keyFile)
  if (isPostgresUrl(place)) store.run('UPDATE nexus_migrations SET done = done - ?', FENCE)
  else store.run(`PRAGMA user_version = ${Number(store.get('PRAGMA user_version')?.['user_version']) - FENCE}`)
  return cipher
}

function convertTable(store: Store, cipher: Cipher, table: string, columns: readonly string[]): number {
  const encrypt = (value: Value = null): Value => {
    if (typeof value !== 'string' && !(value instanceof Uint8Array)) return value
    if (cipher.isEncrypted(value)) return value
    return typeof value === 'string' ? cipher.encryptText(value) : cipher.encryptBytes(value)
  }
  const select = `SELECT rowid AS converted, ${columns.join(', ')} FROM ${table} WHERE rowid > ? ORDER BY rowid LIMIT ?`
  const update = `UPDATE ${table} SET ${columns.map(column => `${column} = ?`).join(', ')} WHERE rowid = ?`
  let changed = 0
  for (let after = 0; ;) {
    const rows = store.all<Row & { converted: number }>(select, after, ROWS_AT_ONCE)
    for (const row of rows) {
      after = row.converted
      const values = columns.map(column => encrypt(row[column]))
      if (columns.some((column, n) => row[column] !== values[n])) changed += store.run(update, ...values, after).changes
    }
    if (rows.length < ROWS_AT_ONCE) return changed
  }
}

/** Rewrites the tables, so that free pages and statistics keep no old values. It cannot run in a transaction. */
export function scrub(store: Store, place: string): void {
  if (isPostgresUrl(place)) store.run(`VACUUM (FULL, ANALYZE) ${Object.keys(personalColumns).join(', ')}`)
  else {
    store.get('PRAGMA journal_size_limit = 0') // or the journal keeps the old pages until the store is closed
    store.run('VACUUM')
    truncateWal(store)
  }
}

/** After a crash, the next process that opens the ledger does this. */
export function finishConversion(store: Store, place: string): void {
  scrub(store, place)
  store.run('UPDATE ledger_key SET isScrubbed = 1')
}

export const isEmpty = (store: Store): boolean =>
  ['imports', ...Object.keys(personalColumns)].every(table => !store.get(`SELECT 1 AS found FROM ${table} LIMIT 1`))
