import { createHash } from 'node:crypto'
import { findingText } from '@nexus/payments/formats/finding'
import { readTemplate } from '@nexus/payments/formats/template'
import { invite, join } from '@nexus/payments/store/approvers'
import { hear } from '@nexus/payments/store/heard'
import { importOf, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import {
  approveImport,
  checkApproval,
  markApproved,
  rejectImport,
  rejectionReason,
} from '@nexus/payments/transfers/approval'
import { currentRules, rulesHistory } from '@nexus/payments/transfers/rules/adopt'
import { approve, send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { MONTHLY_LIMIT, noon, programme } from './programme-world.ts'

const at = noon('2026-05-04')
const IN_KENYA = "// Personal data goes only to providers in Kenya.\nprovider.country == 'KE'\n"

describe("a programme's rules (INV-PAY-40)", () => {
  let store: Store
  let world: ReturnType<typeof programme>
  beforeEach(() => {
    store = openLedger(null)
    world = programme(store)
  })
  afterEach(() => store.close())
  const findings = (number: number, day = '2026-05-04') => checkApproval(store, number, noon(day)).findings
  const brokenRows = (number: number, day?: string) =>
    findings(number, day).flatMap(({ rows, problem }): (number | string)[] => (problem === null ? rows : [problem]))

  it('add up a month across purposes and currencies, to the cent, by ID or by number', () => {
    world.adopt(MONTHLY_LIMIT)
    world.rate('1 USD = 130 KES')
    world.rate('1 UGX = 0.00025 USD')
    const uganda = readTemplate('mobile-money', { country: 'UG', currency: 'UGX' })
    world.pay(['0012,0772000001,200000', 'B,0772000002,200000'], { purpose: 'Flood', template: uganda }) // 50 USD each
    world.pay(['12,0712000001,6500', 'B,0712000002,6500', 'C,0712000003,26000'], { purpose: 'Rent' })
    const number = world.add(['12,0712000009,13000.01', 'B,0712000002,13000', 'other ID,0712000003,0.01'])
    expect(brokenRows(number)).to.deep.equal([2, 4])
    expect(checkApproval(store, number, at).rates.map(({ rate }) => rate)).to.have.members(['130', '0.00025'])
    world.rate('1 USD = 130.01 KES', '2026-06')
    expect(brokenRows(number, '2026-06-01')).to.deep.equal([])
  })

  it('count approved, sent, paid and unknown payments, and no refused ones', () => {
    world.adopt("// At most 150.\nhousehold.month <= money('150 KES')")
    const people = [1, 2, 3, 4, 5].map(n => `P${n},071200000${n},100`)
    world.pay(people.slice(0, 4), { purpose: 'Flood' })
    for (const [n, said] of (['settled', 'unknown', 'refused'] as const).entries())
      hear(store, paymentsOf(store, 1)[n]?.id ?? '', { said, source: 'test' })
    // Approved in April and not sent: it can still leave in May.
    approve(store, world.add(people.slice(4), { purpose: 'April' }), 'manager', noon('2026-04-30'))
    expect(brokenRows(world.add(people))).to.deep.equal([2, 3, 5, 6])
  })

  it('count an ID that was typed again as the same household', () => {
    world.adopt("// At most 150.\nhousehold.month <= money('150 KES')")
    world.pay(['hh-3,0712000001,100'], { purpose: 'Flood' })
    const number = world.add(['HH-3,0712000002,100', 'HH 03,0712000003,100', 'HH-30,0712000004,100'])
    expect(brokenRows(number)).to.deep.equal([2, 3])
  })

  it('count a wave on its day, and the days around a payment', () => {
    world.pay(['A,0712000001,100'], { purpose: 'Wave', day: '2026-04-28', firstDay: '2026-05-05' })
    world.pay(['B,0712000002,100'], { purpose: 'April', day: '2026-04-28' })
    const number = world.add(['A,0712000001,100', 'B,0712000002,100'])
    for (const [period, rows] of [
      ['month', [2]],
      ['year', [2, 3]],
      ['days(7)', [2, 3]],
      ['days(6)', [2]],
      ['days(1)', []],
    ] as const) {
      world.adopt(`// At most 150.\nhousehold.${period} <= money('150 KES')`)
      expect(brokenRows(number), period).to.deep.equal(rows)
    }
  })

  it('stop every way of approving, also of the second of two imports that each pass alone', () => {
    world.adopt(MONTHLY_LIMIT)
    world.rate('1 USD = 130 KES')
    const first = world.add(['A,0712000001,20000'])
    const second = world.add(['A,0712000001,20000'], { purpose: 'Flood' })
    const draft = world.add(['A,0712000001,20000'], { purpose: 'Draft', by: 'AI agent x', isAgent: true })
    expect([first, second, draft].flatMap(number => findings(number))).to.deep.equal([])
    expect(approveImport(store, { number: draft, by: 'one', at, hasLogin: true })).to.equal('needs-another')
    expect(approveImport(store, { number: first, by: 'manager', at, hasLogin: false })).to.equal('approved')
    const message = 'Breaks the rule "No household gets more than 200 USD a month." (row 2)'
    for (const number of [second, draft]) {
      expect(() => approve(store, number, 'manager', at)).to.throw(message)
      expect(() => markApproved(store, number, 'manager', at)).to.throw(message)
      expect(() => approveImport(store, { number, by: 'manager', at, hasLogin: true })).to.throw(message)
      expect(() => send(store, number, at)).to.throw('needs a second person')
    }
    expect(importOf(store, first).rulesHash).to.equal(createHash('sha256').update(MONTHLY_LIMIT).digest('hex'))
  })

  it('say no if a rate is unknown: that of another day does not count', () => {
    world.adopt(MONTHLY_LIMIT)
    world.rate('1 USD = 130 KES', '2026-05-03')
    const number = world.add(['A,0712000001,1'])
    expect(() => approve(store, number, 'manager', at)).to.throw('no exchange rate between USD and KES for 2026-05-04')
    world.rate('1 USD = 0.001 KES', '2026-05-04')
    expect(brokenRows(number)).to.deep.equal([2])
    world.rate('1 USD = 130 KES', '2026-05-04')
    expect(approve(store, number, 'manager', at)).to.have.length(1)
  })

  it('know where a provider is, and say no if its template is silent', () => {
    const to = (providerCountry?: string) =>
      findings(
        world.add(['A,0712000001,1'], {
          template: readTemplate('mobile-money', providerCountry ? { providerCountry } : {}),
        }),
      ).map(findingText)
    world.adopt(IN_KENYA)
    expect(to('KE')).to.deep.equal([])
    expect(to('GB')).to.deep.equal(['Breaks the rule "Personal data goes only to providers in Kenya."'])
    world.adopt("// Not to Britain.\nprovider.country != 'GB'")
    expect(to().join()).to.contain('the template does not say where the provider is')
  })

  it('see the payment and the list, and take an error for no', () => {
    const number = world.add(['1,0712000001,100', 'B,0733000002,300'])
    const holds = (expression: string) => world.adopt(`// Rule\n${expression}`) && findings(number).length === 0
    expect(holds("batch.people == 2 && batch.total == money('400 KES') && batch.purpose == 'May'")).to.equal(true)
    expect(holds("payment.currency == 'KES' &&\n  !payment.isRetry && payment.to.startsWith('+254')")).to.equal(true)
    expect(holds("payment.amount + money('1 KES') > money('101 KES')")).to.equal(false)
    expect(holds('batch.isScreened')).to.equal(false)
    expect(holds('int(household.id) > 0')).to.equal(false)
    expect(findings(number)).to.have.nested.property('[0].rows[0]', 3)
  })

  it('are checked when they are adopted, and a change records who made it', () => {
    world.adopt(`# Version 1\r\n${MONTHLY_LIMIT}\r\n// Two\r\n// lines.\r\n\r\ntrue`)
    for (const [text, message] of [
      [`${IN_KENYA}// Limit\nhousehold.mnth <= money('1 USD')`, 'line 3: rule "Limit": unknown field household.mnth'],
      ['// Limit\nhousehold.month <= 200', "Write amounts like money('200 USD')"],
      ["// Limit\nhousehold.month <= money('200 USX')", 'unknown currency "USX"'],
      ["// Limit\nhousehold.month <= money('200,50 USD')", 'invalid amount'],
      ['// Limit\nhousehold.month', 'must give true or false'],
      ["// Place\nprovider.country != 'Somalia'", "is never 'Somalia'"],
      ['// Place\nprovider.country == ‘KE’', 'Use straight quotes'],
      ['// Two rules\ntrue\nfalse', 'rule "Two rules"'],
      [`// Forgotten\n\n${IN_KENYA}`, '"Forgotten" has no rule below it'],
      ['true', 'needs its sentence'],
      ['', 'there is no rule'],
    ] as const)
      expect(() => world.adopt(text), text).to.throw(message)
    expect(currentRules(store)?.sentences).to.deep.equal(['No household gets more than 200 USD a month.', 'Two lines.'])
    world.adopt(IN_KENYA, 'deputy')
    world.adopt(IN_KENYA, 'nobody')
    expect(rulesHistory(store).map(({ adoptedBy }) => adoptedBy)).to.deep.equal(['director', 'deputy'])
  })

  it('take only rates that have one reading, a day and a source', () => {
    for (const rate of ['130', '1 USD = 3,700 UGX', '1 USD = 0 KES', '1 USD = 1 USD'])
      expect(() => world.rate(rate), rate).to.throw('invalid rate')
    expect(() => world.rate('1 USD = 130 KES', '2026-02-30')).to.throw('invalid day')
  })

  it('leave it to a second person to reject an import, with a reason', () => {
    const number = world.add(['A,0712000001,100'])
    const reject = (by: string, reason: string, hasLogin = false) =>
      rejectImport(store, { number, by, at, reason, hasLogin })
    expect(() => reject('Officer', 'wrong')).to.throw('by somebody else')
    expect(() => reject('manager', ' ')).to.throw('why import 1 is rejected')
    join(store, invite(store, 'manager', at), at)
    expect(() => reject('manager', 'wrong')).to.throw('with a login')
    reject('manager', "April's amounts", true)
    expect(rejectionReason(store, number)).to.equal("April's amounts")
    expect(() => approve(store, number, 'director', at)).to.throw('manager rejected import 1')
    const wrong = world.add(['A,0712000001,190'])
    approve(store, wrong, 'director', at)
    rejectImport(store, { number: wrong, by: 'officer', at, reason: 'a typo', hasLogin: true })
    expect(() => send(store, wrong, at)).to.throw(`officer rejected import ${wrong}`)
    const again = world.pay(['A,0712000001,100'])
    expect(() => rejectImport(store, { number: again, by: 'x', at, reason: 'late', hasLogin: true })).to.throw(
      'was sent',
    )
  })
})
