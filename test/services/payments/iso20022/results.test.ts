import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { paymentsOf } from '@nexus/payments/store/ledger'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { applyBankFile } from '../../../../services/payments/src/transfers/iso20022/results.ts'
import { bankAnswers, iban, newLedger, payByBank, settings } from './bank-world.ts'
import { hasSchemas, schemaErrors } from './schema.ts'

/** One person for each fault of the bank; the last two digits choose it. */
const people = [0, 1, 2, 3, 4, 5, 6, 7].map(n => `P${n},Household ${n},${iban(100 + n)},${n + 1}.00`)
const after8Days = {
  P0: 'paid',
  P1: 'refused',
  P2: 'refused',
  P3: 'paid',
  P4: 'paid',
  P5: 'paid',
  P6: 'paid',
  P7: 'refused',
}
const messageOf = (text: string) => /xsd:([^"]+)/.exec(text)?.[1] ?? ''

/** The bytes of the heap that are still in use. Without a collection first, the figure would depend on when the last one ran. */
function measureLiveHeap(): number {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc()')
  return process.memoryUsage().heapUsed
}

describe("a bank's answers", () => {
  let store: Store
  /** All files that the bank wrote in 9 days. */
  let answers: { name: string; text: string }[]
  let number: number
  before(() => {
    answers = bankAnswers(people, 9)
  })
  beforeEach(() => {
    store = newLedger()
    ;({ number } = payByBank(store, people))
  })
  afterEach(() => store.close())

  const read = (text: string | Buffer) => applyBankFile(store, [Buffer.from(text)])
  const states = () => Object.fromEntries(paymentsOf(store, number).map(({ person, state }) => [person, state]))
  const statusText = () => whole().find(({ name }) => name.includes('status'))?.text ?? ''
  const whole = () => answers.filter(({ text }) => text.endsWith('</Document>\n'))

  it('lead to the same ledger in any order, again and again', () => {
    expect(whole().length).to.be.greaterThan(15)
    const orders = [whole(), whole().reverse(), whole().sort((a, b) => (a.text < b.text ? -1 : 1))]
    for (const files of orders) {
      const fresh = newLedger()
      payByBank(fresh, people)
      for (const { text } of [...files, ...files]) applyBankFile(fresh, [Buffer.from(text)])
      const rows = paymentsOf(fresh, 1)
      fresh.close()
      expect(Object.fromEntries(rows.map(({ person, state }) => [person, state]))).to.deep.equal(after8Days)
      expect(rows.filter(({ reason }) => reason).map(({ reason }) => reason)).to.deep.equal([
        'the account number is wrong (AC01)',
        'the account is closed (AC04)',
        'returned: the account is closed (AC04)',
      ])
    }
  })

  it('that say only that a file was accepted leave it on the way, and its rejection then waits for a person', () => {
    const { files } = payByBank(store, ['Q1,Household,DE02120300000000202051,5', `Q2,Household,${iban(8)},6`], {
      purpose: 'June',
    })
    const [, message = ''] = /<MsgId>(.*?)</.exec(files[0]?.text ?? '') ?? []
    const status = (fileStatus: string, groups = '') =>
      `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>${message}</OrgnlMsgId>${fileStatus}</OrgnlGrpInfAndSts>${groups}</CstmrPmtStsRpt></Document>`
    const june = () => paymentsOf(store, 2).map(({ state }) => state)
    read(status('<GrpSts>ACCP</GrpSts>'))
    expect(june()).to.deep.equal(['sent', 'sent'])
    for (const reason of ['<Rsn><Cd>DU01</Cd></Rsn>', '<Rsn><Cd>NARR</Cd></Rsn><AddtlInf>Duplicate file</AddtlInf>']) {
      expect(read(status(`<GrpSts>RJCT</GrpSts><StsRsnInf>${reason}</StsRsnInf>`)).problems).to.have.length(1)
      expect(june()).to.deep.equal(['sent', 'sent'])
    }
    const group = (id: string) =>
      `<OrgnlPmtInfAndSts><OrgnlPmtInfId>${id}</OrgnlPmtInfId><PmtInfSts>RJCT</PmtInfSts><StsRsnInf><Rsn><Cd>AM04</Cd></Rsn></StsRsnInf></OrgnlPmtInfAndSts>`
    expect(read(status('', group(`${message}-OTHER`))).problems).to.have.length(1)
    expect(june()).to.deep.equal(['sent', 'sent'])
    expect(read(status('', group(`${message}-SEPA`)))).to.include({ changed: 2, problemCount: 2 })
    expect(june()).to.deep.equal(['unknown', 'unknown'])
    expect(paymentsOf(store, 2)[0]?.reason).to.match(/Ask the bank.*the balance is too low \(AM04\)$/)
    expect(states()).to.include({ P0: 'sent' })
  })

  /** A notification of one entry. */
  const entry = (
    id: string,
    { money = '1.00', currency = 'EUR', account = 'DE02120300000000202051', more = '' } = {},
  ) =>
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.02"><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>1</Id><Acct><Id><IBAN>${account}</IBAN></Id></Acct><Ntry><Amt Ccy="${currency}">${money}</Amt><CdtDbtInd>DBIT</CdtDbtInd>${more}<Sts>BOOK</Sts><NtryDtls><TxDtls><Refs><EndToEndId>${id}</EndToEndId></Refs></TxDtls></NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`

  it('that contradict the ledger are named, and change nothing', () => {
    const [{ id = '' } = {}] = paymentsOf(store, number)
    payByBank(store, ['Q1,Household,DE02120300000000202051,5'], {
      purpose: 'other account',
      layout: { ...settings, debtor: { ...settings.debtor, account: iban(77) } },
    })
    for (const [text, problem] of [
      [entry(id, { money: '1.01' }), 'the bank has 1.01 EUR instead of 1 EUR'],
      [entry(id, { currency: 'USD' }), 'the bank has 1.00 USD'],
      [entry(id, { account: iban(77) }), 'another account than it was paid from'],
      [entry(id, { more: '<RvslInd>true</RvslInd>' }), 'took back a return'],
    ] as const) {
      const { problems, changed } = read(text)
      expect([problems.length, changed], problem).to.deep.equal([1, 0])
      expect(problems[0]).to.contain(`${id}: `).and.contain(problem)
    }
    expect(() => read(entry(id, { account: iban(78) }))).to.throw(`account that ends in ${iban(78).slice(-4)}`)
    expect(read(entry('RENT'))).to.include({ others: 1, changed: 0, problemCount: 0 })
    expect(read(entry(`N${'0'.repeat(19)}`)).problems[0]).to.contain('this ledger did not send it')
    expect(new Set(Object.values(states()))).to.deep.equal(new Set(['sent']))
    expect(read(entry(id))).to.include({ changed: 1, problemCount: 0 })
    const refusal = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt><OrgnlPmtInfAndSts><TxInfAndSts><OrgnlEndToEndId>${id}</OrgnlEndToEndId><TxSts>RJCT</TxSts></TxInfAndSts></OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>`
    expect(read(refusal).problems[0]).to.contain('refused in this file, and paid by another')
    expect(read(refusal.replace(id, 'N0')).problems[0]).to.contain('this ledger sent nothing with this ID')
    expect(read(refusal.replace('RJCT', 'ABCD')).problems[0]).to.contain('unknown status "ABCD"')
    expect(states()).to.include({ P0: 'paid' })
  })

  it('make room for new payments to those who were refused or got nothing in the end, linked to the old ones', () => {
    for (const { text } of whole()) read(text)
    const old = new Map(paymentsOf(store, number).map(({ person, id }) => [person, id]))
    const corrected = people.map(row => row.replace(/,DE\d+,/, `,${iban(300 + people.indexOf(row))},`))
    const { payments, problems } = payByBank(store, corrected)
    expect(payments.map(({ person, replaces }) => [person, replaces])).to.deep.equal(
      ['P1', 'P2', 'P7'].map(person => [person, old.get(person)]),
    )
    expect(payments.filter(({ id }) => [...old.values()].includes(id))).to.deep.equal([])
    expect(problems.map(({ kind }) => kind)).to.deep.equal(Array(5).fill('changed after approval'))
  })

  it('that pay after a refusal are named with the payment that was sent in its place', () => {
    for (const { text } of whole().filter(({ name }) => /status/.test(name))) read(text)
    const corrected = people.map(row => row.replace(iban(101), iban(201)))
    const again = payByBank(store, corrected)
    expect(again).to.include({ people: 1, corrected: 1 })
    const [payment] = again.payments
    expect(payment?.replaces).to.equal(paymentsOf(store, number)[1]?.id)
    const { problems } = read(entry(`${payment?.replaces}`, { money: '2.00' }))
    expect(problems).to.have.length(1)
    expect(problems[0]).to.contain(`${payment?.id} was sent in its place`)
  })

  it('are refused whole if they are cut off, hostile or something else', () => {
    const good = statusText()
    const bomb = `<!DOCTYPE a [<!ENTITY b "ha"><!ENTITY c "&b;&b;">]>${good.replace(/^.*\n/, '')}`
    for (const [text, code] of [
      [good.slice(0, good.length / 2), 'cut-off'],
      ['', 'cut-off'],
      [bomb, 'unsafe-xml'],
      [good.replace('ACSP', '&b;'), 'bad-xml'],
      [good.replace('pain.002.001.10', 'pain.008.001.08'), 'wrong-message'],
      [good.replace(/ xmlns="[^"]*"/, ''), 'wrong-message'],
      ['<a>'.repeat(60), 'wrong-message'],
      [good.replace('<CstmrPmtStsRpt>', `<CstmrPmtStsRpt>${'<a>'.repeat(60)}`), 'unsafe-xml'],
      ['Reference,Status', 'not-xml'],
      ['PK\u0003\u0004', 'packed'],
    ] as const) {
      let found = 'nothing'
      try {
        read(text)
      } catch (error) {
        found = (error as { code: string }).code
      }
      expect(found, text.slice(0, 60)).to.equal(code)
    }
  })

  it('can be in any encoding that the file names or marks', () => {
    const text = statusText()
    const latin = Buffer.from(
      text.replace('UTF-8', 'ISO-8859-1').replace('</CstmrPmtStsRpt>', '<X>é</X></CstmrPmtStsRpt>'),
      'latin1',
    )
    expect(read(latin).changed).to.equal(7)
    for (const encoding of ['utf8', 'utf16le'] as const)
      expect(read(Buffer.from(`\ufeff${text}`, encoding)).known).to.equal(7)
    const mislabelled = Buffer.from(latin.toString('latin1').replace('ISO-8859-1', 'UTF-8'), 'latin1')
    expect(read(mislabelled).known).to.equal(7)
    expect(() => read(text.replace('UTF-8', 'UTF-99'))).to.throw('unknown encoding "UTF-99"')
  })

  it('are read piece by piece, so that 30,000 entries need little memory', () => {
    const [start = '', end = ''] = entry('RENT').split(/(?<=<\/Ntry>)/)
    const [head = '', one = ''] = start.split(/(?=<Ntry>)/)
    const block = Buffer.from(one.repeat(1_000))
    const before = measureLiveHeap()
    let held = Number.POSITIVE_INFINITY
    function* chunks() {
      yield Buffer.from(head)
      for (let n = 0; n < 30; n++) yield block
      held = measureLiveHeap() - before
      yield Buffer.from(end)
    }
    expect(applyBankFile(store, chunks()).others).to.equal(30_000)
    expect(held, 'bytes held after the last entry').to.be.below((30 * block.length) / 2)
  })

  it('are valid by the schemas of ISO', function () {
    if (!hasSchemas(this)) return
    for (const { name, text } of whole()) expect(schemaErrors(messageOf(text), text), name).to.equal('')
  })
})
