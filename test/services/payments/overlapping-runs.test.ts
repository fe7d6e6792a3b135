import { skipTo } from '@nexus/lib/testing'
import { expect } from 'chai'
import type { Address } from 'viem'
import { linesRootOf } from '../../../services/cover/src/runs/run.ts'
import { listGroupOfficers } from '../../../services/governance/src/officers/duties.ts'
import { draftPayouts } from '../../../services/payments/src/payouts/draft.ts'
import { planRecovery } from '../../../services/payments/src/payouts/late-orders.ts'
import { eachOrder, listPending } from '../../../services/payments/src/store/batches.ts'
import { paymentsOf } from '../../../services/payments/src/store/ledger.ts'
import { addOrder } from '../../../services/payments/src/store/orders.ts'
import { openDesk, type TestBrowser } from './desk-world.ts'
import { startRunOrders } from './run-orders-world.ts'

/** One season, in order. Each of its three phases owes Ann 2,000 KES. */
describe('a line that is still open when the next phase is paid (long)', () => {
  let w: Awaited<ReturnType<typeof startRunOrders>>
  let desk: ReturnType<typeof openDesk>
  let officer: TestBrowser
  let approver: TestBrowser
  let first: Awaited<ReturnType<typeof order>>

  before(async () => {
    w = await startRunOrders(['ann,Ann Moraa,0712345021'])
    await w.rates.fix({ cover: w.maize, rate: '129' }, w.terms.asset)
    await w.sellInGroup('ann', w.maize, 6_000, '129')
    desk = openDesk(w.store, w.settings)
    officer = await desk.logIn('Olive', 'officer')
    approver = await desk.logIn('Peter', 'approver')
  })
  after(async () => {
    await desk.server.close()
    await w.stop()
  })

  async function order(fields = {}) {
    const { body } = await officer.post('/payouts', fields)
    const number = listPending(w.store, 'imported')[0] ?? expect.fail(body)
    await w.useWallet(officer, number, 'sign')
    await w.useWallet(approver, number, 'approve')
    await desk.background.run()
    const [{ line = expect.fail(), ...known } = expect.fail()] = [...eachOrder(w.store, number)]
    return { ...known, line, paymentId: paymentsOf(w.store, number)[0]?.id ?? expect.fail() }
  }
  const replacedBy = ({ paymentId }: typeof first) =>
    w.store.get<{ replaces: string | null }>('SELECT replaces FROM payments WHERE id = ?', paymentId)?.replaces

  async function leftOut(): Promise<string> {
    const request = { admits: () => true, rateWad: 0n, sendSeconds: 86_400, answerSeconds: 21 * 86_400, retry: false }
    const draft = await draftPayouts(w, { ...w.terms, ...request })
    return draft.leftOut.map(({ amount, why }) => `${amount / 100n}: ${why}`).join('\n')
  }

  it('is not replaced by that phase, although the book calls it refused', async () => {
    await w.measure(w.maize, '0', 0)
    first = await order()
    await w.send(w.runs, 'take', [(await w.lastRun()).run], w.terms.provider)
    addOrder(w.store, { ...first, since: 0 })
    w.store.run("UPDATE payments SET state = 'refused' WHERE id = ?", first.paymentId)
    await w.measure(w.maize, '0', 1)
    const second = await order()
    expect([second.order.amount, replacedBy(second)]).to.deep.equal([200_000n, null])
    await w.pay()
  })

  it('needs a retry once it is abandoned, which names it', async () => {
    await skipTo(w.client, { time: '2018-05-05' })
    for (const one of (await planRecovery(w.network)).calls) await w.send(one, one.functionName, one.args)
    expect(await leftOut()).to.match(/^2000: the last payment was abandoned[^\n]*$/)
    const retry = await order({ retry: 'on' })
    expect(retry.order).to.include({ amount: 200_000n, replaces: first.orderId })
    expect(replacedBy(retry)).to.equal(first.paymentId)
    await w.pay()
  })

  it('then blocks nothing more, even if the provider gives the confirmed retry back', async () => {
    const { run } = await w.lastRun()
    await w.send(w.runs, 'giveBack', [run, linesRootOf(run), run.assets, 0n], w.terms.provider)
    await w.measure(w.maize, '0', 2)
    expect(await leftOut()).to.equal('')
  })

  it('keeps its officers in view for a recovery, after the manifest has named others', async () => {
    const { initiator, approver, provider: other } = w.terms
    const officers = { initiator: other, approver: other, provider: other }
    const list = (formerProviders: Address[]) =>
      listGroupOfficers({ ...w.network, manifest: { ...w.manifest, officers, formerProviders } })
    expect(await list([w.client.account.address])).to.deep.equal([initiator, approver])
    expect(await list([]), "another seller's groups").to.deep.equal([])
  })
})
