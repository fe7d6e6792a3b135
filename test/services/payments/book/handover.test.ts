import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { bookRail } from '../../../../services/payments/src/bridge/book/rail.ts'
import { recordOpened } from '../../../../services/payments/src/payouts/record.ts'
import { createVaultKey } from '../../../../services/payments/src/people/vault/vault.ts'
import { openBridgeJournal } from '../../../../services/payments/src/policies/journal.ts'
import { applyEvent } from '../../../../services/payments/src/store/orders.ts'
import { bankFolder, NOW, openWorld, orderOf, word } from '../fiat-bridge/world.ts'
import { iban, settings } from '../iso20022/bank-world.ts'
import { configIn, entry, join } from './world.ts'

function start(folder: string) {
  const config = configIn(folder)
  const { vault, terms, close, ...book } = join(config, settings)
  const store = openBridgeJournal(book.store, config, 'secret', silentLog)
  const world = openWorld(folder, settings, store)
  Object.assign(world.vault, vault) // so that no other connection is in use
  Object.assign(
    world.rail,
    bookRail(store, vault, terms, { template: settings, purpose: 'flood', folder: bankFolder(folder) }),
  )
  return { ...world, terms, close }
}

describe('an order that is handed over from the book', () => {
  let folder: string
  let w: ReturnType<typeof start>
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-handover-'))
    createVaultKey(configIn(folder).vault.keyFile)
    w = start(folder)
  })
  afterEach(() => {
    w.close()
    rmSync(folder, { recursive: true })
  })
  function readSent(): string {
    const sent = path.join(bankFolder(folder), 'in')
    return existsSync(sent)
      ? readdirSync(sent)
          .map(name => readFileSync(path.join(sent, name), 'utf8'))
          .join()
      : ''
  }
  function take(order = orderOf(1, w.vault.addSync(entry('P1', iban(100))))) {
    w.add(1, order)
    applyEvent(w.store, 'OrderSent', word(1), NOW)
    return order
  }

  it('pays what was signed, whatever its row says (INV-PAYEE-2)', async () => {
    const order = take()
    const { findAsset, ...terms } = w.terms
    recordOpened(w.store, w.vault, {
      ...terms,
      orders: [{ orderId: word(1), order }],
      at: '2026-03-02T08:00:00.000Z',
      asset: findAsset(order.asset),
    })
    for (const _ of ['first', 'repeated']) {
      w.store.run("UPDATE payments SET state = 'sent', amount = '999900'")
      w.store.run('UPDATE fiat_orders SET is_handed = 0')
      await w.work()
      expect(readSent()).to.contain('>1.01</InstdAmt>').and.not.contain('9999.00')
    }
  })

  it('does not leave in a layout that was changed in the book', async () => {
    take()
    w.store.run('UPDATE transfer_layouts SET template = replace(template, ?, ?)', settings.debtor.account, iban(200))
    await w.work()
    expect(readSent()).to.equal('')
  })

  it('is not given back when it was paid, and a restored book lacks its payee', async () => {
    const backup = path.join(folder, 'backup.db')
    w.store.run('VACUUM INTO ?', backup)
    const order = take()
    await w.work()
    for (const days of [0, 1]) openBank(bankFolder(folder), expect.fail).pass(days)
    const sent = readSent()
    w.close()
    const { book } = configIn(folder)
    rmSync(book, { recursive: true })
    cpSync(backup, path.join(book, 'payments.db'))
    w = start(folder)
    expect(w.vault.get(order.payee)).to.equal(null)
    take(order)
    for (const _ of [1, 2]) await w.work()
    expect(w.calls).to.deep.equal(['reportPaid 1'])
    expect(readSent()).to.equal(sent)
  })
})
