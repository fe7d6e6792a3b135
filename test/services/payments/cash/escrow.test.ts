import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { currencyHex, type Order, railHex } from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { makeReport } from '@nexus/payments/transfers/cash/phone'
import { expect } from 'chai'
import { voucherAccount } from '../../../../services/payments/src/formats/cash/account.ts'
import { bankFolder, openWorld, orderOf } from '../fiat-bridge/world.ts'
import { act, openOffice, phones } from './world.ts'

describe('INV-CASH-5: a bridge for cash', () => {
  let folder = ''
  after(() => rmSync(folder, { recursive: true }))

  it('claims one order for each voucher that its phone proves, and gives back the others', async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-cash-'))
    createVaultKey(path.join(folder, 'key'))
    const bridge = openWorld(folder, readTemplate('voucher'))
    const office = openOffice()
    office.issue()
    const north = office.cashier().release()
    const account = (voucher: number) => voucherAccount(north.book.id, north.book.list, voucher)
    const answerBy = Date.parse('2027-02-04') / 1_000
    const orders: [voucher: number, Partial<Order>][] = [
      [1, {}],
      [1, {}],
      [2, {}],
      [3, { amount: 10_001n }],
      [3, { answerBy: answerBy - 1 }],
    ]
    for (const [index, [voucher, changes]] of orders.entries()) {
      const payee = await bridge.vault.add({
        ...act,
        person: `${voucher}`,
        name: '',
        to: account(voucher),
        bank: '',
        town: '',
        country: '',
        consent: 'form',
      })
      const usual = {
        amount: 10_000n,
        assets: 10n ** 9n,
        currency: currencyHex('KES'),
        rail: railHex('cash'),
        answerBy,
      }
      bridge.add(index + 1, orderOf(index + 1, payee, { ...usual, ...changes }))
    }
    mkdirSync(path.join(bankFolder(folder), 'out'), { recursive: true })
    async function callsAfter(name: string, content: object | string) {
      writeFileSync(
        path.join(bankFolder(folder), name),
        typeof content === 'string' ? content : JSON.stringify(content),
      )
      for (const _ of [1, 2, 3]) await bridge.work()
      return bridge.calls.splice(0).join()
    }
    expect(await callsAfter('out/broken.json', '{')).to.equal('giveBack 4,giveBack 5')
    expect(await callsAfter('out/list.json', north.book.list)).to.equal('markSent 1,markSent 2,markSent 3,giveBack 2')
    north.pay(0)
    expect(await callsAfter('out/table.csv', 'paymentID,status\nN0000000000000000001,paid')).to.equal('')
    expect(await callsAfter('out/other-phone.txt', makeReport(phones.South, north.book))).to.equal('')
    expect(await callsAfter('out/first.txt', north.report())).to.equal('reportPaid 1')
    north.end(100)
    expect(await callsAfter('out/short.txt', north.report())).to.equal('')
    north.end(200)
    expect(await callsAfter('out/final.txt', north.report())).to.equal('giveBack 3')
    expect(
      await callsAfter('decisions.csv', `payment,result,reason,by,approved by\n${account(1)},unpaid,complaint,a,b`),
    ).to.equal('giveBack 1')
    bridge.close()
  })
})
