import { describeLedger, type ReportRequest } from '@nexus/payments/accounts/report/describe'
import { ledgerReportFiles } from '@nexus/payments/accounts/report/files'
import { readTemplate } from '@nexus/payments/formats/template'
import { stateFees } from '@nexus/payments/store/fees'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { approve } from '@nexus/payments/transfers/approval'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { readReply } from '@nexus/payments/transfers/replies/replies'
import { send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { keepCheck } from '../../../services/payments/src/people/sanctions/records.ts'
import { applyBankFile } from '../../../services/payments/src/transfers/iso20022/results.ts'
import { iban, payByBank } from './iso20022/bank-world.ts'
import { entry, statement, statementFile } from './iso20022/statement-world.ts'
import { MONTHLY_LIMIT, noon, programme } from './programme-world.ts'

const at = noon('2026-06-30')

describe("the donor's report of a ledger (INV-PAY-42)", () => {
  let store: Store
  let world: ReturnType<typeof programme>
  beforeEach(() => {
    store = openLedger(null)
    world = programme(store)
  })
  afterEach(() => store.close())
  const report = (request: Omit<ReportRequest, 'at'> = {}) => describeLedger(store, { ...request, at })
  /** `STATUS,FEE` for each payment, in order. */
  const answer = (number: number, ...answers: string[]) => {
    const payments = paymentsOf(store, number)
    const rows = answers.map(
      (one, n) => `${payments[n]?.id},${Number(payments[n]?.amount) / 100},Amina is unknown,${one}`,
    )
    const bytes = Buffer.from(['Reference,Amount,Reason,Status,Fee', ...rows].join('\n'))
    readReply(store, { number, bytes, by: 'officer', at, choice: { fee: 'Fee' } })
  }
  const people = ['HH-A,0712000001,4500', 'HH-B,0712000002,1000', 'HH-C,0712000003,300']

  it('has each state, the fees, the rate and the approval, and nothing of a payee', () => {
    const { hash } = world.adopt(MONTHLY_LIMIT)
    world.rate('1 USD = 129.50 KES')
    world.pay(people, { purpose: '=<b>May' })
    answer(1, 'Paid,22.50', 'Failed,', 'Pending,7')
    const described = report({ currency: 'usd' })
    // 4500 / 129.5 = 34.749…, 1000 / 129.5 = 7.722…, 300 / 129.5 = 2.316…, 29.5 / 129.5 = 0.227…
    expect(described.converted).to.deep.equal({
      paid: '34.75',
      refused: '7.72',
      unknown: '2.32',
      sent: '0.00',
      approved: '0.00',
      owed: '7.72',
      fees: '0.23',
    })
    expect(described.imports[0]).to.include({ importedBy: 'officer', approvedBy: 'manager', rulesHash: hash })
    const files = ledgerReportFiles(described)
    expect(JSON.parse(files.get('report.json') ?? '')).to.deep.equal(described)
    expect(files.get('report.csv'))
      .to.contain('Total,,Paid,1,4500.00,KES,34.75,\r\n')
      .and.contain('Total,,Fees,,29.50,KES,0.23,')
    expect(files.get('report.html')).to.contain('34.75 USD').and.contain('=&lt;b&gt;May')
    for (const text of files.values()) {
      expect(text).to.contain(hash).and.contain('Central Bank').and.contain('rounded half up')
      expect(text).not.to.match(/Amina|HH-|7120000|Garissa/)
    }
  })

  it('shows an unknown fee or rate as unknown, in every total that it is part of', () => {
    world.pay(people, { purpose: 'April', day: '2026-04-20' })
    world.pay(people)
    world.rate('1 USD = 100 KES')
    answer(1, 'Paid,10', 'Paid,', 'Paid,10')
    answer(2, 'Paid,10', 'Paid,10', 'Paid,10')
    const described = report({ currency: 'USD' })
    expect(described.converted).to.include({ paid: null, fees: null })
    expect(described.totals[0]).to.include({ fees: null })
    expect(described.peoplePaid).to.equal(3)
    const table = ledgerReportFiles(described).get('report.csv')
    expect(table).to.contain('Total,,Paid,6,11600.00,KES,unknown,').and.contain('Total,,Fees,,unknown,KES,unknown,')
    expect(table).to.contain('unknown for 1 payment; 20 KES for the others').and.contain('unknown for 2026-04-20')
    expect(report({ from: '2026-05-04', currency: 'USD' }).converted).to.include({ paid: '58.00', fees: '0.30' })
    stateFees(store, { number: 1, amount: '2 USD', source: 'invoice 17', by: 'officer', at })
    expect(report({ to: '2026-05-04', currency: 'USD' }).converted).to.include({ paid: null, fees: '2.00' })
    expect(() => report({ purpose: 'June' })).to.throw('no approved import')
    eraseBefore(store, '2026-05-01', at)
    expect(report().totals[0]?.figures.paid).to.deep.equal({ payments: null, amount: null, converted: null })
  })

  it('rounds each import half up, and adds currencies up', () => {
    world.rate('1 USD = 200 KES')
    world.rate('1 UGX = 0.00025 USD')
    world.pay(['A,0712000001,1'], { purpose: 'One' })
    world.pay(['A,0712000001,1'], { purpose: 'Two' })
    world.pay(['B,0772000001,40019'], { template: readTemplate('mobile-money', { country: 'UG', currency: 'UGX' }) })
    const described = report({ currency: 'USD' })
    expect(described.imports.map(({ figures }) => figures.sent.converted)).to.deep.equal(['0.01', '0.01', '10.00'])
    expect(ledgerReportFiles(described).get('report.csv')).to.contain('"Sent, no answer yet, all currencies",,,,10.02,')
  })

  it('owes a refused payment once, until another one takes its place', () => {
    const owed = () => report({ purpose: 'may' }).totals[0]?.figures.owed.amount
    world.pay(people)
    answer(1, 'Paid,', 'Failed,', 'Failed,')
    const retry = world.add(people, { retry: true })
    expect(owed()).to.equal('1300.00')
    approve(store, retry, 'manager', at)
    expect(owed()).to.equal('1300.00')
    answer(1, 'Paid,', 'Failed,', 'Paid,') // paid after all, so its retry stays behind
    send(store, retry, at)
    expect(owed()).to.equal('0.00')
    answer(retry, 'Failed,')
    expect(owed()).to.equal('1000.00')
  })

  it("has a bank's charges, and what it kept of returned money", () => {
    const ids = payByBank(
      store,
      [10, 20, 30].map(n => `P${n},Household,${iban(n)},100`),
    ).payments.map(({ id }) => id)
    const [a = '', b = '', c = ''] = ids
    const charge = (amount: string) => `<Rcrd><Amt Ccy="EUR">${amount}</Amt></Rcrd>`
    const take = (...entries: string[]) =>
      applyBankFile(store, [Buffer.from(statementFile(statement({ from: 0, to: 0, entries })))])
    const booked = entry(-200, [
      { id: a, amount: 100, more: `<Chrgs>${charge('0.20')}${charge('0.05')}</Chrgs>` },
      {
        id: b,
        amount: 100,
        more: `<Chrgs><TtlChrgsAndTaxAmt Ccy="EUR">1.00</TtlChrgsAndTaxAmt>${charge('1')}</Chrgs>`,
      },
    ])
    take(booked)
    expect(report().imports[0]?.fees).to.deep.include({ isComplete: false, missing: 1 })
    const alone = entry(-100, [{ id: c, amount: 100 }]).replace(
      '<NtryDtls>',
      `<Chrgs>${charge('0.40')}</Chrgs><NtryDtls>`,
    )
    for (let copy = 0; copy < 2; copy++) take(booked, alone, entry(97, [{ id: b, amount: 97 }]))
    expect(report().totals[0]?.fees).to.equal('4.65')
  })

  it('has the screening record as counts, with service and day', () => {
    world.pay(people, { template: { ...readTemplate('mobile-money'), screening: '/watchman.json' } })
    const table = () => ledgerReportFiles(report()).get('report.csv')
    expect(table()).to.contain('required, but the ledger has no record of it')
    const check = { at, service: 'Watchman', version: 'v1', result: 'clear', problem: '' } as const
    for (const payment of paymentsOf(store, 1).slice(1)) keepCheck(store, payment, 'May', { ...check, matches: [] })
    expect(table()).to.contain('2 clear, 1 not checked; by Watchman (v1), 2026-06-30')
  })
})
