import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { createBackup } from '@nexus/runtime/backup/create'
import { restoreBackup } from '@nexus/runtime/backup/restore'
import { FENCE, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { examineBook } from '../../../../services/payments/src/bridge/book/doctor.ts'
import { createLossCheck } from '../../../../services/payments/src/bridge/book/outdated.ts'
import { openBookCalls } from '../../../../services/payments/src/bridge/book/sender.ts'
import { payments } from '../../../../services/payments/src/bridge/role.ts'
import { readBridgeConfig } from '../../../../services/payments/src/formats/config/bridge.ts'
import { firstVersions, restoreAnchors, trust } from '../../../../services/payments/src/people/payees/anchors.ts'
import { openVault } from '../../../../services/payments/src/people/vault/vault.ts'
import { countSales, findSales } from '../../../../services/payments/src/policies/premiums/sales.ts'
import { openSeals } from '../../../../services/payments/src/policies/seals.ts'
import { openLedger, paymentsOf } from '../../../../services/payments/src/store/ledger.ts'
import { railView } from '../../../../services/payments/src/store/transfers.ts'
import { unpackFolder } from '../../../releases/programme/archive.ts'
import { archiveOf } from '../../../releases/programme/files.ts'
import { releaseNamed, releases } from '../../../releases/releases.ts'
import { runFolderFiles } from '../../../releases/run-folder.ts'
import { quickly } from '../../../support/process.ts'
import { useFolder } from '../privacy/world.ts'
import { type Config, entry, join, openOwn } from './world.ts'

/** What a bridge goes on from. */
const readState = (store: Store, journal: string) =>
  [
    'SELECT id, import, row, part, destination, amount, state, reason, answer FROM payments ORDER BY id',
    'SELECT number, purpose, template FROM imports',
    'SELECT id, state, payee, sumAmount, paidAmount, purchase FROM sales ORDER BY id',
    'SELECT payment, source, said, receipt FROM payment_answers JOIN payments ON id = payment ORDER BY number',
    "SELECT * FROM sms WHERE id NOT LIKE 'N%' ORDER BY id",
    ...['fiat_orders', 'answer_packs', 'answer_files', 'answer_folder', 'followed', journal, `${journal}_batches`].map(
      table => `SELECT * FROM ${table} ORDER BY rowid`,
    ),
  ].map(sql => store.all(sql))

/** @returns the check that the book has all that the stored bridge and vault have now */
function remember(config: Config) {
  const own = openOwn(config)
  const [state, calls] = [readState(own, 'journal'), own.all('SELECT * FROM calls')]
  own.close()
  const people = openVault(config.vault.folder, config.vault.keyFile).all()
  expect(people).not.to.deep.equal([])
  return () => {
    const book = join(config)
    expect(readState(railView(book.store), 'bridge_journal')).to.deep.equal(state)
    expect(book.vault.all()).to.deep.equal(people)
    expect(book.own.all('SELECT * FROM calls')).to.deep.equal(calls)
    expect(readState(book.own, 'journal').flat()).to.deep.equal([])
    expect(readdirSync(config.vault.folder).filter(name => /^[0-9a-f]{64}/.test(name))).to.deep.equal(['0'.repeat(64)])
    book.close()
  }
}

describe('the migration into the book', () => {
  const { at } = useFolder()

  for (const release of releases.filter(({ version }) => version > 1))
    it(`keeps the bridges and vaults of release ${release.name} whole (long)`, () => {
      const files = [...runFolderFiles(release)].filter(([name]) => name.startsWith('payments/'))
      for (const [name, bytes] of files) {
        mkdirSync(path.dirname(at(name)), { recursive: true })
        writeFileSync(at(name), bytes, { mode: 0o600 })
      }
      const configs = files
        .filter(([name]) => /bridge-\w+\/config\.json$/.test(name))
        .map(([name]) => {
          const config = readBridgeConfig(at(name))
          const folder = at('payments/vaults', path.basename(config.vault.folder))
          const databaseFile = at(path.dirname(name), path.basename(config.databaseFile))
          return { ...config, databaseFile, vault: { folder, keyFile: `${folder}.key` }, book: `${folder}-book` }
        })
        .filter(({ vault, databaseFile }) => existsSync(vault.folder) && existsSync(databaseFile))
      expect(configs).not.to.deep.equal([])
      for (const config of configs) remember(config)()
    })

  describe("of the fifth release's programme", () => {
    const file = () => at('node/payments/bridge.json')
    let config: Config
    beforeEach(() => {
      unpackFolder(path.join(releaseNamed('v5').folder, archiveOf('programme')), at())
      config = readBridgeConfig(file())
    })

    it('loses nothing to kill -9, and shuts that release out (long)', () => {
      const readList = () => {
        const ledger = openLedger(at('world/home/payments'), { keyFile: at('world/home/ledger.key') })
        const list = paymentsOf(ledger, 1)
        ledger.close()
        return list
      }
      const [check, list] = [remember(config), readList()]
      for (const fatal of ['INSERT INTO transfers', 'link', 'delete']) {
        const args = [...quickly, path.join(import.meta.dirname, 'migrate-killed.ts'), file(), fatal]
        expect(spawnSync(process.execPath, args, { stdio: 'inherit' }).signal, fatal).to.equal('SIGKILL')
      }
      check()
      expect(readList()).to.deep.equal(list).and.not.deep.equal([])
      // As that release opens it.
      const old = new DatabaseSync(config.databaseFile)
      const done = Number(old.prepare('PRAGMA user_version').get()?.['user_version']) + FENCE
      expect(() => old.exec(bridgeMigrations.slice(done).join(';'))).to.throw('already exists')
      old.close()
    })

    it('brings back no erased person from old files, and holds purchases that an old sender has forgotten', () => {
      const originals = [config.vault.folder, config.databaseFile]
      for (const name of originals) cpSync(name, `${name}.old`, { recursive: true })
      let book = join(config)
      const [person = ''] = book.vault.people()
      book.vault.erase(person)
      const key = `${book.store.get("SELECT purchase FROM sales WHERE state = 'covered'")?.['purchase']}`
      const { changes } = book.store.run("UPDATE sales SET state = 'buying' WHERE purchase = ?", key)
      const calls = openBookCalls(book.own, book.store, 0)
      calls.recordAttempt({ ...(calls.attemptsOf(key)[0] ?? expect.fail()), hash: '0x01' })
      expect(countSales(book.store)).to.include({ buying: changes })
      book.close()
      for (const name of originals) cpSync(`${name}.old`, name, { recursive: true })
      book = join(config)
      openBookCalls(book.own, book.store, 0)
      expect(countSales(book.store)).to.include({ unclear: changes })
      expect(book.vault.entries(person)).to.deep.equal([])
      book.close()
    })

    for (const [where, isInside] of [
      ['outside', false],
      ['inside', true],
    ] as const)
      it(`keeps a newer book ${where} the service's folder through a restore`, async () => {
        if (isInside) {
          const settings = JSON.parse(readFileSync(file(), 'utf8'))
          cpSync(config.vault.folder, at('node/payments/people'), { recursive: true })
          writeFileSync(file(), JSON.stringify({ ...settings, vault: { ...settings.vault, folder: 'people' } }))
          config = readBridgeConfig(file())
        }
        const book = join(config)
        await createBackup({ role: payments, configFile: file() }, at('backup'))
        const payee = await book.vault.add(entry('later', '+254712000001'))
        book.close()
        const restore = (to: string) => restoreBackup(at('backup'), at(to), { roles: [payments] })
        expect(await restore('node/payments').catch(error => error.code)).to.equal('folder-not-empty')
        await restore('restored')
        const restored = join(readBridgeConfig(at('restored/bridge.json')))
        expect(restored.vault.get(payee)).to.include({ person: 'later' })
        restored.close()
      })

    it('says which people and sales an older book lacks, and misses no erased person', async () => {
      function start() {
        const book = join(config)
        const describeLoss = createLossCheck(book.own, book.store)
        const calls = openBookCalls(book.own, book.store, 0)
        restoreAnchors(book)
        return { ...book, calls, describeLoss }
      }
      let book = start()
      const sale = findSales(book.store, "state = 'covered'")[0] ?? expect.fail()
      book.vault.erase(book.vault.get(sale.payee)?.person ?? expect.fail())
      expect(book.describeLoss()).to.equal(null)
      book.close()
      cpSync(at('world/home/payments'), at('older'), { recursive: true })

      book = start()
      const later = entry('later', '+254712000001')
      await book.vault.add(later)
      trust(book, firstVersions(book, '0x01', book.vault.entries('later')[0]))
      openSeals(book.own, book.store).notePurchase(sale.purchase, [sale, { ...sale, id: 'S2' }])
      book.calls.recordAttempt({ ...(book.calls.attemptsOf(sale.purchase)[0] ?? expect.fail()), hash: '0x01' })
      book.close()
      rmSync(at('world/home/payments'), { recursive: true })
      cpSync(at('older'), at('world/home/payments'), { recursive: true })

      book = start()
      expect(book.describeLoss()).to.match(/lacks 1 of its people.* 1 of its sales, such as S2$/)
      book.close()
      book = start()
      expect(book.describeLoss()).to.match(/lacks 1 of its people, who get no payout$/)
      await book.vault.add(later)
      expect(book.describeLoss()).to.equal(null)
      book.close()
    })

    it('gives a book that a backup has while it is open, and that no empty one replaces', async () => {
      let book = join(config)
      const payee = await book.vault.add(entry('new', '+254712000001'))
      await createBackup({ role: payments, configFile: file() }, at('backup'))
      book.close()
      rmSync(at('world/home/payments'), { recursive: true })
      expect(() => join(config)).to.throw('Put its newest copy there')
      expect(JSON.stringify(examineBook(config))).to.contain('has none')
      const { missing } = await restoreBackup(at('backup'), at('restored'), { roles: [payments] })
      const lost = missing.find(({ kind }) => kind === 'shared')
      cpSync(lost?.copy ?? '', lost?.file ?? '')
      book = join(config)
      expect(book.vault.get(payee)).to.include({ person: 'new' })
      expect(JSON.stringify(examineBook(config))).to.contain(`has ${book.vault.size()} payees`)
      book.close()
    })
  })
})
