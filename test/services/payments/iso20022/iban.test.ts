import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { isBank, readTemplate } from '@nexus/payments/formats/template'
import { paymentsOf } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { reconcile } from '@nexus/payments/transfers/iso20022/reconcile'
import { approve, send } from '@nexus/payments/transfers/send'
import { openBank } from '@nexus/practice/sandbox/bank/bank'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import {
  ibanProblem,
  isSepa,
  storedIbanProblem,
  usesIban,
} from '../../../../services/payments/src/formats/iso20022/iban.ts'
import { applyBankFile } from '../../../../services/payments/src/transfers/iso20022/results.ts'
import { fileRail } from '../../../../services/payments/src/transfers/rail/files.ts'
import { account, at, importForBank, newLedger, settings } from './bank-world.ts'

/** Its international check digits fit. Its Belgian ones would be 34. */
const WRONG_IN_BELGIUM = 'BE41539007547035'

/** Puts the check digits of ISO 7064 before a national account number. */
function withCheckDigits(country: string, bban: string): string {
  let rest = 0
  for (const sign of `${bban}${country}00`) rest = Number(`${rest}${Number.parseInt(sign, 36)}`) % 97
  return `${country}${`${98 - rest}`.padStart(2, '0')}${bban}`
}

describe('a new IBAN', () => {
  it('passes if it is an example of the IBAN registry', () => {
    const examples = [
      'AD1200012030200359100100',
      'AL47212110090000000235698741',
      'BA391290079401028494',
      'BE68539007547034',
      'BR1800360305000010009795493C1',
      'BY13NBRB3600900000002Z00AB00',
    ]
    for (const iban of examples) expect(ibanProblem(iban), iban).to.equal(null)
  })

  it('is refused with the rule that it breaks, and without the number', () => {
    const broken = [
      ['XX68539007547034', 'this is no IBAN'],
      ['BE6853900754703', 'has 16 characters, and this one has 15'],
      ['BE68539007547043', 'the check digits of the IBAN'],
      [withCheckDigits('DE', '12030000O000202051'), 'a letter where DE has digits'],
      [WRONG_IN_BELGIUM, 'national check digits'],
    ] as const
    for (const [iban, rule] of broken) expect(ibanProblem(iban), iban).to.include(rule).and.not.include(iban.slice(4))
  })

  it('has the one pair of Belgian check digits that the remainder by 97 gives', () => {
    for (let number = 5_390_075_400; number < 5_390_075_500; number++) {
      const passing = Array.from({ length: 100 }, (_, pair) => pair).filter(
        pair => ibanProblem(withCheckDigits('BE', `${number}${`${pair}`.padStart(2, '0')}`)) === null,
      )
      expect(passing, `${number}`).to.deep.equal([number % 97 || 97])
    }
  })

  it('may have letters where the registry allows them and ibantools does not', () => {
    const bbans = {
      BY: 'NB1B3600900000002Z00AB00',
      DO: 'BA1R00000001212453611324',
      MK: '250ABC000005898',
      PK: 'SCBL00000011234567AB',
      PS: 'PALS0000000004001234567AB',
    }
    for (const [country, bban] of Object.entries(bbans))
      expect(ibanProblem(withCheckDigits(country, bban)), country).to.equal(null)
  })

  it('has a length in each of the 89 countries, which do not follow the lists of ibantools', () => {
    const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
    const countries = letters.flatMap(first => letters.map(second => first + second)).filter(usesIban)
    expect(countries).to.have.length(89).and.include('BI').and.not.include('SN')
    for (const country of countries) expect(storedIbanProblem(`${country}00`)).to.match(/has \d\d characters/)
    expect(['AL', 'MD', 'ME', 'MK', 'RS'].filter(isSepa)).to.have.length(5)
  })

  it('is not imported with wrong national check digits, and stops no other row', () => {
    const store = newLedger()
    const { people, problems } = importForBank(store, [`A,Ann,${WRONG_IN_BELGIUM},5`, 'B,Ben,BE68539007547034,5'])
    store.close()
    expect([people, problems.map(({ row, kind }) => [row, kind])]).to.deep.equal([1, [[2, 'wrong number']]])
  })
})

describe('a stored IBAN with wrong national check digits', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-iban-'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))
  const payee = { name: 'Ann', to: WRONG_IN_BELGIUM, bank: '', town: '', country: '' }

  it('is sent from a ledger, answered and reconciled', () => {
    const store = newLedger()
    const people = [{ ...payee, row: 2, person: 'A', amount: 500n }]
    const about = { purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    importPeople(store, { ...about, people, problems: [], ids: new Set(['A']), template: settings })
    approve(store, 1, 'manager', at)
    const text = send(store, 1, at).files[0]?.text ?? ''
    expect(text).to.include(`<IBAN>${WRONG_IN_BELGIUM}</IBAN>`)

    const bank = openBank(folder, problem => expect.fail(problem))
    bank.give(Buffer.from(text))
    bank.pass(9)
    const read = (name: string) => [readFileSync(path.join(folder, 'out', name))]
    for (const name of bank.answers()) applyBankFile(store, read(name))
    expect(paymentsOf(store, 1).map(({ state }) => state)).to.deep.equal(['paid'])
    const statements = bank.answers().filter(name => name.includes('statement'))
    const [found] = reconcile(store, statements.map(read), Date.parse(at))
    expect(found).to.deep.include({ problems: [], paid: { count: 1, total: 500n } })
    store.close()
  })

  it('does not make a bridge give back an order', () => {
    const store = openStore(path.join(folder, 'bridge.db'), bridgeMigrations)
    const rail = fileRail(store, { template: settings, purpose: 'flood', folder })
    expect(rail.check(payee)).to.equal(null)
    expect(rail.check({ ...payee, to: 'BE68539007547043' })).to.include('check digits')
    store.close()
  })

  it('opens in the settings of an account, from which no new import is made', () => {
    const file = path.join(folder, 'bank.json')
    writeFileSync(file, JSON.stringify({ ...account, debtor: { ...account.debtor, account: WRONG_IN_BELGIUM } }))
    const layout = readTemplate(file)
    if (!isBank(layout)) return expect.fail('these are the settings of a bank')
    const store = newLedger()
    expect(() => importForBank(store, ['B,Ben,BE68539007547034,5'], { layout })).to.throw(/debtor.account.*national/)
    store.close()
  })
})
