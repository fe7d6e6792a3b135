import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { adoptBook, exportBook } from '../../../../services/payments/src/bridge/book/export.ts'
import { openBridgeJournal, wasJournalLost } from '../../../../services/payments/src/policies/journal.ts'
import { invite } from '../../../../services/payments/src/store/approvers.ts'
import { createKeyFile } from '../../../../services/payments/src/store/key-file.ts'
import { openLedger } from '../../../../services/payments/src/store/ledger.ts'
import { ledgerTables } from '../../../../services/payments/src/store/ledger-tables.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { configIn, entry, join } from './world.ts'

describe("a trustee's copy of the book", () => {
  let root: string
  const at = (name: string) => path.join(root, name)
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-export-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  function checkCopy(databaseUrl?: string): void {
    const config = { ...configIn(at('insurer'), databaseUrl), journal: at('journal') }
    createKeyFile(config.vault.keyFile)
    const book = join(config)
    openBridgeJournal(book.store, config, 'journal', silentLog)
    book.vault.add(entry('F-1', '+254712345678'))
    invite(book.store, 'Olive', '2026-03-02T08:00:00.000Z')
    book.store.run("UPDATE approvers SET password = 'CANARY'")
    for (const table of ['cash_office', 'seal_key']) book.store.run(`INSERT INTO ${table} (secret) VALUES ('CANARY')`)
    book.store.run("INSERT INTO ledger_identity (identity, recipient) VALUES ('CANARY', '')")
    const key = book.vault.recipientKey('F-1')
    exportBook(config.vault, at('home'))
    expect(book.store.all('SELECT name FROM approvers')).to.have.length(1)
    book.close()
    rmSync(at('insurer'), { recursive: true })

    for (const text of ['CANARY', '254712345678'])
      expect(readFileSync(at('home/payments/payments.db')).includes(text), text).to.equal(false)
    adoptBook(at('home'))
    const vault = { folder: at('home/payees'), keyFile: at('home/payees.key') }
    const copy = join({ ...configIn(at('home')), vault, book: at('home/payments') })
    expect([copy.vault.entries('F-1')[0]?.to, copy.vault.recipientKey('F-1')]).to.deep.equal(['+254712345678', key])
    expect(wasJournalLost(openBridgeJournal(copy.store, { vault }, 'journal', silentLog))).to.equal(true)
    copy.close()
  }

  it("has the people, no trace of a login or signing key, and no way to the original's journal", () => checkCopy())

  it('opens if the ledger had a key before it became the book', () => {
    openLedger(at('insurer/book'), { keyFile: at('insurer/keys/older.key') }).close()
    checkCopy()
  })

  it('is made from PostgreSQL too (long)', async () => {
    const database = await startPostgres()
    try {
      checkCopy(database.url)
    } finally {
      await database.stop()
    }
  })

  it('has considered each table that names a secret', () => {
    const tables = ledgerTables().filter(({ columns }) => columns.some(one => /secret|password|^identity$/i.test(one)))
    const onlyForHashes = ['journal', 'bridge_journal']
    expect(
      tables.map(({ name }) => name),
      'add it to SECRET_TABLES',
    ).to.have.members(['approvers', 'cash_office', 'ledger_identity', 'seal_key', ...onlyForHashes])
  })
})
