import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { countLate, reconcileOrders } from '@nexus/payments/bridge/reconcile'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { applyEvent } from '@nexus/payments/store/orders'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { expect } from 'chai'
import { iban } from '../iso20022/bank-world.ts'
import { bankFolder, openWorld, orderOf, word } from './world.ts'

const DAY_MS = 86_400_000

describe('the report on chain, ledger and bank', () => {
  it('counts each order once on each side, and names what contradicts', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-report-'))
    createVaultKey(path.join(folder, 'key'))
    const world = openWorld(folder)
    const person = { person: 'P', name: 'Household', bank: '', town: '', country: '', consent: 'form', by: 'a', at: '' }
    // paid, refused, paid without an answer, returned after a week
    for (const [n, fault] of [0, 1, 3, 7].entries())
      world.add(n, orderOf(n, await world.vault.add({ ...person, to: iban(100 + fault) })))
    for (let pass = 0; pass < 2; pass++) await world.work()
    const bank = openBank(bankFolder(folder), expect.fail)
    bank.pass(0)
    writeFileSync(
      path.join(bankFolder(folder), 'decisions.csv'),
      `payment,result,reason,by,approved by\nN${'1'.padStart(19, '0')},unpaid,the bank said so by phone,officer,manager`,
    )
    await world.work()
    const now = Date.now()
    const [early] = reconcileOrders(world.store, now)
    expect(early).to.deep.include({
      currency: 'EUR',
      chain: { sent: { count: 3, total: '305' }, returned: { count: 1, total: '101' } },
      booked: { count: 2, total: '203' },
      unanswered: [{ days: 'up to 2 days', count: 1, total: '102' }],
      differences: [],
    })
    expect(reconcileOrders(world.store, now + 8 * DAY_MS)[0]?.unanswered[0]?.days).to.equal('8 to 30 days')
    expect([countLate(world.store, now + 6 * DAY_MS), countLate(world.store, now + 8 * DAY_MS)]).to.deep.equal([0, 1])

    bank.pass(8)
    await world.work()
    applyEvent(world.store, 'OrderReturned', word(0), 0) // though it was paid
    const [late] = reconcileOrders(world.store, now)
    expect(late).to.deep.include({ returned: { count: 1, total: '103' }, unanswered: [] })
    expect(late?.differences.map(({ problem, orders }) => [problem.slice(0, 43), orders])).to.deep.equal([
      ['given back on chain, but paid by the bank: ', [word(0)]],
    ])
    world.close()
    rmSync(folder, { recursive: true })
  })
})
