import { importFees } from '@nexus/payments/store/fees'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { type ReplyRequest, readReply } from '@nexus/payments/transfers/replies/replies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { iban, payByBank } from './iso20022/bank-world.ts'
import { noon, programme } from './programme-world.ts'

const people = ['A,0712000001,4500', '0012,0712000002,4500', 'C,0712000003,4500']
const words = { status: 'Outcome', paid: ['Done'], refused: ['Bounced'] }
const byPhone = { matchBy: 'number', key: 'Payee', ...words } as const
const DATED = 'Payee,Outcome,Amount,Date'
const UNDATED = 'Payee,Outcome,Amount'

describe("any provider's reply (INV-PAY-41)", () => {
  let store: Store
  let world: ReturnType<typeof programme>
  beforeEach(() => {
    store = openLedger(null)
    world = programme(store)
  })
  afterEach(() => store.close())
  const read = (number: number, lines: readonly string[] | Buffer, more: Partial<ReplyRequest> = {}) => {
    const bytes = Buffer.isBuffer(lines) ? lines : Buffer.from(lines.join('\r\n'))
    return readReply(store, { number, bytes, by: 'officer', at: noon('2026-06-30'), ...more })
  }
  const apply = (...args: Parameters<typeof read>) => {
    const outcome = read(...args)
    return outcome.kind === 'applied' ? outcome : expect.fail(outcome.question.message)
  }
  const ask = (...args: Parameters<typeof read>) => {
    const outcome = read(...args)
    return outcome.kind === 'question' ? outcome.question : expect.fail('no question')
  }
  const states = (number: number) => paymentsOf(store, number).map(({ state }) => state)
  const april = () => world.pay(people, { purpose: 'April', day: '2026-04-20' })

  it('asks for columns, then for words, and keeps the answer for the provider', () => {
    april()
    const file = (day: string) =>
      Buffer.from(
        [
          'Relevé des paiements, avril;;;;',
          '',
          'Téléphone;Statut;Montant;Frais;Date',
          `254712000001 - AMINA OTIENO;Réussi;-4 500,00;22,50;${day} 10:15`,
          `0712 000 002;Échoué;0;;${day} 10:15`,
          `712000003;En cours;-4 500,00;;${day} 10:16`,
          'Total;;-9 000,00;;',
        ].join('\r\n'),
      )
    const saved = Buffer.from(`${file('20/04/2026')}`, 'latin1')
    expect(() => read(1, saved)).to.throw('line 1 is not UTF-8 text')
    expect(ask(1, saved, { encoding: 'windows-1252' }).choice).to.include({ key: 'Téléphone' })
    const first = ask(1, file('20/04/2026'))
    expect(first.about).to.equal('columns')
    expect(first.choice).to.deep.include({ matchBy: 'number', key: 'Téléphone', status: 'Statut', fee: 'Frais' })
    expect(first.columns[1]).to.deep.include({ name: 'Statut', samples: ['Réussi', 'Échoué', 'En cours'] })
    expect(first.columns[1]?.words?.[0]).to.deep.equal({ word: 'réussi', rows: 1 })
    expect(ask(1, file('20/04/2026'), { choice: first.choice }).about).to.equal('words')
    const choice = { ...first.choice, paid: ['réussi'], refused: ['ÉCHOUÉ'] }
    apply(1, file('20/04/2026'), { choice, isTrial: true })
    expect(ask(1, file('20/04/2026')).about).to.equal('columns')
    expect(apply(1, file('20/04/2026'), { choice })).to.deep.include({ unmatched: [7], unknownWords: ['en cours'] })
    expect(states(1)).to.deep.equal(['paid', 'refused', 'unknown'])
    expect(importFees(store, 1, 'KES')).to.deep.include({ sums: new Map([['KES', 2250n]]), missing: 1 })

    // 4 May or 5 April: April's file has shown which. C's row can be April's payment, which is still open.
    world.pay(people)
    expect(apply(2, file('04/05/2026')).ambiguous).to.deep.equal([6])
    expect(states(2)).to.deep.equal(['paid', 'refused', 'unknown'])
  })

  it('matches by the ID of a person, or by our reference among other text', () => {
    world.pay(people)
    apply(1, ['Member|Outcome', '12|Done'], {
      choice: { matchBy: 'person', key: 'member', ...words },
      day: '2026-05-04',
    })
    const [a, , c] = paymentsOf(store, 1).map(({ id }) => id)
    const file = ['Text\tOutcome\tAmount', `Relief ${a?.toLowerCase()} May\tDone\tKES 4,500`, `${c}\tDone\t4500 UGX`]
    apply(1, file, { choice: { matchBy: 'reference', key: 'Text', ...words } })
    expect(states(1)).to.deep.equal(['paid', 'paid', 'unknown'])
  })

  it("does not take last year's row with the same reference", () => {
    world.pay(people)
    const [a, b] = paymentsOf(store, 1).map(({ id }) => id)
    const file = ['Ref,Outcome,Date', `${a},Done,04/05/2025`, `${b},Done,04/05/2026`]
    expect(apply(1, file, { choice: { matchBy: 'reference', key: 'Ref', ...words } }).earlier).to.deep.equal([2])
    expect(states(1)).to.deep.equal(['unknown', 'paid', 'unknown'])
  })

  it("reads a bank's table by its accounts", () => {
    payByBank(store, [`A,Household,${iban(10)},450`, `B,Household,${iban(20)},450`])
    apply(1, [DATED, `${iban(20).replace(/.{4}/g, '$& ')},Done,450.00,2030-01-01`], { choice: byPhone })
    expect(states(1)).to.deep.equal(['unknown', 'paid'])
  })

  it("never takes last month's dated file for this month's, also in a new ledger", () => {
    world.pay(people)
    const old = [DATED, '0712000001,Done,4500,2026-04-20']
    expect(() => read(1, old, { choice: byPhone, day: '2026-05-04' })).to.throw('rows of earlier payments: 1')
    const both = [
      ...old,
      '0712000001,Bounced,4500,2026-05-04',
      '0712000002,Done,900,2026-05-04',
      '0712000003,Done,4500,',
    ]
    expect(apply(1, both, { choice: byPhone })).to.deep.include({
      earlier: [2],
      ambiguous: [5],
      problems: [
        "row 4 has the person of the list's row 3 with 900 KES instead of 4,500 KES: ask the provider what was paid before you pay again",
      ],
    })
    expect(states(1)).to.deep.equal(['refused', 'unknown', 'unknown'])
  })

  it("needs the day of a file without dates, and knows last month's however it was saved", () => {
    april()
    world.pay(people)
    const rows = ['0712000001,Done,4500', '0712000002,Done,4500', '0712000003,Done,4500']
    expect(ask(1, [UNDATED, ...rows], { choice: byPhone }).about).to.equal('day')
    // Unread, April's file fits both months.
    expect(() => read(2, [UNDATED, ...rows], { choice: byPhone, day: '2026-05-04' })).to.throw(
      'fit another payment too: 3',
    )
    apply(1, [UNDATED, ...rows], { choice: byPhone, day: '2026-04-20' })
    const saved = [UNDATED, ...rows.toReversed().map(row => `${row.slice(1)}.00`)].map(row => row.replaceAll(',', ';'))
    expect(ask(2, saved).about).to.equal('day')
    expect(() => read(2, saved, { day: '2026-05-04' })).to.throw('fit another payment too: 3')
    expect(states(2)).to.deep.equal(['sent', 'sent', 'sent'])
    const twice = [UNDATED, '0712000001,Done,4500', '0712000001,Bounced,4500', '0712000002,Done,4500']
    expect(apply(2, twice, { day: '2026-05-04' }).ambiguous).to.deep.equal([2, 3])
    expect(states(2)).to.deep.equal(['unknown', 'paid', 'unknown'])
  })

  it("knows last month's rows by their receipts", () => {
    april()
    const old = [`${UNDATED},Receipt`, '0712000001,Done,4500,QA11', '0712000002,Done,4500,QA12']
    apply(1, old, { choice: byPhone, day: '2026-04-20' })
    world.pay(people)
    const outcome = apply(2, [...old.slice(0, 2), '0712000002,Done,4500,QB12'], { day: '2026-05-04' })
    expect([outcome.earlier, states(2)]).to.deep.equal([[2], ['unknown', 'paid', 'unknown']])
  })

  it("reads local signs for money, wide digits and Excel's count of days", () => {
    world.pay(people)
    const file = [
      DATED,
      '0712000001,Done,4500 KSH,46146.42',
      '0712000002,Done,４５００,46146',
      '0712000003,Done,4500,46144',
    ]
    expect(apply(1, file, { choice: byPhone }).earlier).to.deep.equal([4])
    expect(states(1)).to.deep.equal(['paid', 'paid', 'unknown'])
  })

  it('does not guess between two payments, unless their amounts differ', () => {
    world.pay(['A,0712000001,4500', 'B,0712000002,900'], { purpose: 'Rent' })
    world.pay(['A,0712000001,4500', 'B,0712000002,4500'])
    const file = [DATED, '0712000001,Done,4500,2026-05-04', '0712000002,Done,4500,2026-05-04']
    expect(apply(2, file, { choice: byPhone }).ambiguous).to.deep.equal([2])
    expect([states(1), states(2)]).to.deep.equal([
      ['sent', 'sent'],
      ['unknown', 'paid'],
    ])
  })

  it('does not take the refusal of a payment for that of its retry, which would pay twice', () => {
    world.pay(people)
    const file = [DATED, '0712000001,Bounced,4500,2026-05-05']
    apply(1, file, { choice: byPhone })
    world.pay(people, { day: '2026-05-05', retry: true })
    expect(() => read(2, file)).to.throw('no row is clearly about import 2')
    expect(states(2)).to.deep.equal(['sent'])
  })

  it('asks about dates with two readings, and refuses words with two meanings', () => {
    world.pay(people)
    const file = [DATED, '0712000001,Done,4500,05/04/2026']
    expect(ask(1, file, { choice: byPhone }).message).to.contain('can be 2026-04-05 or 2026-05-04')
    expect(ask(1, file, { choice: { ...byPhone, fee: 'Cost' } }).message).to.contain('no column "Cost"')
    expect(() => read(1, file, { choice: { ...byPhone, refused: ['done'] } })).to.throw('only one meaning')
    expect(apply(1, file, { choice: { ...byPhone, dates: 'mdy' } }).states).to.deep.equal({ paid: 1, unknown: 2 })
  })

  const ids = () => paymentsOf(store, 1).map(({ id }) => id)
  /** A row for each payment in turn, after its reference. */
  const referenced = (header: string, ...rows: string[]) => [
    `Reference,Status,Amount,${header}`,
    ...rows.map((row, n) => `${ids()[n % 3]},${row}`),
  ]

  for (const [amounts, expected] of [
    [
      ['-4500', '-4500', '4500'],
      ['paid', 'paid', 'unknown'],
    ],
    [
      ['4500', '-4500', '4500'],
      ['paid', 'unknown', 'paid'],
    ],
    [
      ['-4500', '-4500', '-4500', '4500'],
      ['unknown', 'paid', 'paid'],
    ],
    [
      ['-4500', '4500'],
      ['unknown', 'unknown', 'unknown'],
    ],
  ] as const)
    it(`takes no money that came in for a payment: ${amounts.join(' ')}`, () => {
      world.pay(people)
      const rows = amounts.map((amount, n) => `071200000${(n % 3) + 1},Done,${amount},2026-05-04`)
      expect(apply(1, [DATED, ...rows], { choice: byPhone }).problems[0]).to.contain('opposite sign')
      expect(states(1)).to.deep.equal(expected)
    })

  it('believes neither the refusal of a duplicate nor a payment in another currency', () => {
    world.pay(people)
    const file = referenced(
      'Reason,Currency',
      'Failed,4500,Duplicate transaction reference,KES',
      'Paid,4500,,UGX',
      'Paid,4500,,KSh',
    )
    expect(apply(1, file).problems).to.have.length(2)
    expect(states(1)).to.deep.equal(['unknown', 'unknown', 'paid'])
    apply(1, referenced('Reason', 'Paid,4500,', 'Failed,4500,No such wallet'))
    expect(states(1)).to.deep.equal(['paid', 'refused', 'paid'])
  })

  it('names a payment that the provider made twice, and counts both fees', () => {
    world.pay(people)
    const [a, , c] = ids()
    const file = referenced(
      'Receipt,Fee',
      ...['QA11', 'QA12', 'QA13', 'QA19', 'QA12'].map(receipt => `Paid,4500,${receipt},22`),
    )
    expect(apply(1, file).problems).to.deep.equal([`${a}: paid twice: rows 2, 5. Ask the provider`])
    expect(importFees(store, 1, 'KES').sums.get('KES')).to.equal(8800n)
    const later = apply(1, ['Reference,Status,Amount,Receipt', `${c},Paid,4500,QB13`])
    expect(later.problems.join()).to.contain(`${c}: perhaps paid twice: row 2`)
    for (const { problems, paidTwice } of [later, apply(1, file)])
      expect(paidTwice).to.have.length.above(0).and.deep.equal(problems)
  })

  for (const [phones, expected] of [
    [
      ['254712000001', '254799999999', '2547****0003'],
      ['paid', 'unknown', 'paid'],
    ],
    [
      ['0712000002', '0712000003', '0712000001'],
      ['unknown', 'unknown', 'unknown'],
    ],
    [
      ['0799999999', '0799999999', '0799999999'],
      ['paid', 'paid', 'paid'],
    ],
    [
      ['254712000000', '254713000000', '2.54712E+11'],
      ['paid', 'paid', 'paid'],
    ],
  ] as const)
    it(`compares whole phone numbers, except the payer's: ${phones.join(' ')}`, () => {
      world.pay(people)
      apply(1, referenced('Phone', ...phones.map(phone => `Paid,4500,${phone}`)))
      expect(states(1)).to.deep.equal(expected)
    })

  it('corrects swapped words, but lets no words turn paid into refused', () => {
    world.pay(people)
    const file = referenced('Note', 'S,4500,', 'F,4500,')
    const right = { choice: { paid: ['S'], refused: ['F'] } }
    const swapped = { choice: { paid: ['F'], refused: ['S'] } }
    apply(1, file, swapped)
    expect(states(1)).to.deep.equal(['refused', 'paid', 'unknown'])
    for (const more of [right, right, {}]) {
      expect(apply(1, file, more).problems.join()).to.contain('decisions.csv')
      expect(states(1)).to.deep.equal(['paid', 'unknown', 'unknown'])
    }
    apply(1, file, swapped)
    expect(states(1)).to.deep.equal(['unknown', 'paid', 'unknown'])
  })

  it("finds a fee column of a usual name in the template's form", () => {
    april()
    const rows = paymentsOf(store, 1).map(({ id }) => `${id},Paid,4500,22.50`)
    apply(1, ['Statement', 'Reference,Status,Amount,"Transaction Fee"', ...rows])
    expect(importFees(store, 1, 'KES')).to.deep.include({ sums: new Map([['KES', 6750n]]), missing: 0 })
  })

  it("adds a fee column to the template's form, counts each fee once, and leaves an unclear one unknown", () => {
    world.pay(people)
    const fees = ['"1,250"', '0', '1.250']
    const file = [
      'Reference,Status,Amount,Cost',
      ...paymentsOf(store, 1).map(({ id }, n) => `${id},Paid,4500,${fees[n]}`),
    ]
    expect(apply(1, file).choice).to.equal(null)
    expect(importFees(store, 1, 'KES').missing).to.equal(3)
    apply(1, file, { choice: { fee: 'Cost' } })
    expect(apply(1, file).problems).to.deep.equal(['row 4: the fee is no clear amount in KES, so it stays unknown'])
    expect(importFees(store, 1, 'KES')).to.deep.include({ sums: new Map([['KES', 125000n]]), missing: 1 })
  })
})
