import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { expect } from 'chai'
import { keccak256 } from 'viem'
import { bookRail } from '../../../../services/payments/src/bridge/book/rail.ts'
import { recordOpened } from '../../../../services/payments/src/payouts/record.ts'
import { createVaultKey, openVault } from '../../../../services/payments/src/people/vault/vault.ts'
import { openLedger, paymentsOf } from '../../../../services/payments/src/store/ledger.ts'
import { addOrder } from '../../../../services/payments/src/store/orders.ts'
import { balances } from '../../../../services/payments/src/store/owed/balances.ts'
import { eraseBefore } from '../../../../services/payments/src/transfers/records.ts'
import { approve, send } from '../../../../services/payments/src/transfers/send.ts'
import { bankFolder, openWorld, orderOf, word } from '../fiat-bridge/world.ts'
import { iban, settings } from '../iso20022/bank-world.ts'
import { AT, addList, households } from '../privacy/world.ts'
import { configIn, entry, join, openOwn } from './world.ts'

/**
 * Four orders, of which the desk knows the even ones. The bridge hands two over from its own database, and two from the book. The bank refuses
 * order 1. A list's payments have the same file numbers.
 */
export async function expectOneEntryEach(folder: string, databaseUrl?: string): Promise<void> {
  const config = configIn(folder, databaseUrl)
  const { keyFile } = config.vault
  createVaultKey(keyFile)
  const before = openWorld(folder, settings, openOwn(config))
  const orders = [100, 101, 200, 300].map((account, n) => ({
    orderId: keccak256(word(n)),
    paymentId: `N${`${n}`.padStart(19, '0')}`,
    since: 0,
    order: orderOf(n, before.vault.addSync(entry(`P${n}`, iban(account)))),
  }))
  const ledger = openLedger(config.book, { keyFile })
  addList(ledger, 'flood', households(2))
  approve(ledger, 1, 'Peter', AT)
  send(ledger, 1, AT)
  const list = paymentsOf(ledger, 1)
  const asset = { address: word(0), symbol: 'EURC', decimals: 6 }
  const known = orders.filter((_, n) => n % 2 === 0)
  recordOpened(ledger, before.vault, { orders: known, at: AT, chainId: 1, contract: word(0), asset })
  ledger.run("UPDATE payments SET state = 'sent' WHERE import = 2")
  ledger.close()
  for (const one of orders.slice(0, 2)) addOrder(before.store, one)
  for (const _ of [1, 2]) await before.work()
  before.close()

  const book = join(config, settings)
  const { store, vault, terms } = book
  try {
    const world = openWorld(folder, settings, store)
    Object.assign(
      world.rail,
      bookRail(store, vault, terms, { template: settings, purpose: 'flood', folder: bankFolder(folder) }),
    )
    for (const one of orders.slice(2)) addOrder(store, one)
    for (const _ of [1, 2]) await world.work()
    const sent = path.join(bankFolder(folder), 'in')
    const idsIn = (name: string) =>
      readFileSync(path.join(sent, name), 'utf8')
        .match(/(?<=<EndToEndId>N)\w+/g)
        ?.map(Number)
    expect(readdirSync(sent).map(idsIn)).to.deep.equal([
      [0, 1],
      [2, 3],
    ])
    for (const days of [0, 1]) openBank(bankFolder(folder), expect.fail).pass(days)
    await world.work()
    expect(world.calls.slice(2).map(call => call.split(' ')[0])).to.deep.equal([
      'reportPaid',
      'giveBack',
      'reportPaid',
      'reportPaid',
    ])

    const payouts = () =>
      store
        .all('SELECT person, amount, state FROM payments WHERE import > 1 ORDER BY amount')
        .map(row => Object.values(row).join(' '))
    expect(payouts()).to.deep.equal(['P0 100 paid', 'P1 101 refused', 'P2 102 paid', 'P3 103 paid'])
    expect(balances(store).reduce((sum, { paid }) => sum + paid, 0n)).to.equal(305n)
    expect(paymentsOf(store, 1)).to.deep.equal(list)
    for (const number of [2, 3, 4]) expect(() => send(store, number, AT)).to.throw('only as orders')
    expect(openVault(config.vault.folder, keyFile).peopleAt(iban(200))).to.deep.equal(['P2'])

    eraseBefore(store, '2999', AT)
    expect(payouts()).to.deep.equal([' 100 paid', ' 101 refused', ' 102 paid', ' 103 paid'])
  } finally {
    book.close()
  }
}
