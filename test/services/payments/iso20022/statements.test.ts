import { heardOf } from '@nexus/payments/store/heard'
import { type Payment, paymentsOf } from '@nexus/payments/store/ledger'
import { reconcile } from '@nexus/payments/transfers/iso20022/reconcile'
import { takeDecisions } from '@nexus/payments/transfers/replies/decisions'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { applyBankFile } from '../../../../services/payments/src/transfers/iso20022/results.ts'
import { at, iban, newLedger, payByBank } from './bank-world.ts'
import { entry, type Page, paid, statement, statementFile } from './statement-world.ts'

describe('statements as banks write them', () => {
  let store: Store
  let ids: string[]
  let group: string
  beforeEach(() => {
    store = newLedger()
    const { payments, files } = payByBank(
      store,
      [1, 2, 3].map(n => `R${n},Household ${n},${iban(n)},450.50`),
    )
    ids = payments.map(({ id }) => id)
    group = /<PmtInfId>(.*?)</.exec(files[0]?.text ?? '')?.[1] ?? ''
  })
  afterEach(() => store.close())
  const read = (text: string) => applyBankFile(store, [Buffer.from(text)])
  const states = () => paymentsOf(store, 1).map(({ state }) => state)
  const compare = (...files: string[]) =>
    reconcile(
      store,
      files.map(text => [Buffer.from(text)]),
      Date.parse(at),
    )
  const all = (account = '') => ids.map((id, n) => paid(id, 450.5, account && iban(n + 1)))
  const day = (more: Partial<Page> = {}) => statement({ from: 10_000, to: 8_648.5, entries: all(), ...more })

  const forms: Record<string, () => string> = {
    'with another account in the same file': () =>
      statementFile(statement({ from: 5, to: 5, account: iban(99) }), day()),
    'with the approved accounts': () => statementFile(day({ entries: all('named') })),
    'with our ID in another field': () =>
      statementFile(day({ entries: ids.map(id => entry(-450.5, [{ instruction: id, amount: 450.5 }])) })),
    'with all payments booked as one sum': () => statementFile(day({ entries: [entry(-1_351.5, [], group)] })),
    'with one entry that has each payment': () =>
      statementFile(
        day({
          entries: [
            entry(
              -1_351.5,
              ids.map(id => ({ id, amount: 450.5 })),
              group,
            ),
          ],
        }),
      ),
    'with two documents in one file': () =>
      statementFile(statement({ from: 10_000, to: 9_549.5, entries: all().slice(0, 1) })) +
      statementFile(statement({ from: 9_549.5, to: 8_648.5, entries: all().slice(1), id: '2' })),
    'with two pages': () =>
      statementFile(
        statement({ from: 10_000, to: 9_549.5, entries: all().slice(0, 1), page: 1, codes: ['OPBD', 'ITBD'] }),
        statement({ from: 9_549.5, to: 8_648.5, entries: all().slice(1), page: 2, codes: ['ITBD', 'CLBD'] }),
      ),
    'with two pages that both have the balances of the whole': () =>
      statementFile(day({ entries: all().slice(0, 1), page: 1 }), day({ entries: all().slice(1), page: 2 })),
    'after an empty line': () => `\r\n${statementFile(day())}`,
    'with a second currency of the account': () =>
      statementFile(day(), statement({ from: 70, to: 70, currency: 'USD', id: '9' })),
  }
  for (const [form, text] of Object.entries(forms))
    it(`are read ${form}`, () => {
      expect(read(text())).to.include({ changed: 3, problemCount: 0 })
      expect(states()).to.deep.equal(['paid', 'paid', 'paid'])
      const [report] = compare(text(), text())
      expect(report).to.deep.include({ closing: 864_850n, sent: { count: 3, total: 135_150n }, problems: [] })
      expect(compare(text()).flatMap(({ problems }) => problems)).to.deep.equal([])
    })

  it('can use one number each day, and one that is missing is named even if nothing was left of it', () => {
    const days = [
      statement({ from: 10_000, to: 9_549.5, entries: all().slice(0, 1), id: '0001', sequence: 1 }),
      statement({ from: 9_549.5, to: 9_549.5, id: '0001', sequence: 2, day: '2026-05-05' }),
      statement({ from: 9_549.5, to: 8_648.5, entries: all().slice(1), id: '0001', sequence: 3, day: '2026-05-06' }),
    ].map(text => statementFile(text))
    for (const text of days) read(text)
    expect(compare(...days)[0]).to.deep.include({ closing: 864_850n, problems: [] })
    expect(compare(...days.toSpliced(1, 1))[0]?.problems).to.deep.equal([
      'a statement is missing between 2026-05-04 and 2026-05-06: download it too',
    ])
  })

  it('owe the money again that came back less a fee, and book the fee', () => {
    const back = (amount: number) =>
      entry(amount, [{ id: ids[2] ?? '', amount, more: '<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>' }])
    const files = [
      statementFile(day()),
      statementFile(statement({ from: 8_648.5, to: 9_084, entries: [back(435.5)], id: '2', day: '2026-05-08' })),
    ]
    for (const text of files) expect(read(text).problems).to.deep.equal([])
    expect(states()).to.deep.equal(['paid', 'paid', 'refused'])
    expect(heardOf(store, ids[2] ?? '').at(-1)).to.deep.include({
      ...{ said: 'returned', fee: '1500', receipt: 'B17', day: '2026-05-04' },
    })
    expect(compare(...files)[0]).to.deep.include({
      returned: { count: 1, total: 45_050n },
      fees: { count: 1, total: 1_500n },
      others: { count: 0, total: 0n },
      problems: [],
    })
    // Less than half may be a fee that the bank gives back.
    const small = statementFile(
      statement({ from: 9_084, to: 9_089, entries: [back(5).replace(ids[2] ?? '', ids[0] ?? '')] }),
    )
    expect(read(small).problems[0]).to.contain('5.00 EUR instead of 450.50 EUR')
    expect(states()[0]).to.equal('paid')
  })

  it('show a payment to another account than the approved one, which waits for the bank or two people', () => {
    const text = statementFile(statement({ from: 10_000, to: 9_549.5, entries: [paid(ids[0] ?? '', 450.5, iban(66))] }))
    expect(read(text).problems[0]).to.contain(`${ids[0]}: paid to another account than the approved one`)
    expect(states()).to.deep.equal(['unknown', 'sent', 'sent'])
    expect(compare(text)[0]?.problems[0]).to.contain('another account')
    decide(`${ids[0]},paid,the bank moved the account,Officer,Manager`)
    expect(states()[0]).to.equal('paid')
    expect(read(text.replace('18:00', '19:00'))).to.include({ changed: 0, problemCount: 0 })
    expect(states()[0]).to.equal('paid')
  })

  const decide = (...rows: string[]) =>
    takeDecisions(store, Buffer.from(['Payment,Result,Reason,By,Approved by', ...rows].join('\n')))

  it('can be settled by hand, by two people and with a reason', () => {
    const [first, second] = ids
    const { problems, changed } = decide(
      `${first},unpaid,letter of 3 May,Officer, officer`,
      `${first},unpaid,,Officer,Manager`,
      `${first},perhaps,letter of 3 May,Officer,Manager`,
      `N123,unpaid,letter of 3 May,Officer,Manager`,
      `${second},unpaid,letter of 3 May,Officer,Manager`,
    )
    expect([problems.length, changed]).to.deep.equal([4, 1])
    const [, found] = paymentsOf(store, 1) as [Payment, Payment]
    expect(found).to.include({ state: 'refused', reason: 'letter of 3 May (Officer, Manager)' })
    expect(states()).to.deep.equal(['sent', 'refused', 'sent'])
    // The bank books it after all: nobody can tell who is right, so the person is not paid again.
    expect(read(statementFile(day())).problems).to.have.length(1)
    expect(states()).to.deep.equal(['paid', 'paid', 'paid'])
    decide(`${second},unpaid,the bank took it back on 9 May,Officer,Manager`)
    expect(states()[1]).to.equal('refused')
  })
})
