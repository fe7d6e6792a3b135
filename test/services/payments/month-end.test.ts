import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { tryAgainError } from '@nexus/kit/errors'
import { replyText } from '@nexus/payments/provider'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { payoutIdOf } from '../../../services/payments/providers/pawapay/payout-id.ts'
import type { Bookable } from '../../../services/payments/src/accounts/chart.ts'
import { type CloseRequest, closeMonths, readMonth } from '../../../services/payments/src/accounts/close.ts'
import { monthFiles, renderFile } from '../../../services/payments/src/accounts/documents/files.ts'
import { explainDifference, undoExplanation } from '../../../services/payments/src/accounts/notes.ts'
import { recordRemittance } from '../../../services/payments/src/accounts/remittances.ts'
import { describeLedger } from '../../../services/payments/src/accounts/report/describe.ts'
import { bridgeSources, type Sources } from '../../../services/payments/src/accounts/sources.ts'
import type { MonthSummary } from '../../../services/payments/src/accounts/summary.ts'
import { updateAccounts } from '../../../services/payments/src/accounts/update.ts'
import { readLog } from '../../../services/payments/src/desk/access-log.ts'
import { createProgrammeReader } from '../../../services/payments/src/desk/programme-settings.ts'
import { defaultSettings } from '../../../services/payments/src/desk/settings.ts'
import { eraseFromRegister } from '../../../services/payments/src/people/register/erase.ts'
import { saveOffer } from '../../../services/payments/src/policies/offers/records.ts'
import { hear } from '../../../services/payments/src/store/heard.ts'
import { DENIED_MS, holdOrders, releaseOrders } from '../../../services/payments/src/store/holds.ts'
import { paymentsOf } from '../../../services/payments/src/store/ledger.ts'
import { orderOfPayment } from '../../../services/payments/src/store/orders.ts'
import { stateRate } from '../../../services/payments/src/store/rates.ts'
import { send } from '../../../services/payments/src/transfers/send.ts'
import { exportStatement } from '../../../services/practice/src/sandbox/pawapay-statements.ts'
import { nexus } from '../../support/nexus.ts'
import { startPostgres } from '../../support/postgres.ts'
import { openDesk } from './desk-world.ts'
import { openPawaPay } from './pawapay-world.ts'
import { offerRecord } from './premiums/offer-record.ts'
import { farmerId, farmerPhone, openSeasonBook, type SeasonBook } from './season-book.ts'

describe('month-end', () => {
  let folder: string
  let book: SeasonBook
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-month-end-'))
    book = await openSeasonBook(folder)
  })
  afterEach(async () => {
    await book.close()
    rmSync(folder, { recursive: true })
  })

  const unreachable = () => Promise.reject(tryAgainError('chain-unavailable', 'no answer'))
  const sources = (): Sources => bridgeSources(book.bridge, unreachable)
  const withoutApi = (): Sources => ({ ...sources(), fetchStatement: unreachable })
  /** There is no chain here: premiums.test.ts reads one. */
  const close = (month: string, more: Partial<CloseRequest> = {}, from = sources()) =>
    closeMonths(book.deps(), from, { month, by: 'Amina', allowsUnknown: true, ...more })
  const read = (month: string) => readMonth(book.deps(), month)
  const preview = (month: string) => updateAccounts(book.deps(), sources(), month).then(() => read(month))
  const failure = (work: Promise<unknown>) =>
    work.then(
      () => 'none',
      error => error.code,
    )
  const shillings = (amounts: object) =>
    Object.fromEntries(
      Object.entries(amounts)
        .filter(([, amount]) => amount !== 0n)
        .map(([name, amount]) => [name.replace('Amount', ''), amount === null ? null : Number(amount) / 100]),
    )
  const balances = ({ trialBalance }: MonthSummary) =>
    shillings(Object.fromEntries(trialBalance.map(one => [one.account, one.closingAmount])))
  const named = ({ differences }: MonthSummary) =>
    differences.map(({ kind, amount, status }) => `${kind} ${amount / 100n} ${status}`).sort()
  const exported = () => ({ name: 'wallet.csv', bytes: Buffer.from(exportStatement(book.pawapay.wallet)), by: 'Amina' })
  async function documents(month: string) {
    const files = monthFiles(book.deps(), await read(month), { seller: 'Shamba Cover' }).filter(
      ({ name }) => !name.endsWith('.xlsx'),
    )
    return Object.fromEntries(
      await Promise.all(files.map(async file => [file.name.slice(8), `${await renderFile(file)}`] as const)),
    )
  }
  const rows = (csv = '') => csv.trim().split('\r\n').slice(1)
  async function explain(month: string, kind: string, account: Bookable | null, note = 'asked pawaPay') {
    const { id } = (await read(month)).differences.find(one => one.kind === kind) ?? expect.fail(kind)
    for (const _ of ['once', 'again']) explainDifference(book.store, { month, id, account, note, by: 'Amina' })
    return id
  }

  function sellFebruary() {
    const akinyi = book.sell(1, 10_000, '2027-02-01', { name: 'Akinyi Otieno' })
    const baraka = book.sell(2, 4_000, '2027-02-02', { name: '=1+1 <b>' })
    const chebet = book.sell(3, 6_000, '2027-02-03', { payer: 'Hill' })
    book.sell(4, 2_000, '2027-02-04', { isRefunded: true })
    book.sell(1, 2_000, '2027-02-05', { name: 'Akinyi Otieno', attempt: 1, totalAmount: 1_200_000n })
    return { akinyi, baraka, chebet }
  }

  async function runSeason() {
    const { akinyi, baraka, chebet } = sellFebruary()
    await book.pawapay.plant({ type: 'top-up', amount: '1000' })
    book.settle('2027-04-20', 40)
    const [first = ''] = book.pay('2027-04-22', '112.5', [
      { sale: akinyi, shillings: 4_800 },
      { sale: baraka, shillings: 1_440, promised: 1_600 },
      { sale: chebet, shillings: 2_400, isRefused: true },
    ])
    book.setTime('2027-05-02')
    for (const amount of [2_000n, 20_000n, 20_000n])
      recordRemittance(book.deps(), { cooperative: 'hill', day: '2027-02-20', amount, reference: 'FT 17' })
    const fees = () => describeLedger(book.store, { at: '2027-05-02' }).totals[0]?.fees
    expect(fees()).to.equal(null)
    expect(await close('2027-04')).to.deep.equal({ closed: ['2027-02', '2027-03', '2027-04'], obstacle: null })
    expect(fees()).to.equal('72.40')

    const [february, april] = [await read('2027-02'), await read('2027-04')]
    expect(shillings(february.wallet)).to.deep.equal({
      opening: 50_000,
      premium: 900,
      topUp: 1_000,
      refund: -100,
      fee: -10,
      book: 51_790,
      closing: 51_790,
    })
    expect(shillings(february.business)).to.deep.equal({
      gross: 2_200,
      premium: 1_100,
      subsidy: 1_100,
      cooperatives: 100,
    })
    expect(shillings(april.business)).to.deep.equal({ claim: 8_800, rateGain: -480, owed: 2_560, cooperatives: 100 })
    expect(rows((await documents('2027-02'))['premiums.csv'])).to.have.members([
      `${akinyi.policy},Akinyi Otieno,hill,Siaya,new,2027-02-01,2027-03-15,2027-04-14,KES,10000.00,1000.00,500.00,500.00,farmer,RC1`,
      `${akinyi.policy},Akinyi Otieno,hill,Siaya,top-up,2027-02-05,2027-03-15,2027-04-14,KES,2000.00,200.00,100.00,100.00,farmer,RC1`,
      `${baraka.policy},'=1+1 <b>,hill,Siaya,new,2027-02-02,2027-03-15,2027-04-14,KES,4000.00,400.00,200.00,200.00,farmer,RC2`,
      `${chebet.policy},Farmer 3,hill,Siaya,new,2027-02-03,2027-03-15,2027-04-14,KES,6000.00,600.00,300.00,300.00,Hill,`,
    ])
    expect((await documents('2027-02'))['schedules-1.html'])
      .to.include('12,000.00 KES')
      .and.include('pays below 100 mm')
      .and.not.include('<b>')
      .and.not.include('One key signs')
    const before = await documents('2027-04')
    expect(before['claims.csv'])
      .to.include(`${akinyi.policy},Siaya,1. Rain,60 mm,KES,4800.00,4800.00,4800.00,0.00,2027-04-22,RP1-0,\r`)
      .and.include("1600.00,1440.00,1440.00,160.00,2027-04-22,RP1-1,paid at the day's value; the rest stays owed")
      .and.match(/2400.00,0.00,0.00,2400.00,,,"?not delivered: /)
    expect(before['journal.csv'])
      .to.include('04/30/2027,Exchange gain or loss,480.00,,')
      .and.include('Token clearing,,480.00,')

    book.pay('2027-05-02', '112.5', [{ sale: baraka, shillings: 160, promised: 0 }])
    hear(book.store, first, { said: 'returned', source: 'a later report', day: '2027-05-02' })
    book.pawapay.wallet.post('Failed payout refund', { id: payoutIdOf(first), phone: '', cents: 480_000 })
    const may = await preview('2027-05')
    expect(balances(may)).to.deep.equal({
      wallet: 50_111,
      bank: -800,
      tokens: 340,
      cooperatives: 100,
      pools: 7_200,
      owed: -7_200,
      opening: -50_000,
      premiums: -1_100,
      subsidies: -1_100,
      recoveries: -8_800,
      exchange: 160,
      ceded: 2_200,
      claims: 8_800,
      fees: 89,
    })
    expect(Number(may.wallet.bookAmount)).to.equal(book.pawapay.wallet.cents())
    expect((await documents('2027-05'))['draft-claims.csv'])
      .to.include('4800.00,-4800.00,0.00,4800.00')
      .and.include('1600.00,160.00,1600.00,0.00')
    expect(await documents('2027-04')).to.deep.equal(before)
  }

  it('lists the debit of a payout that officers found unpaid, in the month that pays her again', async () => {
    const payouts = [{ sale: book.sell(1, 2_000, '2027-02-01'), shillings: 800 }]
    book.settle('2027-04-20', 40)
    const [first = ''] = book.pay('2027-04-22', '125', payouts)
    book.setTime('2027-05-02')
    await close('2027-04')
    hear(book.store, first, { said: 'found unpaid', source: 'officers 1', reason: '' })
    book.pay('2027-05-10', '125', payouts)
    book.setTime('2027-06-05')
    const may = await preview('2027-05')
    expect([named(may), may.business.owedAmount]).to.deep.equal([['unconfirmed-payout -800 unexplained'], 0n])
  })

  it('warns of a payout that it books as paid, while her statement counts it as owed', async () => {
    const sale = book.sell(1, 2_000, '2027-02-01')
    book.settle('2027-04-20', 40)
    const [paymentId = ''] = book.pay('2027-04-22', '125', [{ sale, shillings: 800 }])
    const { orderId } = orderOfPayment(book.store, paymentId) ?? expect.fail()
    book.store.run("UPDATE fiat_orders SET state = 'sent' WHERE order_id = ?", orderId)
    holdOrders(book.store, [orderId], 'denied', Date.now() - DENIED_MS)
    book.setTime('2027-05-02')
    expect(`${(await preview('2027-04')).warnings}`).to.include('Payouts of 800 KES are booked as paid')
    expect(`${(await read('2027-03')).warnings}`).not.to.include('booked as paid')
    releaseOrders(book.store, [orderId])
    expect(`${(await read('2027-04')).warnings}`).not.to.include('booked as paid')
  })

  it('books the rounding up of a last payout as a claim, so that nothing stays owed or due', async () => {
    const sale = book.sell(1, 200, '2027-02-01')
    book.settle('2027-04-20', 40)
    saveOffer(book.store, offerRecord({ payoutWad: 4n * 10n ** 17n, outcome: 'payout' }), Date.parse('2027-04-20'))
    book.pay('2027-04-22', '125', [{ sale, shillings: 100, promised: 80 }])
    book.setTime('2027-05-02')
    await close('2027-04')
    expect(balances(await read('2027-04')))
      .to.include({ claims: 100, recoveries: -80 })
      .and.not.to.have.any.keys('owed', 'pools', 'exchange')
    expect((await documents('2027-04'))['claims.csv']).to.include('rounded up,,KES,20.00,20.00,20.00,0.00')
  })

  it(
    'books premiums, subsidies, refunds, payouts, rests, reversals, fees and the rate as worked out by hand',
    runSeason,
  )

  it('does the same in PostgreSQL (deep)', async () => {
    const [database, own] = [await startPostgres(), book]
    try {
      book = await openSeasonBook(mkdtempSync(path.join(folder, 'postgres-')), database.url)
      await runSeason()
      await book.pawapay.plant({ type: 'fee', amount: '35' })
      await preview('2027-05')
      await explain('2027-05', 'stray-fee', 'fees')
      expect(balances(await read('2027-05'))).to.include({ fees: 124 })
    } finally {
      if (book !== own) await book.close()
      book = own
      await database.stop()
    }
  })

  it('names a planted fee, a stray payout and a missing deposit, and closes once each is explained', async () => {
    const { akinyi } = sellFebruary()
    const stray = await book.pawapay.plant({ type: 'payout', amount: '700' })
    await book.pawapay.plant({ type: 'fee', amount: '35' })
    await book.pawapay.plant({ type: 'missing-deposit' })
    // It has the amount of the missing one.
    book.pawapay.wallet.post('Deposit', { id: 'of-a-stranger', phone: '', cents: 10_000 })
    book.setTime('2027-04-02')
    expect(await close('2027-03')).to.deep.equal({
      closed: [],
      obstacle: { month: '2027-02', kind: 'unexplained', problem: '935 KES are unexplained' },
    })
    const open = await read('2027-02')
    expect(named(open)).to.deep.equal(
      ['missing-deposit -100', 'stray-deposit 100', 'stray-fee -35', 'stray-payout -700'].map(
        one => `${one} unexplained`,
      ),
    )
    expect(open.unexplainedAmount).to.equal(93_500n)
    expect((await documents('2027-02'))['draft-reconciliation.csv'])
      .to.include(`${akinyi.policy},RC1`)
      .and.include(stray?.id)

    undoExplanation(book.store, await explain('2027-02', 'stray-fee', 'losses'), 'Amina')
    await explain('2027-02', 'stray-fee', 'fees')
    await explain('2027-02', 'stray-payout', 'receivable')
    await explain('2027-02', 'stray-deposit', 'held')
    await explain('2027-02', 'missing-deposit', null)
    expect((await close('2027-03')).closed).to.have.length(2)
    expect(shillings((await read('2027-02')).wallet)).to.deep.equal({
      opening: 50_000,
      premium: 900,
      refund: -100,
      fee: -44,
      booked: -600,
      book: 50_156,
      explained: -100,
      closing: 50_056,
    })
    expect(named(await read('2027-03'))).to.deep.equal(['missing-deposit -100 explained'])
    expect(balances(await read('2027-03')))
      .to.include({ receivable: 700, held: -100, clearing: 100 })
      .and.not.have.property('losses')
  })

  it("raises no alarm for what is in transit over the month's end, until it fails to arrive", async () => {
    book.sell(1, 2_000, '2027-02-20', { statedDay: '2027-03-01' })
    book.sell(2, 4_000, '2027-03-01', { statedDay: '2027-02-28' })
    book.sell(3, 6_000, '2027-02-28')
    await book.pawapay.plant({ type: 'missing-deposit' })
    book.setTime('2027-03-01', '18:00')
    await close('2027-02')
    expect(named(await read('2027-02'))).to.deep.equal(
      ['missing-deposit -100', 'missing-deposit -300', 'unconfirmed-deposit 200'].map(one => `${one} in-transit`),
    )
    book.setTime('2027-03-10')
    expect(named(await preview('2027-03'))).to.deep.equal(['missing-deposit -300 unexplained'])
  })

  it('books a cover of an earlier release at what it paid, beside equal ones with a promise', async () => {
    const sale = book.sell(1, 10_000, '2027-02-01')
    for (const farmer of [2, 3]) book.sell(farmer, 10_000, '2027-02-01')
    book.store.run('INSERT INTO day_rate_policies (cover, recipientId) VALUES (?, ?)', sale.cover, sale.recipientId)
    book.pay('2027-02-20', undefined, [{ sale, shillings: 1_800, promised: 2_000 }])
    book.settle('2027-03-05', 20) // when the migrated book first reads the offer
    book.setTime('2027-03-10')
    expect(shillings((await preview('2027-03')).business)).to.deep.equal({ claim: 4_000, owed: 4_000 })
    expect((await read('2027-02')).business).to.include({ claimAmount: 180_000n, owedAmount: 0n, rateGainAmount: 0n })
  })

  it('matches the payments of a list from the same wallet, and leaves out those of another', async () => {
    const lists = await openPawaPay()
    for (const purpose of ['Flood', 'Other wallet']) {
      const number = lists.approved(book.store, [`A,${farmerPhone(9)},1000,MPESA_KEN`], { purpose }) ?? 0
      send(book.store, number, '2027-02-10T08:00:00Z')
      const id = paymentsOf(book.store, number)[0]?.id ?? ''
      hear(book.store, id, { said: 'settled', source: 'report', day: '2027-02-10' })
      if (purpose === 'Flood') book.move('payout', payoutIdOf(id), -1_000, '2027-02-10')
    }
    await lists.close()
    book.setTime('2027-02-25')
    expect(shillings((await preview('2027-02')).wallet)).to.deep.equal({
      opening: 50_000,
      list: -1_000,
      fee: -15,
      book: 48_985,
      closing: 48_985,
    })
  })

  it('calls unknown what it has not read, and posts it later (INV-BOOK-1)', async () => {
    const sale = book.sell(1, 10_000, '2027-02-01')
    book.settle('2027-02-10', 50)
    book.pay('2027-02-12', undefined, [{ sale, shillings: 5_000 }])
    expect(await failure(close('2027-02'))).to.equal('month-not-over')
    book.setTime('2027-03-02')
    expect((await close('2027-02', { allowsUnknown: false }, withoutApi())).obstacle?.problem).to.equal(
      'its statement was not read: no answer',
    )
    await close('2027-02', {}, withoutApi())
    const february = await read('2027-02')
    expect(february).to.include({ unexplainedAmount: null, tokens: null })
    expect({ ...february.wallet, ...february.business }).to.include({
      feeAmount: null,
      closingAmount: null,
      rateGainAmount: null,
    })

    stateRate(book.store, { rate: '1 USD = 137.5 KES', day: '2027-02', source: 'bank', by: 'Amina', at: '2027-03-02' })
    const late = book.sell(2, 2_000, '2027-02-27')
    const march = await preview('2027-03')
    expect(shillings({ ...march.wallet, ...march.business })).to.include({
      fee: -61,
      rateGain: 500,
      gross: 200,
      book: 45_539,
      closing: 45_539,
    })
    expect((await documents('2027-03'))['draft-premiums.csv']).to.include(late.policy)
    expect(await read('2027-02')).to.deep.equal(february)
  })

  it('refuses a filtered file, takes a corrected one, and names a statement that changed after the close', async () => {
    await book.pawapay.plant({ type: 'fee', amount: '35' })
    sellFebruary()
    book.setTime('2027-03-05')
    const filtered = { ...exported(), bytes: Buffer.from(`${exported().bytes}`.replace(/.*,Refund,.*\n/, '')) }
    expect(await failure(close('2027-02', { file: filtered }, withoutApi()))).to.equal('bad-statement')
    expect((await close('2027-02', { file: exported() }, withoutApi())).obstacle?.kind).to.equal('unexplained')
    const id = await explain('2027-02', 'stray-fee', 'fees')
    book.pawapay.wallet.lose(book.pawapay.wallet.transactions()[0]?.id ?? '')
    await close('2027-02', { file: exported() }, withoutApi())
    expect(named(await read('2027-02'))).to.deep.equal(['outdated 35 unexplained'])
    undoExplanation(book.store, id, 'Amina')
    expect((await close('2027-02', {}, withoutApi())).closed).to.have.length(1)

    await book.pawapay.plant({ type: 'missing-deposit' })
    expect(named(await preview('2027-03'))).to.deep.equal(['balance -99 unexplained'])
    await close('2027-02', { file: exported() })
    expect(named(await read('2027-03'))).to.deep.equal(['missing-deposit -100 unexplained'])
  })

  it('closes once, wherever it was stopped, and also twice at the same time (INV-BOOK-1)', async () => {
    sellFebruary()
    book.setTime('2027-03-02')
    const request = { month: '2027-02', by: 'Amina', allowsUnknown: true, file: exported() }
    let stops = 0
    for (let result = 'stopped'; result === 'stopped'; stops++) {
      let left = stops
      const stop = () => {
        throw Object.assign(new Error(), { code: 'stopped' })
      }
      const store: Store = { ...book.store, run: (...args) => (left-- > 0 ? book.store.run(...args) : stop()) }
      result = await failure(closeMonths({ ...book.deps(), store }, withoutApi(), request))
    }
    expect(stops).to.be.above(10)
    const files = await documents('2027-02')
    expect([rows(files['entries.csv']).length, rows(files['premiums.csv']).length]).to.deep.equal([17 + 10 + 1, 4])
    expect(await close('2027-02')).to.deep.equal({ closed: [], obstacle: null })
    expect(await documents('2027-02')).to.deep.equal(files)
    book.sell(5, 2_000, '2027-03-01')
    book.setTime('2027-04-02')
    const both = await Promise.all([close('2027-03'), close('2027-03')])
    expect(both.flatMap(({ closed }) => closed)).to.deep.equal(['2027-03'])
    expect(rows((await documents('2027-03'))['premiums.csv'])).to.have.length(1)
  })

  it("shows each change to a closed month, and loses only an erased farmer's name and receipts (INV-BOOK-2)", async () => {
    const { store, vault } = book
    sellFebruary()
    await book.pawapay.plant({ type: 'payout', amount: '700' })
    book.setTime('2027-04-02')
    await preview('2027-02')
    await explain('2027-02', 'stray-payout', 'losses', 'sent by hand to OTIENO, Akinyi')
    await close('2027-03')
    for (const sql of [
      "UPDATE account_entries SET amount = amount + 1 WHERE kind = 'refund'",
      "DELETE FROM account_entries WHERE kind = 'fee'",
      "UPDATE account_notes SET note = 'a fee'",
      "UPDATE closed_months SET record = (SELECT record FROM closed_months WHERE month = '2027-03')",
      "DELETE FROM closed_months WHERE month = '2027-02'",
      "UPDATE closed_rows SET content = x'00'",
    ]) {
      store.run('BEGIN')
      store.run(sql)
      expect(await failure(close('2027-03')), sql).to.equal('month-altered')
      store.run('ROLLBACK')
    }
    const before = JSON.stringify(await documents('2027-02'))
    eraseFromRegister(store, vault, { person: farmerId(1), isTrial: false, scrub() {} })
    expect(JSON.stringify(await documents('2027-02')).replaceAll('\\"', ''))
      .to.equal(before.replace(/Akinyi Otieno|RC1|sent by hand to OTIENO, Akinyi/g, '(erased)').replaceAll('\\"', ''))
      .and.not.include('Akinyi')
  })

  it("encrypts the receipt of a closed month's open difference, and hides it after her erasure", async () => {
    const { store, vault } = book
    book.sell(1, 10_000, '2027-02-01')
    await book.pawapay.plant({ type: 'missing-deposit' })
    book.setTime('2027-03-02')
    await preview('2027-02')
    await explain('2027-02', 'missing-deposit', null)
    expect((await close('2027-02')).closed).to.deep.equal(['2027-02'])
    expect((await documents('2027-02'))['reconciliation.csv']).to.include('RC1')
    expect(store.all(`SELECT month FROM closed_months WHERE record LIKE '%"RC1"%'`)).to.deep.equal([])
    eraseFromRegister(store, vault, { person: farmerId(1), isTrial: false, scrub() {} })
    expect(JSON.stringify(await documents('2027-02'))).not.to.include('RC1')
  })

  it('runs on the desk, for an officer only, and logs it', async () => {
    const { akinyi } = sellFebruary()
    await book.pawapay.plant({ type: 'fee', amount: '35' })
    book.setTime('2027-04-02')
    const payouts = { connect: unreachable, openVault: () => book.vault, hasAccount: false }
    const desk = openDesk(book.store, {
      ...defaultSettings(),
      payouts,
      readProgramme: createProgrammeReader(book.configFile),
    })
    const [officer, auditor, admin] = [
      await desk.logIn('Amina', 'officer'),
      await desk.logIn('Odile', 'auditor'),
      await desk.logIn('Ade', 'administrator'),
    ]
    expect((await officer.get('/months')).body).to.include('Close up to March 2027')
    expect((await auditor.get('/months/2027-02')).body).to.include('figures are unknown')
    const { body } = await officer.post('/months/2027-03/close')
    expect(body).to.include('February 2027 stays open: 35 KES are unexplained').and.include('Unexpected fee')
    const booking = {
      difference: /value="(D\w+ -3500)"/.exec(body)?.[1] ?? '',
      account: 'fees',
      note: '<i>monthly</i>',
    }
    for (const action of ['read', 'statement', 'explain', 'undo', 'remittance', 'close'])
      expect((await auditor.post(`/months/2027-02/${action}`, booking)).statusCode).to.equal(403)
    expect((await officer.post('/months/2027-02/explain', booking)).body).to.include('by Amina: &lt;i&gt;monthly')
    const paid = { cooperative: 'Hill', amount: '300', day: '2027-02-20', reference: 'FT 17' }
    expect((await officer.post('/months/2027-02/remittance', { ...paid, day: '2072-02-20' })).statusCode).to.equal(409)
    expect((await officer.post('/months/2027-02/remittance', paid)).body).to.include('FT 17')
    expect((await officer.upload('/months/2027-02/statement', 'wallet.csv', exported().bytes)).body).to.include(
      'wallet.csv, given by Amina',
    )
    expect((await officer.post('/months/2027-03/close')).body).to.include('the chain was not read')
    expect((await officer.post('/months/2027-03/close', { unknown: 'yes' })).body).to.include(
      'Closed: February 2027, March 2027',
    )
    for (const page of ['/months/2027-02/file?name=2027-02-premiums.csv', `/schedules/${akinyi.policy}`]) {
      expect((await auditor.get(page)).body)
        .to.include('Akinyi Otieno')
        .and.not.include(farmerPhone(1).slice(4))
      expect((await admin.get(page)).statusCode).to.equal(403)
    }
    for (const page of ['/months/2027-13', '/months/2028-01', '/schedules/P1'])
      expect((await auditor.get(page)).statusCode).to.equal(404)
    expect(readLog(book.store, { who: '', kind: '' }, 99).map(({ who, what }) => `${who} ${what}`)).to.include.members([
      'Amina closed 2027-02',
      'Odile downloaded 2027-02-premiums.csv',
    ])
    await desk.server.close()
  })

  it('prints on the schedule that one key signs for the gauges', async () => {
    sellFebruary()
    book.setTime('2027-03-02')
    saveOffer(book.store, offerRecord({ hasOneSigner: true }), Date.parse('2027-03-02'))
    await close('2027-02')
    expect((await documents('2027-02'))['schedules-1.html']).to.include('One key signs for half or more of the gauges')
  })

  it('runs by command (deep)', async () => {
    sellFebruary()
    await book.pawapay.plant({ type: 'fee', amount: '35' })
    book.setTime('2027-03-02')
    const run = (...args: string[]) =>
      nexus(['pay', 'close', '--config', book.configFile, '--by', 'Amina', ...args], { cwd: folder })
    const refused = await run()
    expect(refused.status, refused.stderr).to.equal(3)
    const [, id = ''] = /(D\w+) unexplained: Unexpected fee, -35.00/.exec(refused.stdout) ?? []
    await run('--explain', id, '--note', 'monthly charge', '--account', 'fees')
    const closed = await run('--allow-unknown', '--out', 'out', '--json')
    expect(JSON.parse(closed.stdout)).to.deep.include({ closedNow: ['2027-02'], unexplainedAmount: '0' })
    expect(readFileSync(path.join(folder, 'out/2027-02-hledger.journal'), 'utf8')).to.match(
      /Expenses:Provider fees +35.00 KES/,
    )
    expect(replyText(readFileSync(path.join(folder, 'out/2027-02-bordereaux.xlsx')))).to.match(
      /Akinyi Otieno.*\b10000\b/,
    )
  })
})
