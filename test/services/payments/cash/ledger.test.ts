import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describeLedger } from '@nexus/payments/accounts/report/describe'
import { ledgerReportFiles } from '@nexus/payments/accounts/report/files'
import { newSecret, type Report } from '@nexus/payments/formats/cash/documents'
import { splitDocument } from '@nexus/payments/formats/cash/qr-parts'
import { attempt, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { takeComplaint } from '@nexus/payments/transfers/cash/complaints'
import { leaveUnpaidToEscrow, retriedWarnings } from '@nexus/payments/transfers/cash/escrow'
import { releaseLists } from '@nexus/payments/transfers/cash/issue'
import { addCell } from '@nexus/payments/transfers/cash/office'
import { addList, bookTitle, makeReport, record } from '@nexus/payments/transfers/cash/phone'
import { closeCell, takeFiles } from '@nexus/payments/transfers/cash/reports'
import { textVouchers, voucherSlips } from '@nexus/payments/transfers/cash/vouchers'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { send } from '@nexus/payments/transfers/send'
import type { Deliver } from '@nexus/runtime/notify/sms'
import { expect } from 'chai'
import { applyResults } from '../../../../services/payments/src/transfers/replies/results.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { AT, act, NOW, type Office, openOffice, phones, wording } from './world.ts'

const permutations = <T>(all: T[]): T[][] =>
  all.length < 2 ? [all] : all.flatMap((one, n) => permutations(all.toSpliced(n, 1)).map(rest => [one, ...rest]))

describe('cash in the ledger', () => {
  let office: Office
  let north: ReturnType<Office['cashier']>
  beforeEach(() => {
    office = openOffice()
    office.issue()
    north = office.cashier().release()
  })
  afterEach(() => office.store.close())
  const refusal = (number: number) =>
    Buffer.from(
      `Reference,paymentID,Status,Amount\n${`${paymentsOf(office.store, number)[0]?.id},`.repeat(2)}Failed,100`,
    )

  it('INV-CASH-3: gives the same states for late, repeated and forked reports in every order', () => {
    const clone = office.cashier().release()
    north.pay(0)
    const early = north.report()
    north.pay(1)
    north.end(100)
    clone.pay(0, NOW + 1)
    const cases = [
      { reports: [early, north.report()], states: 'paid paid refused sent', paidOut: '200.00' },
      { reports: [early, north.report(), clone.report()], states: 'paid paid unknown sent', paidOut: '300.00' },
    ]
    for (const { reports, states, paidOut } of cases)
      for (const order of permutations(reports))
        attempt(office.store, true, () => {
          office.read(...order, ...order)
          expect([office.states(), office.status().cash.paidOut]).to.deep.equal([states, paidOut])
        })
  })

  it('frees nobody while the cash is short by a voucher, as after a restored phone', () => {
    north.end(200)
    office.read(north.report())
    expect([office.states(), office.importList('mobile-money')]).to.deep.equal(['unknown unknown unknown sent', 0])
    north.end(201)
    office.read(north.report())
    expect(office.states()).to.equal('refused refused refused sent')
    expect(office.status().problems.join()).to.contain('99 KES short')
  })

  it('believes no payment without its voucher, no other phone and no changed report', () => {
    north.pay(0)
    expect(() => office.read(makeReport(phones.South, north.book))).to.throw('did not sign')
    north.book.log.push({ kind: 'pay', at: NOW, number: 2, code: '0'.repeat(28) })
    const text = JSON.stringify(north.report())
    const texts = [text.replace('"number":2', '"number":3'), text.slice(0, 99), text]
    const { refused } = takeFiles(
      office.store,
      texts.map((text, n) => ({ name: `${n}`, text })),
      AT,
    )
    expect(refused.map(({ source }) => source)).to.deep.equal(['0', '1'])
    expect(office.states()).to.equal('paid unknown unknown sent')
  })

  it('INV-CASH-4: lets no expiry, table, decision or other provider take a voucher from its cell', () => {
    expect(office.status('2027-03-01').stage).to.equal('overdue')
    expect(() => send(office.store, 1, AT)).to.throw('paid in cash')
    expect(() => applyResults(office.store, 1, refusal(1))).to.throw('signed report')
    expect(office.decide(0, 'unpaid')).to.contain('can still pay')
    expect(() => office.issue({ expires: '2027-02-20' })).to.throw('cannot change')
    expect(() => addCell(office.store, 'north', JSON.stringify(phones.South.enrolment), act)).to.throw('another phone')
    expect([office.importList('mobile-money'), office.importList('cash', ['South'])]).to.deep.equal([0, 0])
  })

  it('INV-CASH-1: moves a household once its cell has handed it back', () => {
    north.pay(1)
    const handBack = (number: number) => record(north.book, { kind: 'hand-back', at: NOW, number })
    expect([handBack(1), handBack(2), north.pay(0)]).to.deep.equal([null, 'already-paid', 'handed-back'])
    office.read(north.report())
    expect(office.importList('cash', ['South', 'South', 'South'])).to.equal(1)
    office.issue({ number: 2 })
    const south = office.cashier('South', 2).release()
    expect([south.pay(north.vouchers[0]), south.pay(0)]).to.deep.equal(['unknown-code', 'pay'])
    office.read(south.report())
    expect([office.states(), office.states(2)]).to.deep.equal(['refused paid sent sent', 'paid'])
  })

  it('INV-CASH-4: lets a closed cell prove payments, and free nobody', () => {
    north.pay(0)
    north.end(200)
    closeCell(office.store, 'North', act)
    expect(office.states()).to.equal('unknown unknown unknown sent')
    expect(() => north.release()).to.throw('closed')
    office.read(north.report())
    expect([office.states(), office.importList('mobile-money')]).to.deep.equal(['paid unknown unknown sent', 0])
  })

  it('stops a second retry when a late report shows the payment, and names a retry that has left', () => {
    north.pay(0)
    north.pay(1)
    closeCell(office.store, 'North', act)
    for (const index of [0, 1]) office.decide(index, 'unpaid')
    office.importList('mobile-money')
    send(office.store, 2, AT)
    applyResults(office.store, 2, refusal(2))
    expect(office.importList('mobile-money')).to.equal(1)
    expect(office.read(north.report()).join()).to.contain('may have the money twice')
    expect(send(office.store, 3, AT).payments).to.deep.equal([])
    expect(office.status().problems).to.have.length(1)
  })

  it('INV-CASH-6: retries a household itself or leaves it to the escrow, never both', () => {
    north.pay(2)
    north.end(200)
    office.read(north.report())
    closeCell(office.store, 'South', act)
    office.importList('mobile-money', ['North'])
    const accounts = leaveUnpaidToEscrow(office.store, 1)
    expect(accounts.map(account => account.split('-')[2])).to.deep.equal(['2'])
    expect(retriedWarnings(office.store, 1, accounts).join()).to.contain('retried them: North, voucher 1.')
    expect([office.importList('mobile-money'), office.importList('cash')]).to.deep.equal([0, 0])
  })

  it('keeps a complaint open until two people decide, and no later report overrules them', () => {
    north.pay(0)
    office.read(north.report())
    expect(takeComplaint(office.store, `${north.vouchers[0]}`, act)).to.include({
      person: 'HH-0',
      state: 'paid',
      recordedAt: AT,
    })
    expect(office.status().problems.join()).to.contain('complaint')
    office.decide(0, 'unpaid')
    north.pay(1)
    office.read(north.report())
    expect([office.states(), office.status().problems]).to.deep.equal(['refused paid sent sent', []])
  })

  it('issues the same list after a restore, and the phone refuses a different one', () => {
    const restored = openOffice()
    const forgotten = (expires: string) =>
      attempt(restored.store, true, () => {
        restored.issue({ expires })
        return restored.cashier().release()
      })
    const cashier = forgotten('2027-01-31')
    cashier.pay(0)
    expect(() => addList(cashier.phone, forgotten('2027-02-28').book.list)).to.throw('these vouchers')
    expect(() => restored.read(cashier.report())).to.throw('restored')
    restored.issue({ at: '2027-01-20T00:00:00Z', by: 'another officer' })
    restored.read(cashier.report())
    expect([restored.states(), restored.status().stage]).to.deep.equal(['paid sent sent sent', 'released'])
  })

  it('hands out no voucher for a household that a late report shows as paid, and tells its new cell', () => {
    north.pay(1)
    closeCell(office.store, 'North', act)
    for (const index of [0, 1]) office.decide(index, 'unpaid')
    office.importList('cash', ['South', 'South'])
    office.issue({ number: 2 })
    const south = office.cashier('South', 2)
    expect(office.status().retried).to.equal(2)
    office.read(north.report())
    const slips = voucherSlips(office.store, office.issued('South', 2), wording)
    expect(slips.map(({ heading }) => heading)).to.deep.equal([`#1 · Relief · ${bookTitle(south.book)}`])
    expect(bookTitle(south.book)).to.equal(`flood ${south.book.id.slice(0, 4).toUpperCase()}`)
    const warnings = () =>
      releaseLists(office.store, { ...act, number: 2, cells: [], approvedBy: 'manager' })[0]?.warnings
    expect(warnings()?.join()).to.contain('South must hand back voucher 2')
    record(south.book, { kind: 'hand-back', at: NOW, number: 2 })
    office.read(south.report())
    expect([warnings(), office.importList('mobile-money')]).to.deep.equal([[], 0])
  })

  it('lets no decision overrule a report that the household has not disputed since', () => {
    const complain = () => takeComplaint(office.store, `${paymentsOf(office.store, 1)[0]?.id}`, act)
    north.pay(0)
    north.pay(1)
    closeCell(office.store, 'North', act)
    complain()
    office.decide(1, 'unpaid')
    office.read(north.report())
    expect(office.decide(0, 'unpaid')).to.contain('reported this voucher as paid')
    expect(office.decide(1, 'unpaid')).to.include({ hasMoved: false, state: 'paid' })
    complain()
    expect(office.decide(0, 'unpaid')).to.include({ state: 'refused' })
  })

  function restoreBeforeMove({ store, cashier, read, importList, issue, states }: Office) {
    const first = cashier()
    first.end(300)
    read(first.report())
    // PostgreSQL skips the numbers of imports that were undone.
    const newest = () => store.get<{ last: number }>('SELECT max(number) AS last FROM imports')?.last ?? 0
    const move = (cell: string) => {
      importList('cash', [cell])
      issue({ number: newest() })
    }
    const south = attempt(store, true, () => {
      move('South')
      return cashier('South', newest()).release()
    })
    south.pay(0)
    const bring = (report: Report) => takeFiles(store, [{ name: 'report', text: JSON.stringify(report) }], AT)
    const byPhone = () =>
      attempt(store, true, () => {
        importList('mobile-money')
        return send(store, newest(), AT)
      })
    bring(makeReport({ ...south.phone, secret: newSecret() }, south.book))
    expect(byPhone, "a stranger's report").not.to.throw()
    expect(bring(south.report()).refused).to.have.length(1)
    for (const retry of [byPhone, () => move('North'), () => leaveUnpaidToEscrow(store, 1)])
      expect(() => attempt<unknown>(store, true, retry)).to.throw('which this ledger lacks')
    attempt(store, true, () => {
      closeCell(store, 'South', act)
      expect(byPhone, 'a closed cell').not.to.throw()
    })
    move('South')
    bring(south.report())
    expect([states(newest()), leaveUnpaidToEscrow(store, 1).length]).to.deep.equal(['paid', 2])
  }

  it('retries no voucher while a cell has a list that a restored ledger lacks', () => restoreBeforeMove(office))

  it('refuses other options for a reported list that a restored ledger lacks', () => {
    const { store, issue, cashier, read, states } = openOffice()
    const cell = attempt(store, true, () => {
      issue()
      return cashier().release()
    })
    cell.pay(0)
    takeFiles(store, [{ name: 'report', text: JSON.stringify(cell.report()) }], AT)
    expect(() => issue({ expires: '2027-02-15' })).to.throw('original options')
    issue()
    read(cell.report())
    expect(states()).to.equal('paid sent sent sent')
    store.close()
  })

  it('tells the donor of cash that is short, paid twice or disputed', () => {
    const clone = office.cashier().release()
    const notes = () =>
      ledgerReportFiles(describeLedger(office.store, { at: AT }))
        .get('report.html')
        ?.match(/(?<=North, import 1: )[^<]+/g)
    north.pay(0)
    north.pay(1)
    office.read(north.report())
    expect(notes()).to.equal(null)
    north.end(70)
    office.read(north.report())
    takeComplaint(office.store, `${north.vouchers[1]}`, act)
    expect(notes()).to.deep.equal(['30 KES short at the final count', '1 open complaint'])
    office.decide(1, 'unpaid')
    clone.pay(0, NOW + 1)
    office.read(clone.report())
    expect(notes()).to.deep.equal([
      '100 KES paid again for vouchers that were paid already',
      '100 KES recorded by the cashier, and found unpaid',
    ])
  })

  async function textCarryAndErase({ store, issued, cashier, states, status, decide }: Office) {
    const own = cashier().release()
    const texts: string[] = []
    const deliver: Deliver = async ({ text }) => {
      texts.push(text)
      return 'sent'
    }
    for (const _ of [1, 2]) await textVouchers(store, [issued('North')], { wording, deliver, knowsCopies: false })
    expect(texts.map(text => own.pay(text))).to.deep.equal(['pay', 'pay', 'pay'])
    const [first = '', ...others] = splitDocument(own.report())
    const bring = (text: string) => takeFiles(store, [{ name: 'scanned', text }], AT)
    expect(bring(others.join('\r\n')).incomplete[0]?.missing).to.deep.equal([1])
    expect(bring(first.slice(0, -40)).refused).to.have.length(1)
    expect([bring(first).taken.length, bring(first).incomplete]).to.deep.equal([1, []])
    takeComplaint(store, `${texts[0]}`, act)
    closeCell(store, 'South', act)
    expect([states(), status().problems.length]).to.deep.equal(['paid paid paid unknown', 1])
    decide(3, 'unpaid')
    eraseBefore(store, '2030', '2030-01-01')
    for (const table of ['sms', 'cash_lists', 'cash_vouchers', 'cash_reports', 'cash_parts', 'cash_complaints'])
      expect(store.all(`SELECT * FROM ${table}`), table).to.deep.equal([])
  }

  it('texts each voucher once, joins QR codes of several trips, and erases it all', () => textCarryAndErase(office))

  it('does the same in PostgreSQL (long)', async () => {
    const database = await startPostgres()
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-cash-'))
    const store = openLedger(database.url, { keyFile: path.join(folder, 'key') })
    try {
      const shared = openOffice(store)
      shared.issue()
      attempt(store, true, () => restoreBeforeMove(shared))
      await textCarryAndErase(shared)
    } finally {
      store.close()
      await database.stop()
      rmSync(folder, { recursive: true })
    }
  })
})
