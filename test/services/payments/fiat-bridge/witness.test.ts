import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { createPublicClient, custom } from 'viem'
import { bookRail } from '../../../../services/payments/src/bridge/book/rail.ts'
import { createOrderVerifier, pinPaymentIds } from '../../../../services/payments/src/bridge/payees/genuine-orders.ts'
import { openWitness } from '../../../../services/payments/src/bridge/payees/witness.ts'
import { currencyHex } from '../../../../services/payments/src/formats/orders/order.ts'
import { readTemplate } from '../../../../services/payments/src/formats/template.ts'
import { createVaultKey } from '../../../../services/payments/src/people/vault/vault.ts'
import { hear } from '../../../../services/payments/src/store/heard.ts'
import { applyEvent } from '../../../../services/payments/src/store/orders.ts'
import { railView } from '../../../../services/payments/src/store/transfers.ts'
import { configIn, entry, join } from '../book/world.ts'
import { bankFolder, NOW, openWorld, orderOf, word } from './world.ts'

const [FIRST, SECOND] = ['N0000000000000000001', 'N0000000000000000002']

/** Two single orders that the provider has. */
async function start(folder: string) {
  const template = readTemplate('mobile-money')
  createVaultKey(configIn(folder).vault.keyFile)
  const { store, own, vault, terms, close } = join(configIn(folder), template)
  const exchange = { template, purpose: 'flood', folder: bankFolder(folder) }
  const witness = openWitness(railView(store), exchange)
  const world = openWorld(folder, template, store)
  Object.assign(world.vault, vault)
  Object.assign(
    world.rail,
    witness.guardRail(bookRail(store, vault, terms, { ...exchange, beforeFile: witness.expect })),
  )
  for (const n of [1, 2]) {
    world.add(
      n,
      orderOf(n, vault.addSync(entry(`P${n}`, `+25471234502${n}`)), { amount: 100n, currency: currencyHex('KES') }),
    )
    applyEvent(store, 'OrderSent', word(n), NOW)
    await world.work()
  }
  const client = createPublicClient({ transport: custom({ request: () => expect.fail('the chain is not needed') }) })
  const { mayReturn } = createOrderVerifier({
    store,
    own,
    witness,
    chain: { ...terms, client },
    provider: terms.contract,
    log: silentLog,
  })
  async function answer(payment: string, status: string): Promise<void> {
    mkdirSync(path.join(exchange.folder, 'out'), { recursive: true })
    writeFileSync(
      path.join(exchange.folder, `out/${payment}-${status}.csv`),
      `Reference,Status,Amount\n${payment},${status},1`,
    )
    await world.work()
  }
  return { ...world, own, witness, mayReturn, answer, close }
}

describe('a writer of the book cannot have a paid order given back (INV-PAYEE-4)', () => {
  let folder: string
  let w: Awaited<ReturnType<typeof start>>
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-witness-'))
    w = await start(folder)
  })
  afterEach(() => {
    w.witness.close()
    w.close()
    rmSync(folder, { recursive: true })
  })

  it('by inventing an answer, though the same answer counts from the provider', async () => {
    hear(w.store, FIRST, { said: 'returned', source: 'forged', reason: 'AC04' })
    await w.work()
    expect([w.calls, w.witness.listForged()]).to.deep.equal([[], [FIRST]])
    expect(w.witness.history.refusalOf(FIRST), 'which a connection would repeat').to.equal(undefined)
    await w.answer(FIRST, 'Reversed')
    expect([w.calls, w.witness.listForged()]).to.deep.equal([['giveBack 1'], []])
  })

  it("by changing what the provider's words mean", async () => {
    w.store.run(
      `INSERT INTO transfer_layouts (number, wording, currency, template)
       SELECT 2, wording, currency, replace(template, '"paid":[', '"returned":["completed"],"paid":[') FROM transfer_layouts`,
    )
    w.store.run('UPDATE transfers SET layout = 2')
    await w.answer(FIRST, 'Completed')
    expect([w.calls, w.witness.listForged()]).to.deep.equal([[], [FIRST]])
  })

  it("by giving it another order's refused payment, or by hiding its handover", async () => {
    await w.answer(SECOND, 'Reversed')
    w.store.run('DELETE FROM fiat_orders WHERE payment_id = ?', SECOND)
    w.store.run('UPDATE fiat_orders SET payment_id = ?, sent_at = NULL, is_handed = 0', SECOND)
    expect([1, 2, 3].map(n => w.mayReturn(word(n)))).to.deep.equal([false, true, true])
    expect(pinPaymentIds(w.own, [{ orderId: word(3), paymentId: SECOND }])).to.deep.equal([])
  })
})
