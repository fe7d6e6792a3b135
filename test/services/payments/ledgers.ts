import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openLedger } from '@nexus/payments/store/ledger'
import { openPostgres } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { startPostgres, type TestDatabase } from '../../support/postgres.ts'

/** Runs a suite in SQLite, and again in PostgreSQL with a key and a journal. */
export function describeLedgers(title: string, suite: (newLedger: () => Store) => void): void {
  describe(title, () => suite(() => openLedger(null)))
  describe('in PostgreSQL (long)', () => {
    let database: TestDatabase
    let server: Store
    let folder: string
    let count = 0
    before(async () => {
      database = await startPostgres()
      server = openPostgres(database.url, 'public', [])
      folder = mkdtempSync(path.join(tmpdir(), 'nexus-ledgers-'))
    })
    after(async () => {
      server.close()
      await database.stop()
      rmSync(folder, { recursive: true })
    })
    describe(title, () =>
      suite(() => {
        const name = `ledger_${++count}`
        server.run(`CREATE DATABASE ${name}`)
        const url = Object.assign(new URL(database.url), { pathname: name }).href
        return openLedger(url, { keyFile: path.join(folder, 'key'), journal: path.join(folder, 'journal') })
      }),
    )
  })
}
