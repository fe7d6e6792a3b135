import { contradictionsIn, hear, heardOf } from '@nexus/payments/store/heard'
import { migrations, paymentsOf } from '@nexus/payments/store/ledger'
import { takeDecisions } from '@nexus/payments/transfers/replies/decisions'
import { isFileRejected } from '@nexus/payments/transfers/replies/reasons'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { verdictOf } from '../../../../services/payments/src/store/verdict.ts'
import { wholeFileMigration } from '../../../../services/payments/src/store/whole-file.ts'
import { applyBankFile } from '../../../../services/payments/src/transfers/iso20022/results.ts'
import { iban, importForBank, newLedger, payByBank } from './bank-world.ts'

const people = [1, 2, 3].map(n => `P${n},Household ${n},${iban(n)},${n}.00`)
const reason = (code: string) => `<StsRsnInf><Rsn><Cd>${code}</Cd></Rsn></StsRsnInf>`
const own = (id: string, status: string, code = '') =>
  `<TxInfAndSts><OrgnlEndToEndId>${id}</OrgnlEndToEndId><TxSts>${status}</TxSts>${code && reason(code)}</TxInfAndSts>`

function sentFile(store: Store = newLedger()) {
  const { files, payments } = payByBank(store, people)
  const [, message] = /<MsgId>(.*?)</.exec(files[0]?.text ?? '') ?? []
  const ids = payments.map(({ id }) => id)
  const report = (day: number, status: string, code = '', each: readonly string[] = []) =>
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><CstmrPmtStsRpt><GrpHdr><CreDtTm>2026-03-0${day}T09:00:00</CreDtTm></GrpHdr>
     <OrgnlGrpInfAndSts><OrgnlMsgId>${message}</OrgnlMsgId>${status && `<GrpSts>${status}</GrpSts>`}${code && reason(code)}</OrgnlGrpInfAndSts>
     <OrgnlPmtInfAndSts>${each.join('')}</OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>`
  return {
    store,
    ids,
    report,
    read: (...texts: string[]) => texts.flatMap(text => applyBankFile(store, [Buffer.from(text)]).problems),
    states: () => paymentsOf(store, 1).map(({ state }) => state),
    verdicts: () => ids.map(id => verdictOf(heardOf(store, id))),
  }
}

describe('INV-PAY-11: the rejection of a whole file', () => {
  const { ids, report } = sentFile()
  const [first = ''] = ids
  const acceptances = {
    'of the file': [report(2, 'ACCP'), 'unknown'],
    'in part': [report(2, 'PART', '', [own(first, 'RJCT', 'AC01')]), 'refused'],
    'of one payment': [report(2, '', '', [own(first, 'ACSP')]), 'unknown'],
    'by paying one payment': [report(2, '', '', [own(first, 'ACSC')]), 'paid'],
  } as const

  for (const [kind, [accepted, stateOfFirst]] of Object.entries(acceptances))
    it(`waits for a person after an acceptance ${kind}, whatever the code and the order`, () => {
      const listed = ids.map(id => own(id, 'RJCT'))
      for (const [code, each] of [['FF01'], ['DT01'], ['AM04'], ['TM01', listed]] as const) {
        const files = [accepted, report(3, 'RJCT', code, each), report(4, 'RJCT', code, each)]
        for (const order of [files, files.toReversed()]) {
          const { store, read, states, verdicts } = sentFile()
          expect(read(...order).join()).to.include('do not pay again')
          expect(states(), code).to.deep.equal([stateOfFirst, 'unknown', 'unknown'])
          expect(verdicts().slice(1)).to.deep.equal(['contradiction', 'contradiction'])
          expect(contradictionsIn(store)).to.include.members(ids.slice(1))
          store.close()
        }
      }
    })

  it('stays a refusal if the file was never accepted, and a second report proves it', () => {
    const { store, read, states, verdicts } = sentFile()
    expect(read(report(2, 'RJCT', 'FF01'), report(2, 'RJCT', 'FF01'))).to.deep.equal([])
    expect([states(), verdicts()]).to.deep.equal([Array(3).fill('refused'), Array(3).fill('open')])
    expect(isFileRejected(store, 1)).to.equal(true)
    read(report(3, 'RJCT', 'FF01'))
    expect(verdicts()).to.deep.equal(Array(3).fill('unpaid'))
    const corrected = people.map((row, n) => row.replace(iban(n + 1), iban(n + 11)))
    expect(importForBank(store, corrected).corrected).to.equal(3)
  })

  it('is ended by the result of a payment, or by two people', () => {
    const { store, read, states } = sentFile()
    read(report(2, 'ACCP'), report(3, 'RJCT', 'DT01'), report(4, '', '', [own(first, 'RJCT', 'AC04')]))
    const rows = [`${ids[1]},paid,letter,a,b`, `${ids[2]},unpaid,letter,a,b`]
    takeDecisions(store, Buffer.from(['payment,result,reason,by,approved by', ...rows].join('\n')))
    expect([states(), contradictionsIn(store)]).to.deep.equal([['refused', 'paid', 'refused'], []])
    expect(isFileRejected(store, 1)).to.equal(false)
  })

  it('is corrected in a ledger that took it for a refusal', () => {
    const { store, read, states, verdicts } = sentFile(openStore(':memory:', migrations))
    const [accepted = '', never = '', other = ''] = ids
    const source = 'status of 2026-03-03T09:00:00'
    hear(store, accepted, { said: 'accepted', source: 'status of the day before' })
    for (const id of [accepted, never])
      hear(store, id, { said: 'refused', source, reason: 'the format of the file is wrong (FF01)' })
    hear(store, other, { said: 'refused', source, reason: 'the balance is too low (AM04)' })
    for (const sql of wholeFileMigration.split(';')) store.run(sql)
    expect(states()).to.deep.equal(['unknown', 'refused', 'refused'])
    read(report(3, 'RJCT', 'AM04')) // other codes need the file again
    expect(verdicts()).to.deep.equal(Array(3).fill('contradiction'))
  })
})
