/** A copy of the book from which others can pay its people, and with which nobody can sign a payment or log in. */
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { copyPrivately } from '@nexus/runtime/backup/create'
import { isPostgresUrl, openPostgres } from '@nexus/runtime/database/postgres'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { copyShared } from '@nexus/runtime/database/sqlite-shared'
import { openLinkedBook } from '../../people/vault/open-book.ts'
import { defaultBridgeJournal } from '../../policies/journal.ts'
import { chosenKeyFile, findKey, findVaultKey, readKeyRecord } from '../../store/encryption/key.ts'
import { fence } from '../../store/fence.ts'
import { LEDGER_SCHEMA, migrations } from '../../store/ledger.ts'
import { ledgerTables } from '../../store/ledger-tables.ts'
import { findLinkedBook, ledgerFile, linkBook, type VaultFiles } from '../../store/place.ts'
import { eachRow } from './migrate-bridge.ts'

/** The desk's logins, and the keys that sign cash vouchers, open sealed uploads and seal sales. */
const SECRET_TABLES = ['approvers', 'cash_office', 'ledger_identity', 'seal_key']

/** The copy is laid out as a NEXUS_HOME. */
const locate = (home: string) => ({
  vault: { folder: path.join(home, 'payees'), keyFile: path.join(home, 'payees.key') },
  book: path.join(home, 'payments'),
})

function withStore<T>(store: Store, work: (store: Store) => T): T {
  try {
    return work(store)
  } finally {
    store.close()
  }
}

/**
 * Copies the book as it is at one moment, with the keys that decrypt it. The caller must encrypt the folder.
 * @returns false if this vault has no book
 * @throws NexusError `no-ledger`, `bad-vault-key`, `no-ledger-key`, `store-damaged`
 */
export function exportBook(vault: VaultFiles, home: string): boolean {
  const place = findLinkedBook(vault)
  if (place === undefined) return false
  const to = locate(home)
  const ledgerKey = withStore(openLinkedBook(place, vault), store => {
    const record = readKeyRecord(store)
    return record && findKey(store, place, record, findVaultKey(store, place, vault.keyFile) ?? chosenKeyFile()).file
  })
  copyPrivately(vault.keyFile, to.vault.keyFile)
  // A ledger that was encrypted before it became the book has a key of its own.
  if (ledgerKey && ledgerKey !== path.resolve(vault.keyFile)) copyPrivately(ledgerKey, path.join(home, 'ledger.key'))
  mkdirSync(to.book, { mode: 0o700 })
  if (!isPostgresUrl(place)) copyShared(ledgerFile(place), ledgerFile(to.book))
  withStore(openStore(ledgerFile(to.book), migrations), copy => {
    if (isPostgresUrl(place)) withStore(openPostgres(place, LEDGER_SCHEMA, migrations), book => copyRows(book, copy))
    fence(copy, to.book)
    for (const table of SECRET_TABLES) copy.run(`DELETE FROM ${table}`)
    copy.run('VACUUM') // free pages would still have those rows
  })
  return true
}

/** Values stay encrypted. Writers wait until the copy is made. */
function copyRows(book: Store, copy: Store): void {
  function copyTables(): void {
    copy.run('PRAGMA defer_foreign_keys = ON')
    for (const { name, columns } of ledgerTables()) {
      copy.run(`DELETE FROM ${name}`)
      const insert = `INSERT INTO ${name} (${columns.join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`
      for (const row of eachRow(book, name)) copy.run(insert, ...columns.map(column => row[column] ?? null))
    }
    copy.run('DELETE FROM replica_triggers') // the bridge then installs those for SQLite
  }
  book.atomically(() => copy.atomically(copyTables))
}

/**
 * Makes a copy usable. It is cut off from the original's journals and replica, so it finds its journals lost, and holds whatever the
 * original may have paid since.
 * @param finalHome where the folder will be when it is used
 */
export function adoptBook(home: string, finalHome = home): void {
  const [{ vault, book }, final] = [locate(home), locate(finalHome)]
  withStore(openLinkedBook(book, vault), store => {
    for (const table of ['journal', 'bridge_journal', 'replica'])
      store.run(`UPDATE ${table} SET place = ?`, defaultBridgeJournal(final))
  })
  linkBook(vault, book)
}
