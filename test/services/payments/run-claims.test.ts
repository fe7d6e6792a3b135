import { readFileSync, writeFileSync } from 'node:fs'
import { inspect } from 'node:util'
import { planDeclared } from '@nexus/actions/action'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { openStore } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { checkRun } from '../../../services/cover/src/runs/check.ts'
import { buildReturns } from '../../../services/cover/src/runs/formats.ts'
import { readLine, readProgress } from '../../../services/cover/src/runs/one-line.ts'
import { isMarked } from '../../../services/cover/src/runs/rule.ts'
import { linesRootOf } from '../../../services/cover/src/runs/run.ts'
import { payoutIdOf } from '../../../services/payments/providers/pawapay/payout-id.ts'
import { openSight } from '../../../services/payments/src/bridge/confirm.ts'
import { memberMigrations } from '../../../services/payments/src/bridge/member.ts'
import { readFindings, refuteVerdict, surveyRun } from '../../../services/payments/src/bridge/runs/findings.ts'
import { observeLines } from '../../../services/payments/src/bridge/runs/observe.ts'
import { draftVerdict } from '../../../services/payments/src/bridge/runs/protocol.ts'
import { chooseSequence, mayUseSequence } from '../../../services/payments/src/bridge/runs/sequences.ts'
import { planApproval } from '../../../services/payments/src/payouts/approve-orders.ts'
import { draftPayouts } from '../../../services/payments/src/payouts/draft.ts'
import { approveOrders } from '../../../services/payments/src/payouts/duties/orders.ts'
import { preparePayouts } from '../../../services/payments/src/payouts/prepare.ts'
import { dropBatch } from '../../../services/payments/src/payouts/record.ts'
import { reviewImport } from '../../../services/payments/src/payouts/review/review.ts'
import { requireRuns } from '../../../services/payments/src/payouts/runs/view.ts'
import { approvePayouts } from '../../../services/payments/src/payouts/sign.ts'
import { signDraft } from '../../../services/payments/src/payouts/sign-files.ts'
import { openDesk } from './desk-world.ts'
import { testAccount } from './premiums/promise-world.ts'
import { startRunOrders } from './run-orders-world.ts'

describe('the sequence numbers of verdicts', () => {
  it('leave each member one for a retry that nobody else may use', () => {
    const committee = { operators: ['a', 'b', 'c', 'd'], nowSeconds: 100_001 }
    const listUsers = (sequence: number) =>
      [...committee.operators, 'provider', ''].filter(account => mayUseSequence(sequence, { ...committee, account }))
    for (const account of committee.operators) {
      expect(listUsers(chooseSequence(7, { ...committee, account }, false))).to.have.length(6)
      expect(listUsers(chooseSequence(7, { ...committee, account }, true))).to.deep.equal([account])
    }
  })
})

/** One season, in order. Each of three phases pays Ann and Cara 2,000 KES. */
describe("what officers can order after a provider's return (long)", function () {
  this.bail(true)
  let w: Awaited<ReturnType<typeof startRunOrders>>
  before(async () => {
    w = await startRunOrders(['ben,Ben Kiptoo,0712345022'])
    await w.rates.fix({ cover: w.maize, rate: '125' }, w.terms.asset)
    for (const [n, person] of ['ann', 'cara'].entries()) {
      await w.addBuyer(person, `+25471234503${n}`)
      await w.sellInGroup(person, w.maize, 6_000, '125')
    }
    await w.measure(w.maize, '0', 0)
  })
  after(() => w?.stop())

  const asProvider = (name: string, ...args: unknown[]) => w.send(w.runs, name, args, w.terms.provider)
  const request = { admits: () => true, rateWad: 0n, sendSeconds: 7 * 86_400, answerSeconds: 21 * 86_400, retry: true }
  const draft = () => draftPayouts(w, { ...w.terms, ...request })
  const owedShillings = async () => ((await draft()).listed?.draft.run.amount ?? 0n) / 100n
  async function order(drafted = draft(), reply = 'take') {
    const file = await signDraft(w, testAccount(1), await drafted)
    const { calls } = await planApproval(w.network, { name: 'the file', file, approver: w.terms.approver })
    for (const call of calls) await w.send(call, call.functionName, [...call.args], w.terms.approver)
    const one = await w.lastRun()
    await asProvider(reply, one.run)
    return one
  }

  it('warns both of a confirmed line of a run from before the quorum, and marks the next run', async () => {
    await w.stores.stop(0)
    const early = draft()
    expect((await early).leftOwed?.join()).to.contain('upgrade and start a quorum')
    await w.stores.start(0)
    const one = await order(early)
    await w.judge(one, () => 'paid')
    await asProvider('giveBack', one.run, linesRootOf(one.run), one.run.assets, 0n)
    // The desk and the SDK show both officers this review.
    const at = new Date().toISOString()
    const number = await preparePayouts(w, w.terms, { retry: true, by: 'Olive', at })
    const desk = openDesk(w.store, w.settings)
    const [officer, approver] = [await desk.logIn('Olive', 'officer'), await desk.logIn('Peter', 'approver')]
    await w.useWallet(officer, number, 'sign')
    const { body, answers } = await w.useWallet(approver, number, 'approve')
    await desk.server.close()
    expect(body).to.match(/says came back: 2\..*tick the box.*type="checkbox" name="reversed"/s)
    const answer = { number, by: 'Peter', at, hasLogin: true }
    expect(await approvePayouts(w, answer, answers).catch(error => error)).to.include({ code: 'confirmed-again' })
    expect(`${reviewImport(w.store, number, at).warnings}`).to.include(
      'repeats 2 payments that the committee confirmed',
    )
    dropBatch(w.store, number)
    const parties = `--approver ${w.terms.approver} --provider ${w.terms.provider}`
    const countWarnings = async (command: string) =>
      (await w.fiat(command)).match(/repeats 2 payments that the committee confirmed/g)?.length
    expect(
      await countWarnings(`order --template pawapay ${parties} --retry --out again.json --key-env OFFICER`),
    ).to.equal(1)
    const approve = 'approve again.json --key-env MANAGER --yes'
    expect(await w.fiat(approve)).to.match(/says came back: 2\..*--reversed/s)
    const planAction = (reversed?: string) =>
      planDeclared({ chain: w.network, account: w.terms.approver }, approveOrders, {
        orders: readFileSync(w.file('again.json'), 'utf8'),
        reversed,
      })
    expect(await planAction().catch(error => error)).to.include({ code: 'confirmed-again', risk: 'reversed' })
    expect((await planAction('true')).calls).to.have.length(1)
    expect((await w.lastRun()).runId).to.equal(one.runId)
    expect(await countWarnings(`${approve} --reversed`)).to.equal(1)
    expect([one, await w.lastRun()].map(({ run }) => isMarked(run))).to.deep.equal([false, true])
  })

  it('is nothing for a confirmed run that the key gives back whole', async () => {
    await w.pay()
    const { run } = await w.lastRun()
    await asProvider('giveBack', run, linesRootOf(run), run.assets, 0n)
    expect(await draft()).to.include({ listed: undefined, refusedBefore: 0 })
    expect(await w.fiat('show')).to.match(/^2 paid\n2 payments given back/)
  })

  it('does not change by a list that comes late', async () => {
    await w.measure(w.maize, '0', 1)
    expect(`${(await draft()).leftOwed}`).not.to.match(/repeats|quorum/)
    const one = await order()
    const withheld = buildReturns(one.runId, one.lines.slice(0, 1))
    await asProvider('giveBack', one.run, withheld.root, 0n, 0n)
    await w.judge(one, number => (number === 0 ? 'paid' : 'returned'))
    const second = await order()
    await w.judge(second, () => 'paid')
    await w.lists.publish(withheld)
    expect(await checkRun(await requireRuns(w.network), second)).to.deep.equal({ kind: 'right' })
    await w.measure(w.maize, '0', 2)
    expect((await order()).lines.map(({ amount }) => amount)).to.deep.equal([200_000n, 200_000n])
  })

  it('has members find a line unpaid only if it is given back, sending has ended, and pawaPay denies having it', async () => {
    const { runId, run, lines } = await w.lastRun()
    const returns = buildReturns(runId, lines.slice(1))
    await w.lists.publish(returns)
    await asProvider('giveBack', run, returns.root, 0n, 0n)
    const pawapay = await servePawaPay('secret')
    writeFileSync(w.file('token'), 'secret', { mode: 0o600 })
    writeFileSync(w.file('pawapay.json'), JSON.stringify({ url: pawapay.url, tokenFile: 'token', pawapay: {} }))
    const store = openStore(w.file('member.db'), memberMigrations)
    const payments = { template: 'pawapay', folder: w.file('seen'), connection: w.file('pawapay.json') }
    const sight = openSight(store, { address: run.provider, payments }, silentLog)
    const subject = { view: await requireRuns(w.network), record: await w.lastRun(), sight }
    const observe = (numbers: readonly number[]) =>
      observeLines({ store, readUnpaid: () => new Set(), applyDecision() {} }, subject, numbers)
    const find = async (nowSeconds: number) =>
      [0, 1].map(await readFindings({ ...subject, nowSeconds, observe }, [0, 1])).join()
    const found = [await find(run.sendBy - 1), await find(run.sendBy)]
    await pawapay.close()
    found.push(await find(run.sendBy))
    sight.close()
    store.close()
    expect(found).to.deep.equal(['open,open', 'open,returned', 'open,open'])
  })

  it("has a line that pawaPay does not find disputed only once the account is known to be the provider's", async () => {
    const [view, record] = [await requireRuns(w.network), await w.lastRun()]
    const [own, other] = [await servePawaPay('secret'), await servePawaPay('secret')]
    writeFileSync(w.file('token'), 'secret', { mode: 0o600 })
    const store = openStore(w.file('doubter.db'), memberMigrations)
    const pack = await draftVerdict(view, record, { findingOf: () => 'paid', nowSeconds: 0, lastSequence: 0 })
    async function refute(url: string, pawapay: object, lookUp: string[] = []) {
      writeFileSync(w.file('account.json'), JSON.stringify({ url, tokenFile: 'token', pawapay }))
      const payments = { template: 'pawapay', folder: w.file('doubter'), connection: w.file('account.json') }
      const sight = openSight(store, { address: record.run.provider, payments }, silentLog)
      await sight.lookUp(lookUp)
      const observe = (numbers: readonly number[]) =>
        observeLines({ store, readUnpaid: () => new Set(), applyDecision() {} }, { view, record, sight }, numbers)
      let alarm = ''
      const verdict = { pack, codes: Uint8Array.of(1, 1) }
      const onDoubt = (doubt: string) => {
        alarm = `alarm: ${doubt}`
      }
      const reason = await refuteVerdict({ view, record, nowSeconds: 0, observe }, verdict, () => 'open', onDoubt)
      sight.close()
      return reason ?? alarm
    }
    const recipient = { type: 'MMO', accountDetails: { phoneNumber: '254712345030', provider: 'MPESA_KEN' } }
    await fetch(`${own.url}/v2/payouts`, {
      method: 'POST',
      headers: { authorization: 'Bearer secret', 'content-type': 'application/json' },
      body: JSON.stringify({ payoutId: payoutIdOf('EARLIER'), amount: '500', currency: 'KES', recipient }),
    })
    const found = [
      await refute(own.url, {}),
      await refute(own.url, { companyName: 'Kitui Mutual' }),
      await refute(own.url, { companyName: 'demo' }),
      await refute(own.url, {}, ['EARLIER']),
      await refute(own.url, {}),
      await refute(other.url, {}),
    ]
    await Promise.all([own.close(), other.close()])
    store.close()
    expect(found[0]).to.match(/^alarm: line 0 is not found.*"companyName"/)
    expect(found[1]).to.match(/^alarm: .*another account than "Kitui Mutual"/)
    expect(found.join(), "the token's own name would check nothing").not.to.include('Demo')
    expect(found.slice(2, 5)).to.deep.equal(Array(3).fill('the provider has not paid line 0'))
    expect(found[5], 'after a change of the token').to.match(/^alarm/)
  })

  it('has a verdict disputed that calls a refused line paid, or whose total is not that of its lines', async () => {
    const [view, record] = [await requireRuns(w.network), await w.lastRun()]
    const pack = await draftVerdict(view, record, { findingOf: () => 'paid', nowSeconds: 0, lastSequence: 0 })
    function refute(answer: 'paid' | 'refused', returnedAssets = pack.verdict.returnedAssets) {
      const stated = { pack: { ...pack, verdict: { ...pack.verdict, returnedAssets } }, codes: Uint8Array.of(1, 1) }
      return refuteVerdict(
        { view, record, nowSeconds: 0, observe: async () => () => ({ answer }) },
        stated,
        () => 'open',
      )
    }
    expect(await refute('paid')).to.equal(undefined)
    expect(await refute('refused')).to.equal('the provider has not paid line 0')
    expect(await refute('paid', '1')).to.equal('its returned assets are not those of its lines')
  })

  it('has members repeat a pending verdict that an emptier one could outdate', async () => {
    const observe = async () => () => ({ answer: 'unknown' }) as const
    const inquiry = { view: await requireRuns(w.network), record: await w.lastRun(), nowSeconds: 0, observe }
    const pending = [{ codes: Uint8Array.of(1, 0) }, { codes: Uint8Array.of(1, 2) }]
    expect(await surveyRun(inquiry, pending, new Set())).to.include({ isDue: false })
    expect(await surveyRun(inquiry, pending.toReversed(), new Set())).to.include({ isDue: true })
  })

  it('has no return disputed that the provider claimed before it paid, or that repeats a trusted verdict', async () => {
    const [view, record] = [await requireRuns(w.network), await w.lastRun()]
    const observe = async () => () => ({ answer: 'paid' }) as const
    async function refute(line: number, vouched: 'open' | 'returned') {
      const findingOf = (number: number) => (number === line ? 'returned' : 'open')
      const pack = await draftVerdict(view, record, { findingOf, nowSeconds: 0, lastSequence: 0 })
      const codes = Uint8Array.from(pack.findings, Number)
      return refuteVerdict({ view, record, nowSeconds: 0, observe }, { pack, codes }, () => vouched)
    }
    expect(await refute(0, 'open')).to.equal('the provider has paid line 0')
    expect(await refute(0, 'returned')).to.equal(undefined)
    expect(await refute(1, 'open')).to.equal(undefined)
  })

  it('names the day until which a claim can wait for its verdict', async () => {
    const day = new Date((await w.lastRun()).run.sendBy * 1_000).toISOString().slice(0, 10)
    expect(inspect(await draft(), { depth: 4 })).to.contain(`can check that only from ${day}`)
  })

  it('is the refused line, once a verdict has replaced one whose list is lost', async () => {
    const one = await w.lastRun()
    const findingOf = (number: number) => (number === 0 ? 'paid' : 'returned')
    await w.judge(one, findingOf, { isPublished: false })
    expect(await owedShillings()).to.equal(0n)
    await w.judge(one, findingOf)
    expect(await owedShillings()).to.equal(2_000n)
    const view = await requireRuns(w.network)
    expect(await readProgress(view, await readLine(view, await w.lastRun(), 1))).to.include({
      state: 'returned',
      isKnown: true,
    })
  })

  it('tells a run that the provider never took from one without an answer', async () => {
    await order(draft(), 'abandon')
    const next = await draftPayouts(w, { ...w.terms, ...request, retry: false })
    expect(inspect(next, { depth: 4 })).to.contain('abandoned before the provider took it')
  })
})
