import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import fastify from 'fastify'
import { type Hex, parseEther, recoverMessageAddress, zeroHash } from 'viem'
import type { PremiumsConfig } from '../../../../services/payments/src/formats/config/premiums.ts'
import { findingText } from '../../../../services/payments/src/formats/finding.ts'
import { findExpired } from '../../../../services/payments/src/payouts/expired-payees.ts'
import { reviewOrderFile } from '../../../../services/payments/src/payouts/review-file.ts'
import { signPayouts } from '../../../../services/payments/src/payouts/sign.ts'
import type { OrderRequest } from '../../../../services/payments/src/payouts/single-orders/draft.ts'
import { recordDeath, undoDeath } from '../../../../services/payments/src/people/payees/deaths.ts'
import { exclude } from '../../../../services/payments/src/people/register/exclusions.ts'
import { listPayees } from '../../../../services/payments/src/people/register/payees.ts'
import { findRefusal } from '../../../../services/payments/src/policies/local-currency/account-orders.ts'
import { orderValue } from '../../../../services/payments/src/policies/local-currency/day-rate.ts'
import { findOfferRate, rateMessage } from '../../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { policyMoney } from '../../../../services/payments/src/policies/local-currency/policy-money.ts'
import { serveRates } from '../../../../services/payments/src/policies/local-currency/publish.ts'
import { encodeRate } from '../../../../services/payments/src/policies/local-currency/rate-file.ts'
import { listRests } from '../../../../services/payments/src/policies/local-currency/rests.ts'
import { createPayoutWatch } from '../../../../services/payments/src/policies/premiums/due-payouts.ts'
import { addSale, findSales } from '../../../../services/payments/src/policies/premiums/sales.ts'
import { openSeals } from '../../../../services/payments/src/policies/seals.ts'
import { listPending } from '../../../../services/payments/src/store/batches.ts'
import { openLedger } from '../../../../services/payments/src/store/ledger.ts'
import type { OpenedOrder } from '../../../../services/payments/src/store/orders.ts'
import { dutiesIn } from '../../../support/duties.ts'
import { failure } from '../../lib/pool-fixtures.ts'
import { openDesk, type TestBrowser } from '../desk-world.ts'
import { programme } from '../programme-world.ts'
import { signOwedOrders } from '../sign-owed.ts'
import { startPromises, testAccount } from './promise-world.ts'

const now = () => new Date().toISOString()

/** One season, in order. Ann has 6,000 KES of maize with a top-up, and 4,000 of beans. Ben's 3,000 of maize are of an earlier release, and his 1,000 of beans are not. */
describe('the promise of shillings (INV-RATE-1, INV-RATE-2, INV-RATE-3)', () => {
  let w: Awaited<ReturnType<typeof startPromises>>
  let desk: ReturnType<typeof openDesk>
  let officer: TestBrowser
  let approver: TestBrowser

  before(async () => {
    w = await startPromises(['ann,Ann Moraa,0712345021', 'ben,Ben Kiptoo,0712345022'])
    await w.sell('ben', w.maize, 3_000, '125')
    await w.rates.fix({ cover: w.maize, rate: '129' }, w.terms.asset)
    await w.rates.fix({ cover: w.beans, rate: '133.37' }, w.terms.asset)
    for (const sum of [500, 5_500]) await w.sell('ann', w.maize, sum, '129')
    await w.sell('ann', w.beans, 4_000, '133.37')
    await w.sell('ben', w.beans, 1_000, '133.37')
    desk = openDesk(w.store, w.settings)
    officer = await desk.logIn('Olive', 'officer')
    approver = await desk.logIn('Peter', 'approver')
    await w.measure(w.maize, '0', 0)
    await desk.background.run()
  })
  after(async () => {
    for (const { code } of listAlarms()) clearAlarm(code, w.terms.provider)
    await desk.server.close()
    await w.stop()
  })

  const money = (person: string, cover: Hex) => policyMoney(w.store, { recipientId: w.recipientOf(person), cover })
  const alarm = (name: string) =>
    listAlarms().find(({ code, subject }) => code === name && subject === w.terms.provider)?.message
  const shillings = (orders: readonly OpenedOrder[]) =>
    orders
      .map(({ order }) => `${order.recipientId === w.recipientOf('ann') ? 'ann' : 'ben'} ${Number(order.amount) / 100}`)
      .sort()
  const prepare = async (fields: Record<string, string> = {}) => (await officer.post('/payouts', fields)).body
  const sign = (rate = '0', more: Partial<OrderRequest> = {}) =>
    signOwedOrders(w.network, testAccount(1), {
      ...w.terms,
      book: w.store,
      people: listPayees(w.store, w.vault),
      rateWad: parseEther(rate),
      sendSeconds: 6 * 86_400,
      answerSeconds: 21 * 86_400,
      retry: false,
      ...more,
    })
  const review = async ({ file }: Awaited<ReturnType<typeof sign>>) =>
    (await reviewOrderFile(w, file, now())).findings.map(findingText).join()

  /** Both officers sign what was prepared, and the bridge must take all of it. */
  async function approve() {
    const [number = 0] = listPending(w.store, 'imported')
    await w.useWallet(officer, number, 'sign')
    await w.useWallet(approver, number, 'approve')
    await desk.background.run()
    const opened = await w.listOpen()
    expect(await w.askBridge(opened)).to.deep.equal(opened.map(() => 'markSent'))
    return opened
  }

  /** The rests among the first officer's duties, for which an operator's store has the seller's rate of maize. */
  async function listRestDuties() {
    const seller = testAccount(0)
    const rate = { ...(findOfferRate(w.store, w.maize) ?? expect.fail()), seller: seller.address.toLowerCase() as Hex }
    const file = encodeRate({ ...rate, signature: await seller.signMessage({ message: rateMessage(rate) }) })
    const store = fastify().get('/rates/*', () => Buffer.from(file))
    const { initiator, approver } = w.terms
    const officers = { initiator, approver, provider: seller.address }
    const manifest = {
      ...w.network.manifest,
      officers,
      listStores: [await store.listen({ host: '127.0.0.1', port: 0 })],
    }
    const duties = await dutiesIn({ client: w.network.client, manifest }, initiator, /^payments\.order/).finally(() =>
      store.close(),
    )
    return duties.map(({ text }) => text).filter(text => text.includes('KES'))
  }

  async function watch() {
    const chain = {
      client: w.network.client,
      config: chainSchema.parse({ chainId: w.manifest.chainId, rpcUrls: ['http://localhost'] }),
    }
    const config = { initiator: w.terms.initiator, approver: w.terms.approver, lateMs: 60_000 } as PremiumsConfig // all that is read
    await createPayoutWatch(
      { ...w, chain, config, clock: systemClock, account: w.terms.provider, currency: 'KES' },
      () => w.vault,
    )()
    return alarm('premium-payouts-due')
  }

  it("gives a stranger the rate with the seller's signature, and keeps it when the configuration changes", async () => {
    const restarted = w.openRates()
    expect(await failure(restarted.fix({ cover: w.maize, rate: '100' }, w.terms.asset))).to.equal('rate-altered')
    expect(restarted.rateFor(w.maize, '100')).to.equal('129')
    const server = fastify()
    serveRates(server, w.store, restarted)
    const published = (await server.inject(`/shop/rates/${w.maize}`)).json()
    expect(published.message).to.contain('1 nxUSD = 129 KES').and.contain(w.maize)
    expect(await recoverMessageAddress(published)).to.equal(w.terms.provider)
    expect(published.dayRateAccounts).to.deep.equal([w.recipientOf('ben')])
    expect((await server.inject(`/shop/rates/${zeroHash}`)).statusCode).to.equal(404)
  })

  it('orders nothing at a rate that was changed in the book, and repairs it', async () => {
    for (const change of [
      `UPDATE offer_rates SET document = replace(document, '"129"', '"100"')`,
      `INSERT INTO day_rate_policies VALUES ('${w.maize}', '${w.recipientOf('ann')}')`,
      'DELETE FROM offer_rates',
    ]) {
      clearAlarm('offer-rate-altered', w.terms.provider)
      w.store.run(change)
      if (!change.startsWith('DELETE')) expect((await sign('120')).file.orders).to.deep.equal([])
      await w.openRates().check()
      expect(alarm('offer-rate-altered'), change).to.contain(w.maize)
      expect(money('ann', w.maize).rate).to.equal('129')
    }
  })

  it('lets nobody approve what the bridge would return when the dollar rises', async () => {
    const signed = await sign('141.9')
    expect(shillings(signed.file.orders)).to.deep.equal(['ann 2000', 'ben 1135.2'])
    expect(await review(signed)).to.match(/pays at most 120 KES.*\(row \d\)$/)
    expect(await prepare({ rate: '141.9' }))
      .to.contain('you gain 200 KES')
      .and.contain('pays at most 120 KES')
    expect((await w.useWallet(officer, 1, 'sign')).body).to.contain('cannot be approved')
    expect(await review(await sign('116.1', { book: undefined }))).to.contain('promised at an offer')
  })

  it('warns of an implausible rate, and pays nobody less by it', async () => {
    expect(await prepare({ rate: '91' })).to.contain('91 KES is more than 10 % below')
    expect(await review(await sign('91', { todaysValue: true }))).to.contain("Today's value at 1 nxUSD = 91")
  })

  it('pays what she insured when the dollar falls, and an earlier cover at the rate of the day', async () => {
    expect((await officer.get('/payouts')).body).to.contain('2,000 KES and 8 nxUSD')
    expect(money('ben', w.maize)).to.include({ dueAmount: 100_000n, isEstimate: true, rate: null })
    expect(await prepare({ rate: '116.1' })).to.contain('you lose 200 KES')
    const opened = await approve()
    expect(shillings(opened)).to.deep.equal(['ann 2000', 'ben 928.8'])
    expect(opened.map(one => orderValue(w.store, one)?.gainAmount)).to.have.members([-20_000n, 0n])
    programme(w.store).rate('1 USD = 141.9 KES', '2018-01-05')
    expect(opened.map(one => orderValue(w.store, one, '2018-01-05')?.gainAmount)).to.have.members([20_000n, 0n])
    expect(money('ann', w.maize)).to.include({ dueAmount: 200_000n, pendingAmount: 200_000n, paidAmount: 0n })
    await w.confirm(opened)
    expect(money('ben', w.maize)).to.include({ dueAmount: 92_880n, outstandingAmount: 0n, isEstimate: false })
  })

  it("pays today's value now, and the rest once", async () => {
    await w.measure(w.maize, '10', 1)
    expect(await prepare({ rate: '116,1', todaysValue: 'on' })).to.contain('100 KES of your promise stay owed')
    const number = Number(w.store.get<{ last: number }>('SELECT max(number) AS last FROM imports')?.last)
    const elsewhere = { ...w, terms: { ...w.terms, provider: w.terms.approver } }
    expect(await failure(signPayouts(elsewhere, { number, by: 'Olive', at: '' }, []))).to.equal('outdated')
    const short = await approve()
    expect(shillings(short)).to.deep.equal(['ann 900', 'ben 464.4'])
    expect((await sign()).file.orders, 'the first order can still return').to.deep.equal([])
    expect(await listRestDuties()).to.deep.equal([])
    await w.confirm(short)
    expect(await listRestDuties()).to.deep.equal(['Sign orders for 100 KES on the payments desk. People who wait: 1'])
    expect(money('ann', w.maize)).to.include({ paidAmount: 290_000n, outstandingAmount: 10_000n, restAmount: 10_000n })
    expect(await watch()).to.contain('the rest of 100 KES')
    const owed = new Set(listRests(w.store).map(({ recipientId }) => recipientId))
    const { kept } = await findExpired(w.network, w.vault, { ...w.terms, before: '2999', listed: new Set(), owed })
    expect(kept.owed, 'she is not erased').to.equal(1)
    await desk.background.run()
    expect((await officer.get('/payouts')).body).to.contain('1 person, 100 KES')

    const twice = await sign()
    expect(await prepare()).to.contain('100 KES are the rest')
    const rest = await approve()
    expect(shillings(rest)).to.deep.equal(['ann 100'])
    expect(await listRestDuties()).to.deep.equal([])
    expect(await review(twice))
      .to.contain('would return')
      .and.contain('another order has taken its money')
    // The book's sales have no seal of this bridge, so only the officers show whose account it is.
    const own = openLedger(null)
    own.run("INSERT INTO seal_key (secret) VALUES ('another')")
    const { isOwnAccount } = openSeals(own, w.store)
    own.close()
    for (const [approver, step] of [
      [w.terms.approver, 'markSent'],
      [w.terms.provider, 'giveBack'],
    ] as const)
      expect(
        await w.askBridge([], { isOwnAccount: order => isOwnAccount(order, w.vault, { ...w.terms, approver }) }),
      ).to.deep.equal([step])
    expect(await w.askBridge(twice.file.orders)).to.deep.equal(['markSent', 'giveBack'])
    const repeated = twice.file.orders[0]?.orderId ?? '0x'
    expect(findRefusal(w.store, repeated)).to.contain('above the agreed rate')
    w.store.run('DELETE FROM fiat_orders WHERE order_id = ?', repeated) // the chain never had it
    await w.confirm(rest)
    expect(money('ann', w.maize)).to.include({ paidAmount: 300_000n, outstandingAmount: 0n, restAmount: 0n })
    expect(await watch()).to.equal(undefined)
  })

  it('pays each offer in one account at its own rate, with refund and compensation', async () => {
    await w.measure(w.beans, '5')
    await w.close(w.maize, 10n)
    await w.give('ann', 1_000_000n)
    // The unmeasured phase returns a third of 6 %, and compensation adds 10 %. Ben's 24 dollars give 2.88.
    const expected = ['ann 110', 'ann 3000', 'ann 720', 'ben 316.8', 'ben 750']
    const signed = await sign('110')
    expect(shillings(signed.file.orders)).to.deep.equal(expected)
    const lost = findSales(w.store, 'cover = ?', w.beans)
    w.store.run('DELETE FROM sales WHERE cover = ?', w.beans)
    expect(shillings((await sign('110')).file.orders), 'by a book from before these sales').to.deep.equal(expected)
    for (const sale of lost) addSale(w.store, sale)
    // Ann has had 3,000, and each of her orders alone is within this.
    programme(w.store).adopt('// Little.\nhousehold.month <= money("6500 KES")\n')
    expect(await review(signed)).to.contain('Breaks the rule')
    programme(w.store).adopt('// More.\nhousehold.month <= money("7000 KES")\n')

    await prepare({ rate: '110' })
    const opened = await approve()
    expect(shillings(opened)).to.deep.equal(expected)
    const { refused = [], paid = [] } = Object.groupBy(opened, ({ order }) =>
      order.amount === 300_000n ? 'refused' : 'paid',
    )
    for (const one of refused) await w.giveBack(one)
    await w.confirm(paid)
    expect(
      money('ann', w.maize).lines.map(one => `${one.kind} ${one.dueAmount} ${one.paidAmount} ${one.orders.length}`),
    ).to.deep.equal([
      'phase 200000 200000 1',
      'phase 100000 100000 2',
      'phase 0 0 0',
      'refund 12000 12000 1',
      'compensation 60000 60000 1',
    ])
    expect(money('ben', w.maize)).to.include({ paidAmount: 92_880n + 46_440n + 31_680n, outstandingAmount: 0n })
  })

  it('lists the money of the dead and the held as owed, without an alarm, and replaces a returned order', async () => {
    const act = { person: 'ann', by: 'Olive', at: now() }
    expect(await watch()).to.contain('nexus fiat order')
    recordDeath(w.store, w.vault, { ...act, diedOn: '2018-08-01' })
    expect(await watch()).to.equal(undefined)
    await desk.background.run()
    expect((await officer.get('/payouts')).body)
      .to.contain('3,000 KES')
      .and.contain('deceased')
    expect(money('ann', w.beans)).to.include({ outstandingAmount: 300_000n, pendingAmount: 0n })
    expect((await officer.get('/register')).body)
      .to.contain('On chain, held')
      .and.contain('3,000 KES for 1 person')
    await undoDeath(w.store, w.vault, act)

    expect(await prepare()).to.contain('1 were refused before')
    await prepare({ retry: 'on' })
    expect(shillings(await approve())).to.deep.equal(['ann 3000'])
    expect(money('ann', w.beans).orders.map(({ isReplaced }) => isReplaced)).to.deep.equal([true, false])
    await w.give('ann', 1_000_000n)
    exclude(w.store, { ...act, reason: 'moved away' })
    expect(await watch()).to.equal(undefined)
    expect(desk.errors).to.deep.equal([])
  })
})
