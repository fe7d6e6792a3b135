import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fromHex, sha256, toHex } from '@nexus/kit/canonical'
import { claimReport, memberMigrations, unconfirmedOf } from '@nexus/payments/bridge/member'
import { readTemplate } from '@nexus/payments/formats/template'
import { hear } from '@nexus/payments/store/heard'
import type { Payment } from '@nexus/payments/store/ledger'
import { addOrder, applyEvent } from '@nexus/payments/store/orders'
import { providerAnswers } from '@nexus/payments/transfers/rail/provider-answers'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { aepIdOf, answersSchema, proverOf, reportOf } from '../../../../services/payments/src/formats/orders/answers.ts'
import { transfersText } from '../../../../services/payments/src/transfers/iso20022/transfers.ts'
import { verifyInclusion } from '../../../support/reference/merkle.ts'
import { at, iban, settings } from '../iso20022/bank-world.ts'
import { orderOf, word } from './world.ts'

const ID = 'N0000000000000000001'
const PAYMENT = { name: 'Household One', bank: '', town: '', country: '' } as Payment // all that a transfer has of it

const hash = (text: string) => toHex(sha256(Buffer.from(text)))
const answers = answersSchema.parse({
  feedId: hash('feed'),
  sequence: 3,
  from: 1_000,
  to: 2_000,
  answers: Array.from({ length: 5 }, (_, n) => ({ orderId: hash(`order ${n}`), isPaid: n !== 2 })),
})

describe('answers on orders', () => {
  it('are each proved against the root that the committee signs', () => {
    const root = aepIdOf(answers)
    const prove = proverOf(answers)
    expect(reportOf(answers, 1)).to.include({ aepRoot: root, value: 5n, sequence: 3 })
    for (const { orderId, isPaid } of answers.answers) {
      const { salt, index, size, proof, aepId } = prove(orderId)
      const leaf = sha256(Uint8Array.of(0), fromHex(salt), fromHex(orderId), Uint8Array.of(isPaid ? 1 : 0))
      expect(aepId).to.equal(root)
      expect(verifyInclusion(leaf, Number(index), Number(size), proof.map(fromHex), root)).to.equal(true)
    }
  })

  it('are confirmed only by a member that sees them at the bank itself', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-member-'))
    const store = openStore(':memory:', memberMigrations)
    const bank = openBank(folder, expect.fail)
    const seen = providerAnswers(store, { template: settings, purpose: 'checked', folder })
    try {
      const said = (isPaid: boolean) => ({ ...answers, answers: [{ orderId: word(1), isPaid }] })
      const unconfirmed = (isPaid = true) => unconfirmedOf(store, seen, said(isPaid)).length
      expect(unconfirmed(), 'an unknown order').to.equal(1)
      addOrder(store, { orderId: word(1), paymentId: ID, order: orderOf(1, word(2)), since: 1 })
      applyEvent(store, 'OrderSent', word(1), 2)
      expect(unconfirmed(), 'no answer of the bank').to.equal(1)
      const payment = { ...PAYMENT, id: ID, amount: '101', destination: iban(100) }
      const text = transfersText({ settings, purpose: 'flood', sentAt: at, payments: [payment] })
      bank.give(Buffer.from(text))
      bank.pass(1)
      expect(unconfirmed()).to.equal(0)
      expect(unconfirmed(false), 'another answer than the bank gave').to.equal(1)

      applyEvent(store, 'OrderPaid', word(1), 3)
      expect(unconfirmed(false), 'a correction that the bank has not made').to.equal(1)
      hear(store, ID, { said: 'returned', source: 'a later statement' })
      expect(unconfirmed(false), 'a correction of "paid"').to.equal(0)
      expect(unconfirmed(), '"paid" again').to.equal(1)
    } finally {
      store.close()
      rmSync(folder, { recursive: true })
    }
  })

  it('are seen at a phone company by a member that checks a bank too', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-member-'))
    const store = openStore(':memory:', memberMigrations)
    try {
      providerAnswers(store, { template: settings, purpose: 'checked', folder }).expect({ id: 'N2', amount: 1n })
      const phones = providerAnswers(store, { template: readTemplate('mobile-money'), purpose: 'checked', folder })
      phones.expect({ id: ID, amount: 5_805_000n })
      mkdirSync(path.join(folder, 'out'))
      writeFileSync(
        path.join(folder, 'out', 'results.csv'),
        `Reference,Status,Amount,Reason\n${ID},completed,58050.00,\n`,
      )
      expect(phones.refresh()).to.equal(0)
      expect(phones.ask(ID)).to.deep.equal({ kind: 'paid' })
    } finally {
      store.close()
      rmSync(folder, { recursive: true })
    }
  })

  it('are signed once for each number: two packs with one number cost the bond', () => {
    const store = openStore(':memory:', memberMigrations)
    const claim = (one: typeof answers) => claimReport(store, { ...one, aepRoot: aepIdOf(one) })
    expect(claim(answers)).to.equal(true)
    expect(claim(answers), 'the same again does no harm').to.equal(true)
    const [first] = answers.answers
    const other = { ...answers, answers: [{ orderId: first?.orderId ?? hash(''), isPaid: false }] }
    expect(claim(other)).to.equal(false)
    expect(claim({ ...other, sequence: 4 })).to.equal(true)
    store.close()
  })
})
