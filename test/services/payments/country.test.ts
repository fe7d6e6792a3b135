/** Money, headers and remarks outside Kenya. desk-sale.test.ts sells in Senegal. */
import { phoneCountries } from '@nexus/kit/destination'
import { expect } from 'chai'
import { describeCountry } from '../../../services/payments/src/formats/country.ts'
import { currencyDecimals, parseMoney, readTypedMoney } from '../../../services/payments/src/formats/currency.ts'
import { sumCharges } from '../../../services/payments/src/formats/iso20022/charges-reader.ts'
import { readTemplate } from '../../../services/payments/src/formats/template.ts'
import { readList } from '../../../services/payments/src/people/lists/people.ts'
import { readMoney } from '../../../services/payments/src/transfers/rules/money.ts'

const readWith = (choices: object, ...lines: string[]) =>
  readList(Buffer.from(lines.join('\n')), readTemplate('pawapay:SN'), choices).read
const read = (...lines: string[]) => readWith({}, ...lines)

describe('a country', () => {
  it('has a current currency and a language', () => {
    for (const code of phoneCountries) currencyDecimals(describeCountry(code).currency)
    const found = ['SN', 'KE', 'TZ', 'ET', 'SV', 'SL', 'JO'].map(code => Object.values(describeCountry(code)).join(' '))
    expect(found).to.deep.equal(['XOF fr', 'KES en', 'TZS sw', 'ETB am', 'USD es', 'SLE en', 'JOD ar'])
    for (const code of ['', 'S', 'SEN', 'XX']) expect(() => describeCountry(code)).to.throw('unknown country')
  })

  it("follows a template's name", () => {
    expect(readTemplate('pawapay:KE')).to.deep.equal(readTemplate('pawapay'))
    expect(readTemplate('pawapay:ZM')).to.include({ country: 'ZM', currency: 'ZMW' })
    expect(readTemplate('pawapay:CD:USD')).to.include({ country: 'CD', currency: 'USD' })
    expect(readTemplate('stellar:SN')).to.include({ country: 'SN', currency: 'USD' })
    expect(() => readTemplate('pawapay:Senegal')).to.throw('as in NAME:SN')
  })
})

describe('an amount', () => {
  it('is the same in a form and in a list', () => {
    const texts = ['10000,00', '10.000', '10 000', '10\u202f000 F', '10.000F', '10 000 Frs', 'FCFA 10 000', '١٠٠٠٠']
    const rows = texts.map((text, n) => `${n + 1};77 600 00 4${n};${text}`)
    const expected = texts.map(() => 10_000n)
    expect(read('id;phone;amount', ...rows).people.map(({ amount }) => amount)).to.deep.equal(expected)
    expect(texts.map(text => readTypedMoney(text, 'XOF'))).to.deep.equal(expected)
    expect(readMoney('10.000 XOF').parts[0]?.units).to.equal(10_000n)
    for (const text of ['1,250.50', '1.250,50', '1250,5', 'KSh 1250.50/=', '1250.500', '1,250.500'])
      expect(parseMoney(text, 'KES'), text).to.equal(125_050n)
  })

  it('is refused if it can be two, or is none of this currency', () => {
    expect(() => readTypedMoney('10.000', 'KES')).to.throw('can be 10 or 10000 KES')
    expect(() => parseMoney('12.345', 'KES')).to.throw('more than 2 decimals')
    expect(() => readTypedMoney('45.125', 'TND')).to.throw('can be 45.1250 or 45125 TND')
    for (const text of ['', '-5', '12,5', '50 USD', '1 0000', '1500,000', '1500.000,5', '500²'])
      expect(() => readTypedMoney(text, 'XOF'), text).to.throw('is no amount of XOF')
  })

  it('keeps its decimal point in a stored rule, with one warning', () => {
    const { warn } = console
    const warnings: string[] = []
    console.warn = text => warnings.push(text)
    try {
      expect([parseMoney('10.000', 'KES'), readMoney('10.000 KES').parts[0]?.units]).to.deep.equal([1_000n, 1_000n])
    } finally {
      console.warn = warn
    }
    expect(warnings).to.deep.equal(['"10.000" is read as 10 KES: if you mean thousands, write it without the point'])
  })

  it('keeps its decimal point in dinars in a setting, and in a bank file', () => {
    expect([parseMoney('45.125', 'TND'), readTypedMoney('45.1250', 'TND')]).to.deep.equal([45_125n, 45_125n])
    expect(sumCharges([{ amount: '250.000', currency: 'XOF' }])?.units).to.equal(250n)
  })
})

describe('a list in each of our languages', () => {
  const lists = [
    ['Member No.;Farmer name;Mobile;Amount;Remarks', 'has died', 'died 3 August', 'deceased husband'],
    ['N° adhérent;Prénom(s) et Nom;N° Tél.;Montant;Remarque', 'Décédé(e)', 'décédée le 1er août 2027', 'décès du mari'],
    [
      'Nº de socio;Apellidos y nombres;Celular;Monto;Comentarios',
      'murió',
      'falleció el 3 de agosto',
      'falleció su esposo',
    ],
    [
      'Namba ya mwanachama;Jina;Simu;Kiasi (XOF);Maelezo',
      'amefariki dunia',
      'alifariki tarehe 3 Agosti',
      'mume amefariki',
    ],
    ['رقم العضو;الاسم;الهاتف;المبلغ;ملاحظة', 'متوفاة', 'توفي في ٣ أغسطس', 'توفي زوجها'],
    ['የአባል ቁጥር;ሙሉ ስም;ስልክ ቁጥር;መጠን;አስተያየት', 'ሞታለች', 'በነሐሴ 3 ሞቷል', 'ባሏ ሞቷል'],
  ]
  for (const [header = '', ...remarks] of lists)
    it(`holds the dead, and pays the widow once her row counts: ${header}`, () => {
      const { people, problems } = readWith(
        { ignoreColumn: header.split(';').slice(-1), includeRows: ['(line 4)'] },
        header,
        ...remarks.map((text, n) => `M${n};Awa Gaye;77600004${n};500;${text}`),
      )
      expect(problems.map(({ problem }) => problem.includes('"deceased"'))).to.deep.equal([true, true])
      expect(people[0]).to.include({ person: 'M2', name: 'Awa Gaye', to: '+221776000042', amount: 500n })
    })

  it('prefers a usual header to a less usual one', () => {
    const [one] = readWith(
      { ignoreColumn: ['Kiasi'] },
      'Matricule;id;Prénoms et Nom;name;phone;Kiasi;amount',
      'M1;7;Agent;Awa;776000040;9;500',
    ).people
    expect(one).to.include({ person: '7', name: 'Awa', amount: 500n })
  })
})
