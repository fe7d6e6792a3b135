import { reconcile } from '@nexus/payments/transfers/iso20022/reconcile'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { applyBankFile } from '../../../../services/payments/src/transfers/iso20022/results.ts'
import { at, bankAnswers, iban, newLedger, payByBank } from './bank-world.ts'

const DAY = 86_400_000
/** Paid, refused, paid without an answer, paid after three days, and returned after a week. */
const people = [0, 1, 3, 5, 7].map(n => `P${n},Household ${n},${iban(100 + n)},${n + 1}.10`)

describe('the ledger beside statements of the bank', () => {
  let store: Store
  let statements: string[]
  let all: string[]
  before(() => {
    const answers = bankAnswers(people, 9)
    all = answers.map(({ text }) => text)
    statements = answers.filter(({ name }) => name.includes('statement')).map(({ text }) => text)
  })
  beforeEach(() => {
    store = newLedger()
    payByBank(store, people)
  })
  afterEach(() => store.close())

  const bytes = (text: string) => [Buffer.from(text)]
  const compare = (texts: readonly string[], now = Date.parse(at)) => {
    const [found, ...more] = reconcile(store, texts.map(bytes), now)
    expect(more).to.deep.equal([])
    return found ?? expect.fail('no account')
  }

  it('agrees to the last cent when all is read, whatever the order, and however often a statement comes', () => {
    for (const text of all) applyBankFile(store, bytes(text))
    const found = compare([...statements].reverse().concat(statements))
    expect(found).to.deep.include({
      ...{
        from: '2026-01-01',
        to: '2026-01-09',
        opening: 1_000_000_000n,
        closing: 999_998_870n,
        problems: [],
        open: [],
      },
      sent: { count: 4, total: 1_940n }, // 1.10 + 4.10 + 6.10 + 8.10
      returned: { count: 1, total: 810n },
      others: { count: 0, total: 0n },
      paid: { count: 3, total: 1_130n },
      paidElsewhere: { count: 0, total: 0n },
    })
  })

  it('says what was sent and has no answer, by age', () => {
    const [first = ''] = statements
    applyBankFile(store, bytes(first))
    for (const [days, name] of [
      [0, 'up to 2 days'],
      [2.9, 'up to 2 days'],
      [3, '3 to 7 days'],
      [8, '8 to 30 days'],
      [400, 'more than 30 days'],
    ] as const)
      expect(compare([first], Date.parse(at) + days * DAY).open, `${days}`).to.deep.equal([
        { days: name, count: 2, total: 820n }, // refused, and paid later: no statement has them
      ])
  })

  it('names what does not add up', () => {
    const [first = ''] = statements
    const unread = compare(statements).problems
    expect(unread).to.have.length(1)
    expect(unread[0]).to.contain('news of payments (4)')
    for (const text of all) applyBankFile(store, bytes(text))
    expect(compare(statements.toSpliced(3, 1)).problems).to.deep.equal([
      'a statement is missing between 2026-01-03 and 2026-01-05: download it too',
    ])
    const [, entry = ''] = /(<Ntry>.*?<\/Ntry>)/s.exec(first) ?? []
    const [twice = '', more] = compare([first.replace(entry, entry + entry), ...statements.slice(1)]).problems
    expect(twice).to.contain('its entries lead to 9,999,985.60 EUR instead of 9,999,986.70 EUR')
    expect(more).to.match(/^N\w{19}: left the account 2 times/)
  })

  it('counts other entries of the account, with part of an entry', () => {
    for (const text of all) applyBankFile(store, bytes(text))
    const [first = ''] = statements
    const fee = first.replace(/<Ntry><Amt Ccy="EUR">1\.10</, '<Ntry><Amt Ccy="EUR">1.35<')
    const { others, sent } = compare([fee])
    expect(others).to.deep.equal({ count: 1, total: -25n })
    expect(sent.total).to.equal(1_330n)
  })

  it('needs statements', () => {
    for (const text of all.filter(one => !/camt\.053/.test(one)))
      expect(() => compare([text])).to.throw('give the statements of the account')
  })
})
