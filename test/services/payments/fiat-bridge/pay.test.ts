import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { currencyHex, paymentIdOf, railHex } from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { isWorth } from '@nexus/payments/policies/local-currency/rate-rule'
import { applyEvent } from '@nexus/payments/store/orders'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { expect } from 'chai'
import { iban } from '../iso20022/bank-world.ts'
import { bankFolder, openWorld, orderOf, word } from './world.ts'

describe('a bridge that pays orders', () => {
  let folder: string
  let world: ReturnType<typeof openWorld>
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-bridge-'))
    createVaultKey(path.join(folder, 'key'))
    world = openWorld(folder)
  })
  afterEach(() => {
    world.close()
    rmSync(folder, { recursive: true })
  })
  const payee = (to: string) =>
    world.vault.add({
      person: 'P1',
      name: 'Household One',
      to,
      bank: '',
      town: '',
      country: '',
      consent: 'form',
      by: 'officer',
      at: '2026-03-02',
    })

  it('takes an order, hands the same bytes over until the bank has them, and reports what was paid', async () => {
    world.add(1, orderOf(1, await payee(iban(100))))
    await world.work()
    await world.work()
    const inFolder = path.join(bankFolder(folder), 'in')
    const [name = ''] = readdirSync(inFolder)
    const file = readFileSync(path.join(inFolder, name), 'utf8')
    expect(file).to.contain('<EndToEndId>N0000000000000000001</EndToEndId>').and.contain('>1.01</InstdAmt>')
    // as if it had stopped between the file and the note of it
    world.store.run('UPDATE fiat_orders SET is_handed = 0')
    await world.work()
    expect(readFileSync(path.join(inFolder, name), 'utf8')).to.equal(file)
    openBank(bankFolder(folder), expect.fail).pass(1)
    await world.work()
    await world.work()
    expect(world.calls).to.deep.equal(['markSent 1', 'reportPaid 1'])
  })

  it('takes an order before it is final, pays it after that, and does not give it back in between', async () => {
    const order = orderOf(1, await payee(iban(100)), { sendBy: 1_800_000_000 + 60 })
    world.options.fresh = [
      { orderId: word(1), order },
      { orderId: word(2), order: orderOf(2, order.payee, { rail: railHex('other') }) },
    ]
    await world.work()
    expect(world.calls, 'the second may be given back once it is final').to.deep.equal(['markSent 1'])

    world.options.fresh = []
    world.options.isCalled = (step, { orderId }) => step === 'markSent' && orderId === word(1)
    world.add(1, { ...order, sendBy: 1_800_000_000 }) // the time to take it is over
    await world.work()
    expect([world.calls, existsSync(path.join(bankFolder(folder), 'in'))]).to.deep.equal([['markSent 1'], false])
    applyEvent(world.store, 'OrderSent', word(1), 1_800_000_000)
    await world.work()
    expect(readdirSync(path.join(bankFolder(folder), 'in'))).to.have.length(1)
  })

  it('gives back what the bank refuses or returns', async () => {
    world.add(1, orderOf(1, await payee(iban(101)))) // refused
    world.add(2, orderOf(2, await payee(iban(107)))) // comes back after a week
    await world.work()
    await world.work()
    const bank = openBank(bankFolder(folder), expect.fail)
    bank.pass(1)
    await world.work()
    expect(world.calls).to.deep.equal(['markSent 1', 'markSent 2', 'giveBack 1', 'reportPaid 2'])
    bank.pass(7)
    await world.work()
    expect(world.calls.slice(4)).to.deep.equal(['giveBack 2'])
  })

  it('pays by phone as well, with the spreadsheet of a provider of mobile money', async () => {
    const template = readTemplate('mobile-money')
    const phones = mkdtempSync(path.join(tmpdir(), 'nexus-phones-'))
    createVaultKey(path.join(phones, 'key'))
    const other = openWorld(phones, template)
    const byPhone = { currency: currencyHex('KES'), rail: railHex('spreadsheet') }
    for (const n of [1, 2, 3]) {
      const to = `+25471234500${n}`
      const about = { person: `P${n}`, name: `Household ${n}`, bank: '', town: '', country: '' }
      const payee = await other.vault.add({ ...about, to, consent: 'form', by: 'officer', at: '2026-03-02' })
      other.add(n, orderOf(n, payee, byPhone))
    }
    await other.work()
    await other.work()
    const file = readFileSync(path.join(bankFolder(phones), 'in/payments-1.csv'), 'utf8')
    expect(file.split('\r\n')[2]).to.equal('N0000000000000000002,254712345002,Household 2,1.02,KES')
    mkdirSync(path.join(bankFolder(phones), 'out'))
    const results =
      'Reference,Status,Amount,Reason\nN0000000000000000001,Completed,1.01,\nN0000000000000000002,Failed,1.02,Household 2 is unknown\n'
    writeFileSync(path.join(bankFolder(phones), 'out/results.csv'), results)
    await other.work()
    await other.work()
    expect(other.calls.slice(3)).to.deep.equal(['reportPaid 1'])
    writeFileSync(path.join(bankFolder(phones), 'out/results-2.csv'), results.replace('is unknown', 'is still unknown'))
    await other.work()
    expect(other.calls.slice(4)).to.deep.equal(['giveBack 2']) // the third has no answer
    expect(readFileSync(path.join(phones, 'bridge.db')).toString('latin1')).not.to.match(/Household|712345/)
    other.close()
    rmSync(phones, { recursive: true })
  })

  it('releases the escrow that stayed in place of a lost bond', async () => {
    world.add(1, orderOf(1, await payee(iban(100))))
    await world.work()
    await world.work()
    for (const event of ['BondLost', 'EscrowBonded', 'OrderPaid']) applyEvent(world.store, event, word(1), 0)
    await world.work()
    expect(world.calls).to.include('releaseBond 1')
  })

  it('releases the bond of a payment that was not returned in time', async () => {
    const released = async (since: number) => {
      applyEvent(world.store, 'OrderPaid', word(1), since)
      await world.work()
      return world.calls.includes('releaseBond 1')
    }
    world.add(1, orderOf(1, await payee(iban(100))))
    await world.work()
    await world.work()
    expect(await released(1_800_000_000 - 14 * 86_400 + 1)).to.equal(false)
    expect(await released(1_800_000_000 - 14 * 86_400)).to.equal(true)
  })

  it('refuses orders that it should not pay, and waits for payees that it does not know yet', async () => {
    const known = await payee(iban(100))
    world.add(1, orderOf(1, known, { amount: 102n })) // above the rate
    world.add(2, orderOf(2, known, { rail: railHex('mobile') }))
    world.add(3, orderOf(3, known, { sendBy: 1 }))
    world.add(4, orderOf(4, known, { answerBy: 1_800_000_100 }))
    world.add(5, orderOf(5, await payee('DE00000')))
    world.add(6, orderOf(6, word(6)))
    await world.work()
    expect(world.calls).to.deep.equal([1, 2, 3, 4, 5].map(n => `giveBack ${n}`))
  })

  it('takes an order only if the sanctions check clears the payee', async () => {
    world.add(1, orderOf(1, await payee(iban(100))))
    let result: 'unknown' | 'clear' | 'hit' = 'unknown'
    world.options.screen = async () => result
    await world.work()
    expect(world.calls).to.deep.equal([])
    result = 'hit'
    await world.work()
    expect(world.calls).to.deep.equal(['giveBack 1'])
    world.add(2, orderOf(2, await payee(iban(200))))
    result = 'clear'
    await world.work()
    expect(world.calls.slice(1)).to.deep.equal(['markSent 2'])
  })

  it('compares the agreed rate without rounding', () => {
    const worth = (assets: bigint, amount: bigint) =>
      isWorth({ ...orderOf(0, word(1)), assets, amount }, 'EUR', [
        { asset: orderOf(0, word(1)).asset, decimals: 6, rate: '0.333333333333333333' },
      ])
    expect(worth(3_000_000n, 99n)).to.equal(true)
    expect(worth(3_000_000n, 100n)).to.equal(false)
    expect(worth(1n, 1n)).to.equal(false) // dust
  })

  it('gives a payment one ID for ever, by where its order was opened', () => {
    const origin = { chainId: 1, contract: word(1), txHash: word(2), logIndex: 3 }
    const id = paymentIdOf(origin)
    expect(id).to.match(/^N[0-9A-F]{19}$/)
    for (const other of [{ chainId: 2 }, { contract: word(2) }, { txHash: word(3) }, { logIndex: 4 }])
      expect(paymentIdOf({ ...origin, ...other })).not.to.equal(id)
  })

  it('keeps no name and no number in its database', async () => {
    const to = iban(100)
    world.add(1, orderOf(1, await payee(to)))
    await world.work()
    await world.work()
    openBank(bankFolder(folder), expect.fail).pass(2)
    await world.work()
    expect(readFileSync(path.join(folder, 'bridge.db')).toString('latin1')).not.to.match(
      new RegExp(`Household One|${to}`),
    )
  })
})
