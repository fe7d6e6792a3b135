import { readFileSync, writeFileSync } from 'node:fs'
import { mock } from 'node:test'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { approveOrders, draftOrders, registerPeople, sendOrders, signOrders } from '@nexus/lib/payments'
import { mintTokens, skipTo } from '@nexus/lib/testing'
import { expect } from 'chai'
import { type Address, getAddress, HttpRequestError, parseEther, zeroHash } from 'viem'
import { buildRun } from '../../../services/cover/src/runs/build.ts'
import { LINES, type Line } from '../../../services/cover/src/runs/formats.ts'
import { accountOf, coverGroupId } from '../../../services/cover/src/runs/groups.ts'
import { listOrigins } from '../../../services/cover/src/runs/history.ts'
import { recordsOf } from '../../../services/cover/src/runs/list.ts'
import { withLedger } from '../../../services/lib/src/payments/ledger.ts'
import { planDenial } from '../../../services/payments/src/bridge/recovery.ts'
import { findingText } from '../../../services/payments/src/formats/finding.ts'
import { currencyHex, recipientIdOf } from '../../../services/payments/src/formats/orders/order.ts'
import { readTemplate } from '../../../services/payments/src/formats/template.ts'
import { planApproval } from '../../../services/payments/src/payouts/approve-orders.ts'
import { draftPayouts, type PayoutRequest } from '../../../services/payments/src/payouts/draft.ts'
import { findExpired } from '../../../services/payments/src/payouts/expired-payees.ts'
import { followOrders } from '../../../services/payments/src/payouts/follow.ts'
import { planRecovery } from '../../../services/payments/src/payouts/late-orders.ts'
import { createListGroup } from '../../../services/payments/src/payouts/list-group.ts'
import { listKey } from '../../../services/payments/src/payouts/list-store/protocol.ts'
import { listMessages } from '../../../services/payments/src/payouts/messages.ts'
import { type OrderFile, orderFileText, readOrderFile } from '../../../services/payments/src/payouts/order-file.ts'
import { reviewOrderFile } from '../../../services/payments/src/payouts/review-file.ts'
import { findLines } from '../../../services/payments/src/payouts/runs/find-lines.ts'
import { withLines } from '../../../services/payments/src/payouts/runs/lines.ts'
import { planSurplus } from '../../../services/payments/src/payouts/runs/surplus.ts'
import { requireRuns } from '../../../services/payments/src/payouts/runs/view.ts'
import { approvePayouts } from '../../../services/payments/src/payouts/sign.ts'
import { signDraft } from '../../../services/payments/src/payouts/sign-files.ts'
import { listAccountOwners } from '../../../services/payments/src/payouts/single-orders/owners.ts'
import { readOrderNews } from '../../../services/payments/src/payouts/texts.ts'
import { appendVersion, findCurrent } from '../../../services/payments/src/people/payees/log.ts'
import { exclude } from '../../../services/payments/src/people/register/exclusions.ts'
import { listPending } from '../../../services/payments/src/store/batches.ts'
import { noteChainTime } from '../../../services/payments/src/store/calendar.ts'
import { openLedger, paymentsOf } from '../../../services/payments/src/store/ledger.ts'
import { dutiesIn } from '../../support/duties.ts'
import { failure } from '../lib/pool-fixtures.ts'
import { openDesk, type TestBrowser } from './desk-world.ts'
import { testAccount } from './premiums/promise-world.ts'
import { startRunOrders } from './run-orders-world.ts'

const now = () => new Date().toISOString()

/** One season, in order. In the maize group, Ann has 6,000 KES with a top-up, Ben 3,000 and Cara 1,500. Ben also has an account of his own. Somebody has added 3 tokens of cover for nobody. */
describe('the officers of a payout run', () => {
  let w: Awaited<ReturnType<typeof startRunOrders>>
  let desk: ReturnType<typeof openDesk>
  let officer: TestBrowser
  let approver: TestBrowser

  before(async () => {
    w = await startRunOrders(['ben,Ben Kiptoo,0712345022'])
    await w.addBuyer('ann', '+254712345021')
    await w.addBuyer('cara', '+254712345023')
    await w.rates.fix({ cover: w.maize, rate: '129' }, w.terms.asset)
    for (const sum of [500, 5_500]) await w.sellInGroup('ann', w.maize, sum, '129')
    await w.sellInGroup('ben', w.maize, 3_000, '129')
    await w.sellInGroup('cara', w.maize, 1_500, '129')
    const group = accountOf(w.runs.address, { ...w.terms, id: coverGroupId(w.client.account.address, w.maize) })
    await w.send(coverPoolsOf(w.manifest), 'buy', [BigInt(w.maize), 3_000_000n, group])
    await w.measure(w.maize, '0', 0)
    await w.give('ben', 2_000_000n)
    desk = openDesk(w.store, w.settings)
    officer = await desk.logIn('Olive', 'officer')
    approver = await desk.logIn('Peter', 'approver')
    await desk.background.run()
  })
  after(async () => {
    await desk.server.close()
    await w.stop()
    expect(desk.errors).to.deep.equal([])
  })

  const draft = (more: Partial<PayoutRequest> = {}, store = w.store) =>
    draftPayouts(
      { ...w, store },
      {
        ...w.terms,
        admits: ({ held }) => !held,
        rateWad: 0n,
        sendSeconds: 6 * 86_400,
        answerSeconds: 21 * 86_400,
        retry: false,
        ...more,
      },
    )
  const shillings = ({ orders, listed }: Awaited<ReturnType<typeof draft>>) =>
    Array.from(
      withLines(orders, listed),
      ({ recipient, order }) => `${w.vault.personWithKey(recipient.id)} ${Number(order.amount) / 100}`,
    ).sort()
  const onChain = async () =>
    (await w.lastRun()).lines.map(({ person, amount }) => `${person} ${Number(amount) / 100}`).sort()
  const states = (number: number, store = w.store) =>
    paymentsOf(store, number)
      .map(({ person, state }) => `${person} ${state}`)
      .sort()
  const sign = async (more: Partial<PayoutRequest> = {}) => signDraft(w, testAccount(1), await draft(more))
  const plan = (file: OrderFile, account = w.terms.approver) =>
    planApproval(w.network, {
      name: 'orders.json',
      file: readOrderFile('orders.json', JSON.parse(orderFileText(file))),
      approver: account,
    })
  async function open(file: OrderFile) {
    for (const call of (await plan(file)).calls) await w.send(call, call.functionName, call.args, w.terms.approver)
  }
  async function prepare(fields: Record<string, string> = {}) {
    const { body } = await officer.post('/payouts', fields)
    return listPending(w.store, 'imported')[0] ?? expect.fail(body)
  }
  async function approve(number: number) {
    await w.useWallet(officer, number, 'sign')
    const { body } = await w.useWallet(approver, number, 'approve')
    await desk.background.run()
    return body
  }

  it('let the seller withdraw although a group cannot be read, and say so', async () => {
    const { client } = w.network
    const readContract: typeof client.readContract = call =>
      call.functionName === 'groupOf'
        ? Promise.reject(new HttpRequestError({ url: w.rpcUrl, status: 503 }))
        : client.readContract(call)
    const warn = mock.method(console, 'error', () => {})
    const network = { ...w.network, client: { ...client, readContract } }
    expect(await planSurplus(network, w.client.account.address).finally(() => warn.mock.restore())).to.deep.equal([])
    expect(warn.mock.calls[0]?.arguments[0]).to.include(`${w.maize} cannot be read`)
  })

  it('leave the seller what the cover for nobody has paid: a third of 3 tokens', async () => {
    const { address: seller } = w.client.account
    const args = [w.terms.asset.address, seller] as const
    const readDeposit = () => w.network.client.readContract({ ...w.runs, functionName: 'balanceOf', args })
    const before = await readDeposit()
    expect(await planSurplus(w.network, w.terms.approver)).to.deep.equal([])
    for (const call of await planSurplus(w.network, seller)) await w.send(call, call.functionName, call.args)
    expect(Number((await readDeposit()) - before)).to.be.within(999_999, 1_000_000)
    expect(await planSurplus(w.network, seller)).to.deep.equal([])
  })

  it('see both kinds of money, and ask the chain only about people with an account of their own', async () => {
    expect((await officer.get('/')).body).to.contain('3,500 KES and 2 nxUSD are owed to 3 people')
    const owners = await listAccountOwners(w, await requireRuns(w.network), w.terms)
    expect([...owners]).to.deep.equal([w.vault.recipientKey('ben')])
  })

  it('refuse a file that pays too much, pays another person, or was changed', async () => {
    const { draft: right, list } = (await draft()).listed ?? expect.fail()
    const view = await requireRuns(w.network)
    const [first = expect.fail(), second = expect.fail()] = recordsOf(LINES, list)
    async function forge(change: Partial<Line>) {
      const { list, ...built } = await buildRun(view, right.run, listOrigins(view, w.terms), [{ ...first, ...change }])
      return { orders: [], listed: { draft: { ...right, ...built }, list } }
    }
    const review = async (change: Partial<Line>) =>
      (await reviewOrderFile(w, { ...right, ...(await forge(change)) }, now())).findings.map(findingText).join()
    expect(
      await failure(plan(await signDraft(w, testAccount(1), await forge({ assets: first.assets + 100n })))),
    ).to.equal('wrong-run')
    expect(await review({})).to.equal('')
    expect(await review({ amount: first.amount + 100n })).to.contain('more than is still promised')
    expect(await review({ reference: 0, amount: (first.amount * 9n) / 10n })).to.contain("promised at an offer's rate")
    expect(await review({ payee: second.payee })).to.contain('another name or number')
    const unpublished = { ...(await forge({ amount: 1n })).listed.draft, signature: zeroHash }
    const file = await sign()
    expect(await failure(plan({ ...file, run: unpublished }))).to.equal('list-unread')
    expect(await failure(plan(file, w.terms.provider))).to.equal('not-approver')
    expect(() => readOrderFile('f', JSON.parse(orderFileText(file).replace('"350000"', '"35000"')))).to.throw(
      'was changed',
    )
  })

  it("refuse a file with a payee whom the approver's vault does not know, in an order or in a line", async () => {
    const file = await sign({ rateWad: parseEther('120') })
    const [{ order: single } = expect.fail()] = file.orders
    const [line = expect.fail()] = recordsOf(LINES, (await draft()).listed?.list ?? expect.fail())
    const approve = (unknown: string, changes = {}) => {
      const vault = { get: (payee: string) => (payee === unknown ? null : {}) }
      return planApproval(w.network, { name: 'f', file: { ...file, ...changes }, approver: w.terms.approver, vault })
    }
    expect((await approve('nobody')).calls).to.have.length(2)
    expect(await failure(approve(single.payee, { run: undefined }))).to.equal('unknown-payee')
    expect(await failure(approve(line.payee, { orders: [] }))).to.equal('unknown-payee')
  })

  it('refuse a file with two tokens, currencies or providers', async () => {
    const drafted = await draft({ rateWad: parseEther('120') })
    const { chainId, contract } = await sign()
    const review = (change: object) => {
      const orders = drafted.orders.map(one => ({ ...one, order: { ...one.order, ...change } }))
      return reviewOrderFile(w, { chainId, contract, orders, listed: drafted.listed }, now()).then(() => '', String)
    }
    expect(await review({})).to.equal('')
    expect(await review({ asset: w.terms.approver })).to.contain('one token and one currency')
    expect(await review({ currency: currencyHex('UGX') })).to.contain('one token and one currency')
    expect(await review({ provider: w.terms.approver })).to.contain('one provider')
  })

  it('sign nothing that the book no longer shows, or that too few operators have stored', async () => {
    const altered = await prepare()
    w.store.run('DELETE FROM payments WHERE import = ? AND row = 2', altered)
    expect((await w.useWallet(officer, altered, 'sign')).body).to.contain('was changed in the book')
    const number = await prepare()
    await w.stores.stop(0)
    await w.useWallet(officer, number, 'sign').finally(() => w.stores.start(0))
    expect((await approver.get(`/payouts/${number}`)).body).to.contain('An officer signs it first')
  })

  it('pay both in one batch, dated by the book, and nothing again from a file or a ledger of before', async () => {
    const earlier = await sign()
    noteChainTime(w.store, Date.parse('2018-02-20T12:00Z') / 1_000)
    const number = await prepare({ rate: '120' })
    expect(await approve(number))
      .to.contain('Payouts on chain 2018-02')
      .and.contain('on 2018-02-20')
    expect(await onChain()).to.deep.equal(['ann 2000', 'ben 1000', 'cara 500'])
    expect((await w.listOpen()).map(({ order }) => order.amount)).to.deep.equal([24_000n])
    expect(await failure(plan(earlier))).to.equal('outdated')
    const restored = openLedger(null)
    expect(shillings(await draft({ rateWad: parseEther('120') }, restored))).to.deep.equal([])
    await w.confirm(await w.listOpen())
    await w.pay('cara')
    await desk.background.run()
    expect(states(number)).to.deep.equal(['ann paid', 'ben paid', 'ben paid', 'cara refused'])
    for (const _ of [1, 2]) await followOrders({ ...w, store: restored }, now())
    expect([2, 3].map(one => states(one, restored))).to.deep.equal([['ann paid', 'ben paid', 'cara refused'], []])
  })

  it('order a refused payment again only when asked or corrected, as a run of one line', async () => {
    const refused = (await readOrderNews(w.network, w.vault)).filter(({ event }) => event === 'returned')
    expect(await draft()).to.include({ listed: undefined, refusedBefore: 1 })
    const number = await prepare({ retry: 'on' })
    await w.addBuyer('cara', '+254712345099')
    expect(await approve(number)).to.contain('the person was changed')
    await approve(await prepare())
    expect(await onChain()).to.deep.equal(['cara 500'])
    expect((await w.lastRun()).lines.map(line => line.replaces)).to.deep.equal(refused.map(one => one.orderId))
    await w.pay()
    expect((await readOrderNews(w.network, w.vault)).map(({ event }) => event)).to.deep.equal(Array(4).fill('paid'))
  })

  it('ask the committee about the lines of one run, by their order IDs', async () => {
    const ids = (await readOrderNews(w.network, w.vault)).flatMap(({ orderId, line }) => (line ? orderId : []))
    const view = await requireRuns(w.network)
    const { runId } = await w.lastRun()
    expect(await findLines(view, ids.slice(-1))).to.deep.equal({ runId, lines: [0] })
    expect(await findLines(view, [runId])).to.deep.equal({ runId })
    expect(await failure(planDenial(w.network, ids.slice(-1), []))).to.equal('not-confirmed')
    for (const wrong of [ids, [zeroHash], ['nonsense']])
      expect(await failure(planDenial(w.network, wrong, []))).to.equal('wrong-order')
  })

  it('free a batch that another run has overtaken, before or after its approval', async () => {
    await w.measure(w.maize, '0', 1)
    const only = (name: string) => sign({ admits: ({ person }) => person === name })
    const waiting = await prepare()
    await open(await only('ben'))
    expect(await approve(waiting)).to.contain('another run or sale of its groups came first')
    await w.pay()
    const number = await prepare()
    await w.useWallet(officer, number, 'sign')
    const [message = expect.fail()] = listMessages(w.store, number, 'approver').messages
    await approvePayouts(w, { number, by: 'Peter', at: now(), hasLogin: true }, [
      await testAccount(2).signTypedData(message),
    ])
    expect((await officer.post('/payouts')).body).to.contain(`waits until import ${number} is on chain`)
    await open(await only('cara'))
    await desk.background.run()
    expect(states(number)).to.deep.equal(['ann refused', 'cara refused'])
    expect(shillings(await draft())).to.deep.equal(['ann 2000'])
    await w.pay()
  })

  it("pay today's value, and the rest once that is confirmed", async () => {
    const { initiator, approver } = w.terms
    const officers = { initiator, approver, provider: w.client.account.address }
    const chain = { client: w.network.client, manifest: { ...w.network.manifest, officers } }
    const dutiesOf = async (who: Address) =>
      (await dutiesIn(chain, who, /^payments\.order/)).map(({ text }) => text).filter(text => text.includes('KES'))
    await w.publishRate(w.maize)
    expect(await dutiesOf(initiator)).to.deep.equal([])
    await approve(await prepare({ rate: '116.1', todaysValue: 'on' }))
    expect(await onChain()).to.deep.equal(['ann 1800'])
    expect([shillings(await draft()), await dutiesOf(initiator)]).to.deep.equal([[], []])
    await w.pay()
    expect(await dutiesOf(initiator)).to.deep.equal([
      'Sign orders for 200 KES on the payments desk. People who wait: 1',
    ])
    expect((await dutiesOf(approver)).join()).to.include('Approve orders for 200 KES')
    await open(await sign())
    expect([await onChain(), await dutiesOf(initiator)]).to.deep.equal([['ann 200'], []])
    await w.pay()
    expect(await dutiesOf(initiator)).to.deep.equal([])
    expect(shillings(await draft())).to.deep.equal([])
  })

  it('find new money when they come back to a resting desk', async () => {
    await desk.background.run()
    await w.measure(w.maize, '0', 2)
    desk.clock.ms += 180_000
    await officer.get('/')
    while (desk.background.isRunning()) await new Promise(setImmediate)
    expect((await officer.get('/')).body).to.contain('3,500 KES are owed to 3 people')
  })

  it('get back a run that no provider took, and keep a held member and her money', async () => {
    exclude(w.store, { person: 'cara', reason: 'moved away', by: 'Olive', at: now() })
    const tooOld = await sign({ sendSeconds: 86_400 })
    await approve(await prepare())
    await skipTo(w.client, { time: '2018-07-01' })
    const { calls, runs } = await planRecovery(w.network)
    expect(runs).to.deep.equal({ returned: 1, bonds: 0, debts: 0 })
    for (const call of calls) await w.send(call, call.functionName, call.args)
    expect(await plan(tooOld).catch(String)).to.contain('too old')
    await approve(await prepare({ retry: 'on' }))
    expect(await onChain()).to.deep.equal(['ann 2000', 'ben 1000'])
    await w.pay()
    await skipTo(w.client, { time: '2019-06-01' })
    const { expired, kept } = await findExpired(w.network, w.vault, {
      ...w.terms,
      store: w.store,
      before: '2999-01-01',
      listed: new Set(),
    })
    expect(expired.map(({ person }) => person)).to.have.members(['ann', 'ben'])
    expect(kept).to.include({ owed: 1, untraced: 0 })
  })

  it('pay a list by weight through the SDK, which signs a changed payee unless its caller declines', async () => {
    const { client, manifest, terms } = w
    const { own, folder } = w.newProgramme()
    const at = { manifest, vault: own.files, ledger: `${folder}/ledger`, keyFile: `${folder}/ledger.key`, by: 'Olive' }
    w.stores.allow(listKey(own.open()).address)
    const register = (phone: string) =>
      registerPeople(client, {
        ...at,
        ...terms,
        template: 'pawapay',
        consent: 'forms',
        asGroup: true,
        bytes: Buffer.from(`id,name,phone,amount\n1,Dan Ouma,${phone},1\n2,Eve Auma,0712345032,3`),
      })
    const to = (await register('0712345031')).people[0]?.account ?? expect.fail()
    const personKey = own.open().recipientKey('1')
    const recipientId = recipientIdOf({ ...terms, id: personKey })
    const payee = own.open().entries('1')[0]?.payee ?? expect.fail()
    await withLedger(at, store => appendVersion(store, { recipientId, sequence: 1, personKey, payee, kind: 'first' }))
    expect((await register('0712345033')).people[0]?.account).to.equal(to)
    async function pay(confirming: { confirmPayee?: () => boolean }) {
      const { number } = await draftOrders(client, {
        ...at,
        ...terms,
        template: 'pawapay',
        asset: 'nxUSD',
        rate: '100',
      })
      await signOrders(client, { ...at, number, account: terms.initiator })
      await approveOrders(client, { ...at, ...confirming, number, rate: '100', account: terms.approver, by: 'Peter' })
      expect((await sendOrders(client, at)).problems).to.deep.equal([])
      expect((await w.lastRun()).lines.map(({ amount }) => amount)).to.have.members([20_000n, 60_000n])
      return withLedger(at, store => findCurrent(store, 'recipientId = ?', recipientId)[0]?.kind)
    }
    await mintTokens(client, { manifest, to, assets: 8_000_000n })
    expect(await pay({ confirmPayee: () => false }).catch(error => error.code)).to.equal('not-allowed')
    expect(await pay({}).catch(error => error.message)).to.include('pass `confirmPayee`')
    expect(await pay({ confirmPayee: () => true })).to.equal('number')
  })

  it('order a cash voucher once, whichever of her groups could pay it (INV-CASH-6)', async () => {
    await w.addBuyer('hal', `CASH-${'A'.repeat(64)}-1-10000KES-2019-06-02`)
    for (const amount of [1n, 2n]) {
      const { account } = await createListGroup(w.network, w.vault, w.terms, [{ person: 'hal', amount }])
      await mintTokens(w.client, { manifest: w.manifest, to: account, assets: 1_000_000n })
    }
    const cash = {
      template: { ...readTemplate('voucher'), currency: 'KES' },
      rateWad: parseEther('100'),
      answerSeconds: 80 * 86_400,
    }
    await open(await sign(cash))
    expect(await onChain()).to.deep.equal(['hal 100'])
    expect(shillings(await draft(cash))).to.deep.equal([])
    await w.pay()
    await w.addBuyer('ida', `CASH-${'A'.repeat(64)}-2-10000KES-2030-01-01`)
    const { account } = await createListGroup(w.network, w.vault, w.terms, [{ person: 'ida', amount: 1n }])
    await mintTokens(w.client, { manifest: w.manifest, to: account, assets: 1_000_000n })
    expect(await failure(draft(cash)), 'an order that ends before its voucher').to.equal('voucher-outlasts-order')
  })

  it('pay a list and an own account by the same commands (deep)', async () => {
    const { initiator, approver, provider } = w.terms
    writeFileSync(w.file('list.csv'), 'id,name,phone,amount\nfay,Fay Auma,0712345041,1\ngil,Gil Ouma,0712345042,4\n')
    const common = `--template pawapay --approver ${approver}`
    await w.fiat(
      `import list.csv ${common} --initiator ${initiator} --consent forms --by Olive --accounts accounts.csv`,
    )
    const [, group = '', ...others] = readFileSync(w.file('accounts.csv'), 'utf8').trim().split('\n')
    expect(others).to.deep.equal([])
    await mintTokens(w.client, { manifest: w.manifest, to: getAddress(group.slice(0, 42)), assets: 10_000_000n })
    await w.give('ben', 1_000_000n)
    expect(await w.fiat(`order ${common} --provider ${provider} --rate 120 --out orders.json --key-env OFFICER`))
      .to.contain('3 people, 1,320 KES for 11 nxUSD')
      .and.contain('ID cara gets no order')
    expect(await w.fiat('approve orders.json --rate 120 --people people.csv --key-env MANAGER --yes')).to.match(
      /they get +1,320 KES/,
    )
    expect(await onChain()).to.deep.equal(['fay 240', 'gil 960'])
    expect(readFileSync(w.file('people.csv'), 'utf8')).to.match(/gil,Gil Ouma,.*,960/)
    expect(
      (await plan(readOrderFile('f', JSON.parse(readFileSync(w.file('orders.json'), 'utf8'))))).calls,
    ).to.deep.equal([])
    expect(await w.fiat('show --out shown.csv')).to.contain('3 open')
    expect(readFileSync(w.file('shown.csv'), 'utf8')).to.match(/fay,240.00,KES,open,.*U[01]\r?\n/)
    await w.send(w.runs, 'take', [(await w.lastRun()).run], w.terms.provider)
    await w.fiat('show --out taken.csv')
    expect(readFileSync(w.file('taken.csv'), 'utf8')).to.match(/fay,240.00,KES,sent,.*do not know yet/)
  })
})
