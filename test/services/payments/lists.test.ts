import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { overviewOf } from '@nexus/payments/payouts/review/listing'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { markApproved } from '@nexus/payments/transfers/approval'
import { chooseTemplate } from '@nexus/payments/transfers/choose-template'
import { importList, type ListRequest } from '@nexus/payments/transfers/import-list'
import { readPayees } from '@nexus/payments/transfers/read-payees'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { zipOf } from '../../oracles/support/zip.ts'

const kenya = readTemplate('mobile-money')
const senegal = readTemplate('mobile-money', { country: 'SN', currency: 'XOF' })
const at = '2026-05-04T08:00:00.000Z'
type List = string[] | Uint8Array
type More = Partial<ListRequest>

/** Numbers get the style 1, which has `format`. A row whose first cell begins with `~` is hidden. */
function workbook(sheets: Record<string, (string | number)[][]>, format = '0') {
  const cell = (value: string | number) =>
    typeof value === 'number' ? `<c s="1"><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`
  const row = (cells: (string | number)[]) =>
    `<row${`${cells[0]}`.startsWith('~') ? ' hidden="1"' : ''}>${cells.map(cell).join('')}</row>`
  const names = Object.keys(sheets)
  return zipOf({
    'xl/workbook.xml': `<workbook>${names.map((name, n) => `<sheet name="${name}" r:id="r${n}"/>`).join('')}</workbook>`,
    'xl/_rels/workbook.xml.rels': `<R>${names.map((_, n) => `<Relationship Id="r${n}" Target="s${n}.xml"/>`).join('')}</R>`,
    'xl/styles.xml': `<s><numFmt numFmtId="164" formatCode="${format}"/><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></s>`,
    ...Object.fromEntries(
      Object.values(sheets).map((rows, n) => [`xl/s${n}.xml`, `<worksheet>${rows.map(row).join('')}</worksheet>`]),
    ),
  })
}

describe('a list as the organisation has it', () => {
  let store: Store
  beforeEach(() => {
    store = openLedger(null)
  })
  afterEach(() => store.close())

  const upload = (list: List, more: More = {}) => {
    const bytes = Array.isArray(list) ? Buffer.from(list.join('\n')) : list
    return importList(store, { bytes, file: 'flood.csv', template: kenya, by: 'officer', at, ...more })
  }
  const imported = (list: List, more?: More) => {
    const outcome = upload(list, more)
    return outcome.kind === 'imported' ? outcome : expect.fail(outcome.error.message)
  }
  const asked = (list: List, more?: More) => {
    const outcome = upload(list, more)
    return outcome.kind === 'question' ? outcome.question : expect.fail('nothing was asked')
  }
  /** Who would be paid, then the rows that are not. */
  const read = (list: List, more?: More) => {
    const { number, problems } = imported(list, { purpose: 'flood', ...more })
    return [
      ...paymentsOf(store, number ?? 0).map(one => `${one.person}|${one.name}|${one.destination}|${one.amount}`),
      ...problems.map(({ row, kind }) => `${row} ${kind}`),
    ]
  }
  const stopped = (list: List, more?: More) => {
    try {
      return upload(list, more).kind
    } catch (error) {
      return (error as { code: string }).code
    }
  }
  const AMINA = 'H1|Amina|+254712345101|450000'
  const one = (header: string, cells = '4500') => [`id,name,phone,${header}`, `H1,Amina,0712345101,${cells}`]

  describe('INV-PAY-60: says otherwise', () => {
    it('stops at another currency in a column, a header, a title, a cell or its format', () => {
      const lists = [
        one('amount,currency', '35,USD'),
        one('amount,Devise', '35,FCFA'),
        one('amount,payment/currency', '35,Ugandan shillings'),
        one('amount,Sarafu', '35,ugx'),
        one('Amount (UGX)'),
        one('amountUgx'),
        one('amount_usd'),
        one('amountUSD'),
        one('Amount in $'),
        one('amount', 'USh 150000'),
        one('amount', '€35'),
        ['Amounts in UGX', ...one('amount')],
        workbook(
          {
            A: [
              ['id', 'name', 'phone', 'amount'],
              ['H1', 'Amina', '0712345101', 35],
            ],
          },
          '[$USD] #,##0',
        ),
      ]
      expect(lists.map(list => stopped(list))).to.deep.equal(lists.map(() => 'other-currency'))
      expect(stopped(one('Budget USD'), { columns: { amount: 'Budget USD' } })).to.equal('other-currency')
      expect(stopped(one('amount,currency', '35,USD'), { columns: { currency: '' } })).to.equal('other-currency')
      expect(stopped(one('note'), { amount: '35 USD' })).to.equal('other-currency')
      expect(store.all('SELECT * FROM imports')).to.deep.equal([])
    })

    it('takes its own currency in any spelling, and names a row with an unknown one', () => {
      for (const list of [
        one('amount,currency', '4500,KSh'),
        one('Amount (USD),Amount (KES)', '35,4500'),
        one('amount', '"Ksh. 4,500/="'),
        ['For all, from a grant in USD', ...one('Amount KES')],
      ])
        expect(read(list)).to.deep.equal([AMINA])
      expect(read(one('amount,currency', '4500,goats'))).to.deep.equal(['2 missing field'])
      expect(read(one('amount', '(4500 KES)'))).to.deep.equal(['2 wrong amount'])
    })

    it('stops at another country, unless the officer says that the column means something else', () => {
      for (const country of ['UG', 'uga', 'Ouganda', '+256', 'أوغندا'])
        expect(asked(one('amount,country', `4500,${country}`)), country).to.include({
          code: 'other-country',
          about: 'meaning',
        })
      expect(read(one('amount,country', '4500,KEN'))).to.deep.equal([AMINA])
      expect(read(one('amount,country', '4500,Somalia'), { columns: { country: '' } })).to.deep.equal([AMINA])
    })

    it('pays no row that was rejected or held in ODK, Kobo or 121, whose copy is then no duplicate', () => {
      for (const [header, passed, ...held] of [
        ['ReviewState', '', 'rejected', 'hasIssues'],
        ['_validation_status', 'Approved', 'Not Approved', 'On Hold'],
        ['_validation_status', 'validation_status_approved', 'validation_status_on_hold', 'Non approuvé'],
        ['paymentAmountMultiplier,status', '1,included', '1,paused', '1,validated'],
        ['Status', 'married', 'Rejected', 'مرفوض'],
      ]) {
        const list = [
          ...one(`amount,${header}`, `4500,${passed}`),
          ...held.map(word => `H1,Amina,0712345101,35 USD,${word}`),
        ]
        expect(read(list), header).to.deep.equal([AMINA, '3 not approved', '4 not approved'])
      }
    })

    it('names those whose letters were lost, and no others', () => {
      const misread = (name: string, encoding: string) => new TextDecoder(encoding).decode(Buffer.from(name))
      const lost = [
        '??? ???',
        'Jos?',
        'Jos\ufffd',
        ...['José', 'Voilà', 'Şahin', 'محمد علي', 'Иван', 'አበበ'].map(name => misread(name, 'windows-1252')),
        misread('José', 'macintosh'),
        misread('فاطمة', 'windows-1256'),
      ]
      const whole = [
        'José Muñoz',
        'JOÃO',
        'ANDRÉ’S',
        'Úšák',
        'N’Guessan',
        'Nguyễn',
        'محمد علي',
        'Иван',
        'አበበ',
        'Åsa Ødegård',
      ]
      const rows = [...lost, ...whole].map((name, n) => `${n},${name},07123451${n + 10},5`)
      const { problems } = imported(['id,name,phone,amount', ...rows])
      expect(problems.map(({ row, kind }) => [row, kind])).to.deep.equal(lost.map((_, n) => [n + 2, 'lost letters']))
    })

    it('pays no amount that a comma has cut short, and no hidden row', () => {
      expect(read(one('amount', '4,500'))).to.deep.equal(['2 wrong amount'])
      expect(read(one('amount,note', '4,500,'))).to.deep.equal(['2 wrong amount'])
      expect(read([...one('amount', '"4,500"'), 'H2,Ben,0712345102,"45,00"'])).to.include('2 wrong amount')
      const rows = [
        ['id', 'name', 'phone', 'amount'],
        ['H1', 'Amina', 712345101, 4500],
        ['~', 'Ben', 712345102, 4500],
      ]
      expect(read(workbook({ A: rows }))).to.deep.equal([AMINA, '3 left out'])
    })

    it('shows the approver new numbers first, then new amounts by their size', () => {
      const list = (...rows: string[]) => ['id,name,phone,amount', ...rows.map((row, n) => `H${n},${row}`)]
      const april = ['A', 'B', 'C', 'D', 'E'].map((name, n) => `${name},071234510${n},4500`)
      imported(list(...april), { purpose: 'April' })
      markApproved(store, 1, 'manager', at)
      const may = [
        'A,0712345100,4500',
        'Z,0712345101,4500',
        'C,0712345102,5000',
        'D,0712345103,450000',
        'E,0712345199,4500',
      ]
      imported(list(...may), { purpose: 'May' })
      const changes = (count: number, offset: number) =>
        overviewOf(store, 2, count, offset).list.map(({ change }) => change)
      expect(changes(2, 0)).to.deep.equal([
        'another number than +254…5104 in import 1',
        'another amount than 4,500 KES in import 1',
      ])
      expect(
        overviewOf(store, 2, 5)
          .list.map(({ name }) => name)
          .join(''),
      ).to.equal('EDCZA')
      expect(changes(2, 3)).to.deep.equal(['another name than in import 1', ''])
      expect(overviewOf(store, 2, 1)).to.include({ warnings: 4, otherAmounts: 2, otherPayees: 2 })
    })
  })

  it('reads exports of Kobo and ODK by names or labels, and never takes the enumerator for the payee', () => {
    const kobo = (...headers: string[]) => [
      ['phonenumber', 'enumerator/name', ...headers, '_id', '_uuid'].map(name => `"${name}"`).join(';'),
      '"0700000001";"Eve";"H1";"Amina";"0712345101";"9001";"u1"',
    ]
    const odk =
      'SubmissionDate,phonenumber,hh-hh_id,hh-head_name,hh-phone,meta-instanceID,SubmitterID,SubmitterName,Status\nx,0700000001,H1,Amina,0712345101,u,7,Eve,'
    for (const list of [
      kobo('household/hh_id', 'household/head_name', 'household/contact/phone_number'),
      kobo('1.1 Household ID', 'What is the name of the household head?', 'Contact/Phone number:'),
      kobo('Identifiant du ménage', 'Nom du chef de ménage', 'Numéro de téléphone'),
      [odk],
      zipOf({ 'form.csv': odk, 'form-members.csv': 'id,name,phone,PARENT_KEY\nM1,Kid,0712345109,u' }),
    ])
      expect(read(list, { amount: '4,500' })).to.deep.equal([AMINA])
  })

  it('reads French, Spanish and Arabic, with their digits and the parts of names', () => {
    const french = ['Identifiant;Nom;Prénom;Téléphone;Montant (FCFA)', 'M1;Diop;Awa;77 123 45 01;25 000']
    expect(read(french, { template: senegal })).to.deep.equal(['M1|Awa Diop|+221771234501|25000'])
    const spanish = ['Cédula;Nombre;Apellidos;Número de celular;Monto', 'H1;Ana;Ruiz Díaz;0712345101;4.500,50']
    expect(read(spanish)).to.deep.equal(['H1|Ana Ruiz Díaz|+254712345101|450050'])
    const arabic = [
      'رقم الهوية,الإسم,رقم الهاتف,المبلغ',
      '١٢,أمينة,\u200f٠٧١٢٣٤٥١٠١,٤٬٥٠٠٫٥٠',
      '۱۳,علي,0712345102,۵',
      '13,علي,0712345103,5',
    ]
    expect(read(arabic)).to.deep.equal(['١٢|أمينة|+254712345101|450050', '3 duplicate', '4 duplicate'])
  })

  it('takes the Arabic decimal mark for one where the currency has thousandths', () => {
    const template = readTemplate('mobile-money', { country: 'JO', currency: 'JOD' })
    const list = ['id,name,phone,amount', 'H1,Ali,0791234501,٤٥٫٥٠٠']
    expect(read(list, { template })).to.deep.equal(['H1|Ali|+962791234501|45500'])
    expect(upload([...list, 'H2,Ben,0791234502,4.500'], { template }).kind).to.equal('question')
    expect(upload(['id,name,phone,amount', 'H1,Ali,0712345101,٤٫٥٠٠']).kind).to.equal('question')
  })

  it("asks for the currency of a country that does not have the template's", () => {
    for (const provider of ['mobile-money', 'bank', 'pawapay'])
      expect(() => chooseTemplate(provider, { country: 'UG' })).to.throw('KES, which is not the currency of UG')
    expect(chooseTemplate('mobile-money', { country: 'KE' }).currency).to.equal('KES')
    expect(chooseTemplate('mobile-money', { country: 'UG', currency: 'KES' }).currency).to.equal('KES')
  })

  it("multiplies one amount by 121's multiplier, and asks where the list has amounts too", () => {
    const list = [
      'referenceId,fullName,phoneNumber,paymentAmountMultiplier',
      'H1,Amina,254712345101,3',
      'H2,Ben,254712345102,0',
    ]
    expect(read(list, { amount: '1500' })).to.deep.equal([AMINA, '3 wrong amount'])
    const both = one('amount,paymentAmountMultiplier', '4500,3')
    expect(asked(both).message).to.contain('may or may not include')
    expect(read(both, { columns: { multiplier: '' } })).to.deep.equal([AMINA])
    expect(asked(one('amount'), { amount: '5' }).message).to.contain('an amount for everybody too')
  })

  it('pays nobody again whose ID or purpose was typed in another way', () => {
    const list = (...rows: string[]) => ['id,name,phone,amount', ...rows]
    const paid = ['HH-2,A,0712345102,5', '1-23,B,0712345103,5']
    imported(list(...paid), { purpose: 'Février' })
    markApproved(store, 1, 'manager', at)
    expect(imported(list(...paid), { purpose: 'fevrier' })).to.include({ number: null, known: 2 })
    const retyped = ['hh 02,A,0712345122,5', '12-3,C,0712345123,5']
    const held = imported(list(...retyped), { purpose: 'Février' })
    expect([held.people, held.problems.map(({ row, kind }) => `${row} ${kind}`)]).to.deep.equal([1, ['2 duplicate']])
    expect(imported(list(...paid, ...retyped), { purpose: 'Février' })).to.include({ people: 2, known: 2 })
  })

  it('finds the sheet with the people, or asks', () => {
    const people = [
      ['id', 'name', 'phone', 'amount'],
      ['H1', 'Amina', 712345101, 4500],
    ]
    const members = [
      ['id', 'name', 'phone', 'amount', '_parent_index'],
      ['M1', 'Kid', 712345109, 1, 1],
    ]
    expect(read(workbook({ Notes: [['Read', 'me']], Form: people, members }))).to.deep.equal([AMINA])
    const months = workbook({ April: people.slice(0, 1), May: people })
    expect(asked(months)).to.deep.include({ about: 'sheet', choices: ['April', 'May'] })
    expect(read(months, { sheet: 'May' })).to.deep.equal([AMINA])
  })

  it('asks for columns with samples, and keeps the answer for these headers only', () => {
    const list = [
      'Flood response, Tana River',
      'Kaya;Jina;Phone;Téléphone;Kiasi',
      'H1;Amina;0700000001;0712345101;4500',
    ]
    const outcome = upload(list)
    if (outcome.kind !== 'question' || outcome.question.about !== 'columns') return expect.fail()
    const { headers, fields } = outcome.question
    expect(headers[1]).to.deep.equal({ name: 'Jina', samples: ['Amina'] })
    expect(fields[1]).to.deep.include({ column: 'phone', chosen: null, candidates: ['Phone', 'Téléphone'] })
    expect(JSON.stringify([outcome.error, outcome.error.message, outcome.error.cause])).not.to.match(/Amina|0712/)
    const columns = { person: 'Kaya', name: 'jina', amount: 'Kiasi' }
    expect(asked(list, { columns }).code).to.equal('which-column')
    imported(list, { columns: { ...columns, phone: 'Téléphone' }, isTrial: true })
    expect(asked(list).code).to.equal('no-column')
    expect(read(list, { columns: { ...columns, phone: 'Téléphone' } })).to.deep.equal([AMINA])
    expect(read(['Kiasi,Kaya,Jina,Téléphone,Phone', '4500,H1,Amina,0712345101,0700000001'])).to.deep.equal([AMINA])
    expect(asked(['Kiasi,Kaya,Jina,Téléphone,Phone,Simu', '4500,H1,Amina,0712345101,1,2']).code).to.equal('no-column')
  })

  it('takes no header that only resembles a field', () => {
    expect(asked(one('Amount paid')).message).to.equal('no column of the amount')
    expect(asked(['Code,name,phone,amount', '7,Amina,0712345101,5']).message).to.equal('no column of the ID')
    expect(read(one('amount,Household name', '4500,Wanjiru'), { template: readTemplate('pawapay') })).to.deep.equal([
      AMINA,
    ])
  })

  it('keeps the columns beside a vault too', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-lists-'))
    try {
      const bytes = Buffer.from(one('Kiasi').join('\n'))
      await readPayees(folder, bytes, kenya, { columns: { amount: 'Kiasi' } }).keepColumns()
      expect(readPayees(folder, bytes, kenya, {}).read.people[0]).to.include({ amount: 450_000n })
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('asks for the purpose and the decimal mark', () => {
    imported(one('amount'))
    expect(asked(one('amount'), { file: 'flood (2).csv' })).to.include({
      about: 'purpose',
      purpose: 'flood',
      people: 1,
    })
    expect(asked(one('amount', '4.500')).about).to.equal('decimalMark')
    expect(read(one('amount', '4.500'), { decimalMark: ',' })).to.deep.equal([AMINA])
  })

  it('gives the cell of each problem, and imports again with corrections', () => {
    const list = [
      'id,name,phone,amount',
      'H1,Amina,07123,4500',
      'H2,Ben,0712345102,5',
      'H2,Ben,0712345103,5',
      'H3,Cy,0712345104,1',
    ]
    expect(imported(list).fixes[0]).to.deep.include({ row: 2, column: 'phone', value: '07123', name: 'Amina' })
    const corrections = [{ row: 2, column: 'phone', value: '0712345101' }] as const
    expect(read(list, { corrections, leftOut: [3, 5] })).to.deep.equal([AMINA, 'H2|Ben|+254712345103|500'])
    expect(paymentsOf(store, 1)).to.deep.equal([])
  })

  it('knows an ID again that a spreadsheet has reformatted, and takes no error for one', () => {
    imported(['id,name,phone,amount', '1001,Amina,0712345101,5'])
    markApproved(store, 1, 'manager', at)
    const again = ['id;name;phone;amount', '1,001;Amina;0712345199;5', '#N/A;Ben;0712345102;5', '3;#REF!;0712345103;5']
    expect(read(again)).to.deep.equal(['2 changed after approval', '3 missing field', '4 missing field'])
  })

  it('keeps as much of a date of birth as is certain', () => {
    const dates = ['1980-05-17', '17/05/1980', '03/04/1980', '1980', 'unknown', '29358']
    imported([
      'id,name,phone,amount,Date de naissance,nationality',
      ...dates.map((date, n) => `${n},A,071234510${n},5,${date},Somalia`),
    ])
    const payments = paymentsOf(store, 1)
    expect(payments.map(({ birthDate }) => birthDate)).to.deep.equal([
      '1980-05-17',
      '1980-05-17',
      '1980',
      '1980',
      '',
      '1980-05-17',
    ])
    expect(payments[0]).to.include({ nationality: 'SO' })
  })
})
