import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { readTemplate, type TableTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { heardOf } from '@nexus/payments/store/heard'
import { attempt, migrations, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { applyResults } from '../../../services/payments/src/transfers/replies/results.ts'
import { asCommand } from '../../support/command-words.ts'

const at = '2026-03-01T00:00:00.000Z'
const template = readTemplate('mobile-money') as TableTemplate // the bundled ones are
const small = { ...template, file: { ...template.file, maxRows: 2 } }

type Row = readonly [id: string, phone: string, amount?: number]
const four: Row[] = [
  ['A', '0712000001'],
  ['B', '0712000002'],
  ['C', '0712000003'],
  ['D', '0712000004'],
]
const changed = (id: string, ...row: [string, number?]): Row[] => four.map(one => (one[0] === id ? [id, ...row] : one))

describe('the ledger of payments', () => {
  let store: Store
  beforeEach(() => {
    store = openLedger(null)
  })
  afterEach(() => store.close())

  const add = (
    people: readonly Row[],
    { retry = false, purpose = 'flood', isPurposeGiven = false, layout = small } = {},
  ) => {
    const lines = people.map(([id, phone, amount = 100]) => `${id},=Name of ${id},${phone},${amount}`)
    const read = readPeople(Buffer.from(['id,name,phone,amount', ...lines].join('\n')), layout)
    return importPeople(store, {
      ...read,
      template: layout,
      purpose,
      isPurposeGiven,
      file: 'f.csv',
      by: 'officer',
      at,
      retry,
    })
  }
  const pay = (people: readonly Row[], options = {}) => {
    const { number } = add(people, options)
    approve(store, Number(number), 'manager', at)
    return { number: Number(number), ...send(store, Number(number), at) }
  }
  const answer = (number: number, answers: Record<string, string | string[]>) => {
    const ids = new Map(paymentsOf(store, number).map(({ person, id }) => [person, id]))
    const rows = Object.entries(answers).flatMap(([person, statuses]) =>
      [statuses].flat().map(status => `${ids.get(person) ?? person},${status}`),
    )
    return applyResults(store, number, Buffer.from(['Reference,Status,Amount', ...rows].join('\r\n')))
  }
  const states = (number: number) =>
    Object.fromEntries(paymentsOf(store, number).map(({ person, state }) => [person, state]))

  it('pays nobody twice when the same file is imported again', () => {
    const first = add(four)
    expect(add(four)).to.deep.equal(first)
    approve(store, 1, 'manager', at)
    expect(add(four)).to.deep.include({ number: null, people: 0, known: 4 })
    send(store, 1, at)
    expect(add(four, { retry: true })).to.deep.include({ number: null, people: 0, known: 4 })
  })

  it('counts the people who lose their payment when another list replaces theirs', () => {
    add(four)
    expect(add(changed('B', '0712000022', 200))).not.to.have.property('dropped')
    expect(add([...four.slice(0, 1), ['E', '0712000005']])).to.include({ dropped: 3 })
  })

  it('replaces an import that nobody approved, and says what changed in one that was', () => {
    add(four)
    expect(add(changed('B', '0712000002', 200))).to.deep.include({ number: 2, people: 4, replaced: [1] })
    expect(() => approve(store, 1, 'manager', at)).to.throw('replaced')
    approve(store, 2, 'manager', at)
    const { problems, ...later } = add([...four.slice(1), ['E', '0712000005'], ['F', '0712000001']])
    expect(later).to.deep.include({ number: 3, people: 1, known: 2, missing: 1 })
    expect(problems.map(({ row, problem }) => [row, problem])).to.deep.equal([
      [2, 'the amount was 200 KES and is 100 KES now: import 2 stays as it is (approved)'],
      [6, 'the number of row 2 of import 2, which has another ID: correct the ID or the number'],
    ])
  })

  it('asks whether a file with another name is the same payout', () => {
    add(four)
    expect(asCommand(() => add(four, { purpose: 'flood corrected' }))).to.throw('add --purpose "flood"')
    const april = add(four, { purpose: 'April', isPurposeGiven: true })
    expect(april).to.deep.include({ number: 2, people: 4 })
    expect(add(four, { purpose: ' april', isPurposeGiven: true })).to.deep.equal(april)
  })

  it('knows people again by ID or by phone, after a spreadsheet removed the zeros of both', () => {
    const zeros: Row[] = [
      ['0001', '0712000001'],
      ['0002', '0712000002'],
      ['0003', '0712000003'],
    ]
    pay(zeros)
    const eaten: Row[] = [
      ['1', '712000001'],
      ['2.0', '712000002'],
      ['3', '712000003'],
    ]
    for (const people of [
      eaten,
      [['1', '0712000009']], // a new phone
      [['X-1', '712000001']], // a new ID
    ] as Row[][])
      expect(
        asCommand(() => add(people, { purpose: 'flood corrected' })),
        `${people}`,
      ).to.throw('add --purpose "flood"')
    expect(add([['X-1', '0712000009']], { purpose: 'others' }).people).to.equal(1)
    expect(add([...eaten, ['10', '0712000010']])).to.deep.include({ people: 1, known: 3, missing: 0, problems: [] })
    expect(
      add([
        ['1', '0712000009'],
        ['X-1', '712000002'],
      ]).problems.map(({ kind }) => kind),
    ).to.deep.equal(['changed after approval', 'duplicate'])
  })

  it('pays a new person on a number at which somebody else was refused', () => {
    pay(four)
    answer(1, { A: 'Completed,100', B: 'Failed', C: 'Completed,100', D: 'Completed,100' })
    expect(add([...changed('B', '0712000009'), ['E', '0712000002']])).to.deep.include({ people: 2, corrected: 1 })
  })

  it('needs another person to approve', () => {
    add(four)
    expect(() => send(store, 1, at)).to.throw('second person')
    expect(() => approve(store, 1, ' OFFICER', at)).to.throw('somebody else')
    approve(store, 1, 'manager', at)
    expect(() => approve(store, 1, 'manager', at)).to.throw('approved already')
  })

  it('gives the same files again, within the limit of the provider, with names as text', () => {
    const { files } = pay(four)
    expect(files.map(({ payments }) => payments)).to.deep.equal([2, 2])
    const [id] = paymentsOf(store, 1).map(one => one.id)
    expect(files[0]?.text.split('\r\n').slice(0, 2)).to.deep.equal([
      'Reference,Phone number,Name,Amount,Currency',
      `${id},254712000001,'=Name of A,100.00,KES`,
    ])
    answer(1, { A: 'Failed', B: 'Completed,100' })
    expect(send(store, 1, at)).to.deep.include({ files, isRepeated: true })
  })

  it('calls a missing or strange answer unknown, and never pays that person again', () => {
    pay(four, { layout: template })
    const { unmatched, unanswered } = answer(1, {
      A: 'Completed,100.00',
      B: 'Pending',
      C: 'Completed,90',
      other: 'Failed',
    })
    expect([unmatched, unanswered]).to.deep.equal([[5], 1])
    expect(states(1)).to.deep.equal({ A: 'paid', B: 'unknown', C: 'unknown', D: 'unknown' })
    expect(add(changed('B', '0712000009'), { retry: true })).to.deep.include({ number: null, people: 0, known: 3 })
    expect(answer(1, { A: 'Failed', B: 'Completed,100' }).contradictions).to.deep.equal([2])
    expect(states(1)).to.deep.include({ A: 'paid', B: 'paid' })
    expect(() => answer(1, { other: 'Failed' })).to.throw('another import')
  })

  it('believes of two answers to one payment the one that may have cost money', () => {
    pay(four, { layout: template })
    answer(1, { A: ['Failed', 'Completed,100'], B: ['Completed,100', 'Failed'], C: ['Pending', 'Failed'], D: 'Failed' })
    expect(states(1)).to.deep.equal({ A: 'paid', B: 'paid', C: 'unknown', D: 'refused' })
  })

  it('finds the amount in results that were saved with decimal commas', () => {
    pay([
      ['A', '0712000001', 1234.5],
      ['B', '0712000002', 1234.5],
    ])
    answer(1, { A: 'Completed,"1.234,50 KES"', B: 'Completed,"12.345,00"' })
    expect(states(1)).to.deep.equal({ A: 'paid', B: 'unknown' })
  })

  it('leaves payments of other files alone when results come for one', () => {
    pay(four)
    answer(1, { A: 'Completed,100' })
    expect(states(1)).to.deep.equal({ A: 'paid', B: 'unknown', C: 'sent', D: 'sent' })
  })

  it('pays a refused person again under a new ID that is linked to the old one', () => {
    pay(four)
    answer(1, { A: 'Completed,100', B: 'Failed', C: 'Completed,100', D: 'Failed' })
    const refused = paymentsOf(store, 1).find(({ person }) => person === 'B')
    const again = add(changed('B', '0712000009'))
    expect(again).to.deep.include({ number: 2, people: 1, corrected: 1, known: 3 })
    const [payment] = paymentsOf(store, 2)
    expect(payment).to.include({ person: 'B', replaces: refused?.id, state: 'imported' })
    expect(payment?.id).not.to.equal(refused?.id)
    expect(attempt(store, true, () => add(changed('B', '0712000009'), { retry: true })).people).to.equal(2)
    approve(store, 2, 'manager', at)
    answer(1, { B: 'Completed,100' }) // the provider paid after all
    expect(send(store, 2, at).files).to.deep.equal([])
    expect(add(changed('B', '0712000009')).people).to.equal(0)
  })

  it('says that somebody may have the money twice, if a provider calls a payment failed, and paid after it was replaced', () => {
    pay(four, { layout: template })
    answer(1, { A: 'Failed', B: 'Completed,100', C: 'Completed,100', D: 'Completed,100' })
    const { number, payments } = pay(four, { layout: template, retry: true })
    expect(payments.map(({ person }) => person)).to.deep.equal(['A'])
    const { problems } = answer(1, { A: 'Completed,100' })
    expect(problems).to.have.length(1)
    expect(problems[0]).to.contain(`${payments[0]?.id} was sent in its place. The person may have the money twice`)
    expect([states(1)['A'], states(number)['A']]).to.deep.equal(['paid', 'sent'])
    expect(add(four, { retry: true }).people).to.equal(0)
  })

  it('opens ledgers from before banks, and pays nobody in them again', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-ledger-'))
    const database = new DatabaseSync(path.join(folder, 'payments.db'))
    database.exec(FIRST_LEDGER)
    database.close()
    const old = openLedger(folder)
    expect(paymentsOf(old, 1).map(({ id, state, answer }) => [id, state, answer])).to.deep.equal([
      ['N1', 'paid', ''],
      ['N2', 'refused', ''],
    ])
    store.close()
    store = old
    expect(add(four.slice(0, 2))).to.deep.include({ people: 0, known: 2 })
    expect(add(changed('B', '0712000009').slice(0, 2))).to.deep.include({ people: 1, corrected: 1 })
    rmSync(folder, { recursive: true })
  })

  it('opens ledgers of the second release, and goes on with what banks had said', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-ledger-'))
    const old = openStore(path.join(folder, 'payments.db'), migrations.slice(0, RELEASED))
    old.run(
      `INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt, approvedBy, approvedAt, sentAt)
       VALUES ('flood', 'f.csv', ?, 'KES', 'a', ?, 'b', ?, ?)`,
      ...[JSON.stringify(template), at, at, at],
    )
    const rows = [
      ['N1', 'paid', 'booked'],
      ['N2', 'refused', 'returned'],
      ['N3', 'sent', 'accepted'],
      ['N4', 'unknown', ''],
      ['N5', 'sent', ''],
    ] as const
    for (const [n, [id, state, answer]] of rows.entries())
      old.run(
        `INSERT INTO payments (id, import, row, person, name, destination, bank, amount, part, state, answer)
         VALUES (?, 1, ?, ?, 'Name', ?, '', '10000', 1, ?, ?)`,
        ...[id, n + 2, `P${n}`, `+25471200000${n}`, state, answer],
      )
    old.close()
    store.close()
    store = openLedger(folder)
    expect(paymentsOf(store, 1).map(({ id, state, answer }) => [id, state, answer])).to.deep.equal(rows)
    expect(rows.map(([id]) => heardOf(store, id).map(({ said }) => said))).to.deep.equal([
      ...[['booked'], ['returned'], ['accepted'], ['unknown'], []],
    ])
    applyResults(store, 1, Buffer.from('Reference,Status,Amount\nN2,Completed,100\nN4,Completed,100\nN5,Failed,'))
    expect(Object.values(states(1))).to.deep.equal(['paid', 'refused', 'unknown', 'paid', 'refused'])
    rmSync(folder, { recursive: true })
  })
})

/** The migrations of the second release. */
const RELEASED = 4

/** A database as the first version of the ledger wrote it. Never change it. */
const FIRST_LEDGER = `
  CREATE TABLE imports (
    number INTEGER PRIMARY KEY AUTOINCREMENT, purpose TEXT NOT NULL, file TEXT NOT NULL, template TEXT NOT NULL, currency TEXT NOT NULL,
    importedBy TEXT NOT NULL, importedAt TEXT NOT NULL, approvedBy TEXT, approvedAt TEXT, sentAt TEXT, isReplaced INTEGER NOT NULL DEFAULT 0
  ) STRICT;
  CREATE TABLE payments (
    id TEXT PRIMARY KEY, import INTEGER NOT NULL REFERENCES imports, row INTEGER NOT NULL, person TEXT NOT NULL, name TEXT NOT NULL,
    destination TEXT NOT NULL, bank TEXT NOT NULL, amount TEXT NOT NULL, part INTEGER,
    state TEXT NOT NULL CHECK (state IN ('imported', 'approved', 'sent', 'paid', 'refused', 'unknown')),
    reason TEXT NOT NULL DEFAULT '', replaces TEXT
  ) STRICT;
  CREATE INDEX paymentsOfImport ON payments (import, row);
  CREATE INDEX paymentsByDestination ON payments (destination);
  INSERT INTO imports VALUES (1, 'flood', 'f.csv', '${JSON.stringify(template)}', 'KES', 'a', '${at}', 'b', '${at}', '${at}', 0);
  INSERT INTO payments VALUES ('N1', 1, 2, 'A', 'Name of A', '+254712000001', '', '10000', 1, 'paid', '', NULL);
  INSERT INTO payments VALUES ('N2', 1, 3, 'B', 'Name of B', '+254712000002', '', '10000', 1, 'refused', 'Not registered', NULL);
  PRAGMA user_version = 1`
