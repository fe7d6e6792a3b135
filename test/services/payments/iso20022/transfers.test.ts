import { readPeople } from '@nexus/payments/people/lists/people'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { latinText } from '../../../../services/payments/src/formats/iso20022/latin.ts'
import { bankSettings } from '../../../../services/payments/src/formats/iso20022/settings.ts'
import { account, at, iban, importForBank, newLedger, payByBank, settings } from './bank-world.ts'
import { hasSchemas, schemaErrors } from './schema.ts'

const all = (xml: string, name: string) => [...xml.matchAll(new RegExp(`<${name}(?: [^>]*)?>([^<]*)</${name}>`, 'g'))]
const texts = (xml: string, name: string) => all(xml, name).map(([, text = '']) => text)
const blocks = (xml: string, name: string) => xml.match(new RegExp(`<${name}>[\\s\\S]*?</${name}>`, 'g')) ?? []
/** Cents of an amount that must have two decimals. */
const cents = (text: string) => (/^\d+\.\d\d$/.test(text) ? Number(text.replace('.', '')) : expect.fail(text))

/** Rules of SEPA and of arithmetic that the schema does not know. */
function checkRules(xml: string): void {
  const ids = texts(xml, 'EndToEndId')
  expect(new Set(ids).size).to.equal(ids.length)
  for (const level of [xml, ...blocks(xml, 'PmtInf')]) {
    const amounts = texts(level, 'InstdAmt')
    expect(Number(texts(level, 'NbOfTxs')[0])).to.equal(amounts.length)
    expect(cents(texts(level, 'CtrlSum')[0] ?? '')).to.equal(amounts.reduce((sum, text) => sum + cents(text), 0))
  }
  for (const name of ['Nm', 'Ustrd', 'TwnNm', 'MsgId', 'PmtInfId', 'EndToEndId'])
    for (const text of texts(xml, name)) expect(text).to.match(/^(?!\/)(?!.*\/\/)[A-Za-z0-9/?:().,'+ -]+(?<!\/)$/)
  for (const number of texts(xml, 'IBAN')) {
    const digits = [...(number.slice(4) + number.slice(0, 4))].map(char => Number.parseInt(char, 36)).join('')
    expect([...digits].reduce((rest, digit) => (rest * 10 + Number(digit)) % 97, 0)).to.equal(1)
  }
}

const people = [
  `A,Zoë Łuk,${iban(1)},10.10`,
  'B,Household B,FR14 2004 1010 0505 0001 3M02 606,0.20',
  'C,Household C,0012345678,30.00,KCBLKENXXXX,Kisumu,ke',
]

describe('a file of credit transfers for a bank', () => {
  let store: Store
  beforeEach(() => {
    store = newLedger()
  })
  afterEach(() => store.close())

  it('keeps the rules of SEPA, with groups, sums and Latin letters', () => {
    const { files, payments } = payByBank(store, people)
    const [{ text = '', name } = {}] = files
    expect(name).to.equal('payments-1.xml')
    checkRules(text)
    expect(texts(text, 'CtrlSum')).to.deep.equal(['40.30', '10.30', '30.00'])
    expect(texts(text, 'EndToEndId')).to.deep.equal(payments.map(({ id }) => id))
    expect(texts(text, 'ChrgBr')).to.deep.equal(['SLEV', 'SHAR'])
    expect(texts(text, 'Nm')).to.include('Zoe Luk')
    const [, abroad = ''] = blocks(text, 'PmtInf')
    expect(abroad).to.contain('<BICFI>KCBLKENX</BICFI>').and.contain('<TwnNm>Kisumu</TwnNm><Ctry>KE</Ctry>')
  })

  it('is the same for ever, and a part of it has another ID', () => {
    const layout = { ...settings, maxPayments: 2 }
    const { files, number } = payByBank(store, people, { layout })
    expect(files.map(({ payments }) => payments)).to.deep.equal([2, 1])
    expect(new Set(files.flatMap(({ text }) => texts(text, 'MsgId'))).size).to.equal(2)
    expect(send(store, number, '2027-01-01T00:00:00.000Z')).to.deep.include({ files, isRepeated: true })
  })

  it('has the name and the town as they were corrected before the approval', () => {
    const row = (name: string, town: string) => `A,${name},0012345678,5,KCBLKENX,${town},KE`
    expect(importForBank(store, [row('Houshold', 'Kisumu')]).number).to.equal(1)
    expect(importForBank(store, [row('Household', 'Kisumu')])).to.deep.include({ number: 2, replaced: [1] })
    const [{ text = '' } = {}] = payByBank(store, [row('Household', 'Nakuru')]).files
    expect([...texts(text, 'Nm').slice(-1), ...texts(text, 'TwnNm').slice(-1)]).to.deep.equal(['Household', 'Nakuru'])
  })

  it('is valid by the schema of ISO', function () {
    if (!hasSchemas(this)) return
    for (const layout of [settings, { ...settings, instant: true }, { ...settings, charges: 'sender' as const }]) {
      const [{ text = '' } = {}] = payByBank(store, people, {
        layout,
        purpose: `instant ${layout.instant}, charges ${layout.charges}`,
      }).files
      expect(schemaErrors('pain.001.001.09', text)).to.equal('')
    }
    expect(schemaErrors('pain.001.001.09', '<Document/>')).to.contain('Document')
  })

  it('has what banks ask for beside the schema, in both versions', function () {
    const layout = (format: 'pain.001.001.09' | 'pain.001.001.03') => ({
      ...settings,
      ...{ format, currency: 'GBP', clearingSystem: 'GBDSC', purposeCode: 'GOVT', categoryPurpose: 'SUPP' },
      ...{ initiator: { id: 'RELIEF-17', scheme: 'BANK' }, letters: 'all' as const },
      debtor: { ...settings.debtor, clearing: '400515' },
    })
    const rows = ['id,name,account,amount,sort code', 'A,Zoë & Łukasz,12345678,5,20-00-00']
    for (const format of ['pain.001.001.09', 'pain.001.001.03'] as const) {
      const read = readPeople(Buffer.from(rows.join('\n')), layout(format))
      expect(read.problems).to.deep.equal([])
      const about = { purpose: format, isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
      const { number } = importPeople(store, { ...read, ...about, template: layout(format) })
      approve(store, Number(number), 'manager', at)
      const [{ text = '' } = {}] = send(store, Number(number), at).files
      expect(text).to.contain('<Nm>Zoë &amp; Łukasz</Nm>').and.contain(`xsd:${format}"`)
      expect(texts(text, 'MmbId')).to.deep.equal(['400515', '200000'])
      expect(blocks(text, 'InitgPty')[0]).to.contain('<Id>RELIEF-17</Id><SchmeNm><Cd>BANK</Cd></SchmeNm>')
      expect(blocks(text, 'Purp')).to.deep.equal(['<Purp><Cd>GOVT</Cd></Purp>'])
      if (hasSchemas(this, format)) expect(schemaErrors(format, text)).to.equal('')
    }
  })

  it('has as many decimals as the currency', () => {
    const amounts = ['TND', 'KES', 'UGX'].map(currency => {
      const layout = { ...settings, currency }
      const [{ text = '' } = {}] = payByBank(store, ['A,Household A,0012345678,5,KCBLKENX,Kisumu,KE'], {
        layout,
        purpose: currency,
      }).files
      return all(text, 'InstdAmt').map(([element]) => element)
    })
    expect(amounts.flat()).to.deep.equal([
      '<InstdAmt Ccy="TND">5.000</InstdAmt>',
      '<InstdAmt Ccy="KES">5.00</InstdAmt>',
      '<InstdAmt Ccy="UGX">5</InstdAmt>',
    ])
  })

  it('leaves out whom a bank cannot pay, and names the rows', () => {
    const rows = [
      ['Household A', iban(1).replace(/.$/, '9'), 'check digits'],
      ['Household B', iban(2).slice(0, -1), 'has 22 characters, and this one has 21'],
      ['محمد', iban(3), 'Latin letters'],
      ['Household D', '0012345678', 'the BIC is missing'],
      ['Household E', '0012345678', 'banks of DE need the IBAN', 'BYLADEM1'],
      ['Household F', '0012345679', 'the BIC is wrong', 'KCB'],
      ['Household G', '0012345670', 'the town is missing', 'KCBLKENX'],
      ['Household H', '0012345671', 'code of two letters', 'KCBLKENX', 'Kisumu', 'Kenya'],
      ['Household I', '1.23457E+12', 'rounded'],
    ]
    const lines = rows.map(([name, to, , ...more], n) => [n, name, to, 5, ...more].join(','))
    const read = readPeople(Buffer.from(['id,name,iban,amount,bic,town,country', ...lines].join('\n')), settings)
    expect(read.people).to.deep.equal([])
    for (const [n, { row, problem }] of read.problems.entries()) {
      expect(row).to.equal(n + 2)
      expect(problem).to.contain(rows[n]?.[2])
    }
    expect(read.problems).to.have.length(rows.length)
  })
})

describe('the settings of a bank account', () => {
  it('name the field that is wrong', () => {
    for (const [field, value] of [
      ['name', 'محمد'],
      ['account', 'DE02 1203 0000 0000 2020 52'],
      ['bic', 'BYLA'],
      ['town', ''],
      ['country', 'Germany'],
      ['bic', undefined],
    ] as const) {
      const { error } = bankSettings.safeParse({ ...account, debtor: { ...account.debtor, [field]: value } })
      expect(error?.issues.map(({ path }) => path.join('.'))).to.deep.equal([`debtor.${field}`])
    }
  })
})

describe('a text in Latin letters', () => {
  for (const [text, latin] of [
    ['Đặng Thị Hương', 'Dang Thi Huong'],
    ['Åse Bjørnsen-Größe', 'Ase Bjornsen-Grosse'],
    ['flood_2026 “May” & June;\t5', "flood-2026 'May' + June, 5"],
    ['Household £uk', null], // a name in a wrong encoding
    ['<b>Household</b>', null],
    ['/rent//May/', 'rent/May'],
    ['Александр', null],
    ['አበበ', null],
  ] as const)
    it(`is ${latin} for ${text}`, () => expect(latinText(text)).to.equal(latin))
})
