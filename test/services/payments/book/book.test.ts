import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { promisify } from 'node:util'
import type { Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { bookRail } from '../../../../services/payments/src/bridge/book/rail.ts'
import { currencyHex } from '../../../../services/payments/src/formats/orders/order.ts'
import { endExclusion, exclude } from '../../../../services/payments/src/people/register/exclusions.ts'
import { findPayees, listPayees, listRecipientKeys } from '../../../../services/payments/src/people/register/payees.ts'
import { syncRegister } from '../../../../services/payments/src/people/register/sync.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { openBook, setUpBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import { createVaultKey, openVault } from '../../../../services/payments/src/people/vault/vault.ts'
import { openBridgeJournal, recordOrders, recordTaken } from '../../../../services/payments/src/policies/journal.ts'
import { recordDepartures } from '../../../../services/payments/src/store/journal/journal.ts'
import { attempt, openLedger } from '../../../../services/payments/src/store/ledger.ts'
import { addOrder } from '../../../../services/payments/src/store/orders.ts'
import { findBook } from '../../../../services/payments/src/store/place.ts'
import { nexus } from '../../../support/nexus.ts'
import { orderOf, word } from '../fiat-bridge/world.ts'
import { foundIn } from '../privacy/search.ts'
import { AT, useFolder } from '../privacy/world.ts'
import { expectOneEntryEach } from './one-entry.ts'
import { configIn, entry, join } from './world.ts'

const [FIRST, SECOND] = ['+254712000001', '+254712000002']

describe('the book', () => {
  const opened: Store[] = []
  afterEach(() => {
    for (const store of opened.splice(0)) store.close()
  })
  const { at, pay } = useFolder()
  function start() {
    const config = configIn(at())
    createVaultKey(at('key'))
    const store = openBook(config)
    opened.push(store)
    return { config, store, vault: openVault(at('payees'), at('key')) }
  }

  it('has one entry for a payout that desk and bridge know, and neither sends for the other', () =>
    expectOneEntryEach(at()))

  it("takes pawaPay's report into a payout's entry", async () => {
    const { store, own, vault, terms } = join(start().config)
    opened.push(store, own)
    const [id, payee, amount] = [`N${'A'.repeat(19)}`, entry('1', FIRST), 450_000n]
    const order = orderOf(1, vault.addSync(payee), { amount, currency: currencyHex('KES') })
    addOrder(store, { orderId: word(1), paymentId: id, order, since: 0 })
    const rail = bookRail(store, vault, terms, { template: terms.template, purpose: 'maize', folder: at('files') })
    await rail.send([{ id, payee, amount, sentAt: AT }])
    mkdirSync(at('files/out'))
    writeFileSync(at('files/out/report.csv'), `paymentID,amount,status,created\n${id},4500.00,COMPLETED,${AT}\n`)
    expect(await rail.refresh()).to.equal(0)
    expect(store.all('SELECT person, state FROM payments')).to.deep.equal([{ person: '1', state: 'paid' }])
  })

  it('is found by `fiat` and `pay` without a flag, and no vault file is written (long)', async () => {
    const vault = { folder: at('home/.nexus/payees'), keyFile: at('home/.nexus/payees.key') }
    createVaultKey(vault.keyFile)
    setUpBook({ vault })
    const desk = openBook({ vault })
    opened.push(desk)
    writeFileSync(at('list.csv'), 'id,name,phone\n1,Ann Moraa,0712000001')
    const line = 'fiat import list.csv --template pawapay --consent form --by Olive'
    const { status, stderr } = await nexus(line.split(' '), { cwd: at(), env: { HOME: at('home') } })
    expect(status, stderr).to.equal(0)
    await pay('rate')
    expect(bookVault(desk, vault).peopleAt(FIRST)).to.deep.equal(['1'])
    expect(readdirSync(vault.folder)).to.deep.equal(['book.json'])
  })

  it('loses no write of several processes, and gives a piece of work to one at a time', async () => {
    const { config, store } = start()
    store.run("INSERT INTO followed VALUES ('count', 0)")
    const script = `
      const store = (await import('@nexus/runtime/database/sqlite')).openStore(process.argv[1], [], { sharing: 'keep' })
      for (let n = 0; n < 50; n++)
        store.atomically(() => store.run('UPDATE followed SET block_number = ?', store.get('SELECT * FROM followed').block_number + 1))
      console.log(store.claim('mine'), store.claim(process.argv[2]))`
    expect(store.claim('mine')).to.equal(true)
    openBook(config).close() // must not drop this process's locks
    const runs = ['a', 'b', 'c'].map(work =>
      promisify(execFile)(process.execPath, ['-e', script, at('book/payments.db'), work]),
    )
    for (const { stdout } of await Promise.all(runs)) expect(stdout).to.equal('false true\n')
    expect(store.get('SELECT block_number FROM followed')).to.include({ block_number: 150 })
    expect(store.claim('a')).to.equal(true)
  })

  it("finds people by index, with today's exclusions, also inside a transaction", async () => {
    const { config, store, vault } = start()
    const payee = vault.addSync(entry('007', FIRST))
    vault.addSync(entry('007', SECOND, '2026-04'))
    attempt(store, true, () => vault.addSync(entry('undone', FIRST)))
    const plans: unknown[] = []
    const all: Store['all'] = (sql, ...values) => {
      plans.push(...store.all(`EXPLAIN QUERY PLAN ${sql}`, ...values).map(row => row['detail']))
      return store.all(sql, ...values)
    }
    const watched = bookVault({ ...store, all }, config.vault)
    expect([FIRST, SECOND].map(watched.peopleAt)).to.deep.equal([[], ['007']])
    expect([watched.spelling('7'), watched.personWithKey(vault.recipientKey('007'))]).to.deep.equal(['007', '007'])
    exclude(store, { person: '7', reason: 'moved', by: 'Olive', at: AT })
    const excluded = watched.get(payee) ?? expect.fail()
    expect(excluded).to.include({ isExcluded: true })
    expect(watched.addSync({ ...excluded, at: '2026-05' })).to.equal(payee)
    vault.addSync(entry('8', SECOND, '2026-06'))
    const everybody = listPayees(store, vault)
    expect(listRecipientKeys(store, vault)).to.have.members(everybody.map(({ id }) => id))
    expect(await findPayees(store, watched, new Set([vault.recipientKey('007')]))).to.deep.equal(everybody.slice(0, 1))
    endExclusion(store, 1, 'Olive', AT)
    expect(watched.get(payee)).not.to.have.property('isExcluded')
    expect(plans.join()).to.contain('SEARCH payees').and.not.contain('SCAN')
  })

  it('refuses an entry that was changed or swapped without the key', () => {
    const { store, vault } = start()
    const [ann, ben] = [vault.addSync(entry('1', FIRST)), vault.addSync(entry('2', SECOND))]
    store.run('UPDATE payees SET (entry, digest) = (SELECT entry, digest FROM payees WHERE payee = ?)', ben)
    store.run('UPDATE payees SET entry = ? WHERE payee = ?', JSON.stringify({ ...vault.get(ben), person: '1' }), ben)
    for (const payee of [ann, ben]) expect(() => vault.get(payee)).to.throw("without the vault's key")
  })

  it('keeps not even the ciphertext of an erased person, while others have it open', () => {
    const { vault } = start()
    vault.addSync(entry('HH-1', FIRST))
    const raw = new DatabaseSync(at('book/payments.db'))
    const hidden = Object.values(raw.prepare('SELECT entry, person, account FROM payees').get() ?? {}).map(String)
    raw.close()
    expect(foundIn(at('book'), [...hidden, 'Moraa', FIRST, 'HH-1'])).to.deep.equal(hidden)
    expect(vault.erase('HH-1')).to.equal(1)
    expect(foundIn(at('book'), hidden)).to.deep.equal([])
  })

  it('holds an order that a newer copy paid, also if the journal is lost with it (INV-PAY-14)', () => {
    const config = configIn(at())
    createVaultKey(at('key'))
    function isHeld(n: number, isTakenNow: boolean): boolean {
      const book = join(config)
      const store = openBridgeJournal(book.store, config, 'secret', silentLog)
      const orders = [{ orderId: word(n), order: orderOf(n, word(n)) }]
      if (isTakenNow) recordTaken(store, orders)
      const held = recordOrders(store, orders, () => true)
      book.close()
      return held.size > 0
    }
    const restore = () => cpSync(at('copy'), at('book'), { recursive: true })
    expect(isHeld(1, true)).to.equal(false)
    cpSync(at('book'), at('copy'), { recursive: true })
    expect(isHeld(2, true)).to.equal(false)
    restore()
    expect(isHeld(2, false)).to.equal(true)
    restore()
    rmSync(at('key.journal'), { recursive: true })
    expect([isHeld(2, false), isHeld(3, true)]).to.deep.equal([true, false])
  })

  it('keeps its own journal with that of its bridge, so a lost disk stops no later payout', () => {
    const config = { ...configIn(at()), journal: at('second-disk') }
    createVaultKey(at('key'))
    function isHeld(owed: string): boolean {
      const store = openBook(config)
      const held = recordDepartures(store, [{ owed, attempt: 'first' }])
      store.close()
      return held.length > 0
    }
    isHeld('before the bridge')
    const book = join(config)
    openBridgeJournal(book.store, config, 'secret', silentLog)
    book.close()
    cpSync(at('book'), at('copy'), { recursive: true })
    isHeld('after the backup')
    for (const name of ['book', 'key.journal']) rmSync(at(name), { recursive: true })
    cpSync(at('copy'), at('book'), { recursive: true })
    expect(['after the backup', 'after the restore'].map(isHeld)).to.deep.equal([true, false])
  })

  it('is the usual ledger for a stored vault that it registers, and keeps whom only the register has', async () => {
    const { book: _, ...config } = configIn(at())
    createVaultKey(at('key'))
    const files = openVault(at('payees'), at('key'))
    const [lost] = [files.addSync(entry('1', FIRST)), files.addSync(entry('2', SECOND))]
    const people = files.all()
    const ledger = openLedger(at('home/payments'), { keyFile: at('home/ledger.key') })
    await syncRegister(ledger, files).finally(ledger.close)
    rmSync(at('payees', lost.slice(2)))
    const { env } = process
    process.env = { ...env, NEXUS_HOME: at('home') }
    try {
      const { store, own, vault } = join({ ...config, book: findBook(config) })
      opened.push(store, own)
      expect(vault.all()).to.deep.equal(people)
      expect(store.all('SELECT payee FROM payees')).to.have.length(2)
      expect(() => files.addSync(entry('3', FIRST))).to.throw('moving into the book')
    } finally {
      process.env = env
    }
  })

  it('takes no second bridge, and no other vault', () => {
    const { config } = start()
    join(config).close()
    const other = { ...config, databaseFile: at('other.db') }
    expect(() => join({ ...other, chain: { ...config.chain, chainId: 2 } })).to.throw('belongs to the bridge')
    createVaultKey(at('other.key'))
    expect(() => join({ ...other, vault: { folder: at('others'), keyFile: at('other.key') } })).to.throw('another key')
  })
})
