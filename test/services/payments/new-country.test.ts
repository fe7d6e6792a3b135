import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import { readHouseholds } from '@nexus/cover/terms/distribution/households'
import { readResidents } from '@nexus/funding/residents'
import { readRegisterList } from '@nexus/funding/residents/list'
import { csvLines, csvText } from '@nexus/kit/csv'
import type { ListOptions } from '@nexus/kit/tables/list'
import { expect } from 'chai'
import { chooseLanguage } from '../../../deploy/apply/payments/services.ts'
import { readUnits } from '../../../services/payments/src/formats/currency.ts'
import { asCommand } from '../../support/command-words.ts'
import { nexus } from '../../support/nexus.ts'

const bytes = (...rows: string[]) => new TextEncoder().encode(rows.join('\n'))
const account = (n: number) => `0x${`${n}`.repeat(40)}`

describe('an insurer in Mozambique', () => {
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-country-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  async function run(line: string, ...rows: string[]) {
    if (rows.length > 0) writeFileSync(path.join(root, 'list.csv'), bytes(...rows))
    const { status, stdout, stderr } = await nexus(line.split(' '), { cwd: root, env: { HOME: root, USER: 'olive' } })
    return { status, said: stdout + stderr }
  }
  const IMPORT = 'pay import list.csv --provider mobile-money --country MZ --currency MZN --by Olive'

  it('imports a Portuguese list with local signs, and holds the dead and the refused', async () => {
    const { said } = await run(
      `${IMPORT} --balance 9000MT --release-row 3`,
      'Código;Nome;Telefone;Valor (MT);Situação;Observações;Decisão;Pai',
      '1;Ana Cossa;841234501;1500 MT;activo;;;falecido',
      '2;Bento Sitoe;841234502;2.500,50 meticais;Ativa;marido faleceu;;',
      '3;Carla Tembe;841234503;100;falecida;;;',
      '4;Dino Macie;841234504;100;activo;faleceu em março de 2026;;',
      '5;Elsa Bila;841234505;100;activo;;rejeitado;',
      '6;Fina Chauque;841234506;100;desistiu;;;',
    )
    expect(said).to.contain('2 people').and.contain('4,000.50 MZN')
    expect(readFileSync(path.join(root, 'list-problems.csv'), 'utf8').replaceAll('"', '')).to.match(
      /\n4,.*Situação says deceased.*\s+5,.*Observações says deceased.*\s+6,.*Decisão is rejeitado.*\s+7,.*Situação says withdrawn/,
    )
  })

  it('removes its table of problems once the list is corrected, and keeps a file of that name that is not its own', async () => {
    const table = path.join(root, 'list-problems.csv')
    await run(IMPORT, 'Código;Nome;Telefone;Valor', '1;Ana;841234501;100', '2;Bento;84;100')
    expect(readFileSync(table, 'utf8')).to.contain('wrong number')
    await run(IMPORT, 'Código;Nome;Telefone;Valor', '1;Ana;841234501;100', '2;Bento;841234502;100')
    expect(existsSync(table)).to.equal(false)
    writeFileSync(table, 'my notes')
    expect((await run(IMPORT)).status).to.equal(0)
    expect(readFileSync(table, 'utf8')).to.equal('my notes')
  })

  it('pays nobody in silence who may have died or left', async () => {
    const rows = [
      'Ana;marido faleceu;não;sim;',
      'Bento;não faleceu;;;',
      'Carla;faleceu a 3 de Agosto;;;',
      'Dino (falecido);;;;',
      'Elsa;;sim;;',
      'Fina;;;não;',
      'Gil;recusou;;;',
      'Hugo;falecido - pagar à viúva;;;',
      'Inês;desistiu em maio;;;',
      'João;mudou-se para Tete;;;',
      'Lia;;;;03/08/2026',
    ].map((cells, n) => `${n + 1};8412345${n + 10};100;${cells}`)
    const { said } = await run(IMPORT, 'Código;Telefone;Valor;Nome;Observações;Óbito;Vivo?;Data do óbito', ...rows)
    const held = () => readFileSync(path.join(root, 'list-problems.csv'), 'utf8').match(/^\d+/gm)?.join()
    expect(said).to.contain('0 people').and.not.contain('not read')
    expect(held()).to.equal('2,3,4,5,6,7,8,9,10,11,12')
    rmSync(path.join(root, 'list-problems.csv'))
    const answered = await run(`${IMPORT} --ignore-column Observações --release-row 9 --release-row 12`)
    expect(answered.said).to.contain('4 people')
    expect(held(), 'whether somebody has left is decided for each row').to.equal('4,5,6,7,8,10,11')
    const approval = (await run('pay approve 1 --by Mark --dry-run')).said
    expect(approval).to.contain('called the column "Observações" harmless')
    expect(approval).to.contain('Row 9 is not held: "Observações" says "falecido - pagar à viúva"')
    const again = (await run(`${IMPORT} --dry-run`)).said
    expect(again, 'a kept answer lets no death through, but the released rows stay')
      .to.contain('4 people')
      .and.contain('keep what the officer made of them: 9, 12\n')
  })

  it('reads any word for a death in the columns of the eligible and the deceased, unless told not to', async () => {
    const rows = ['sim;N', 'falecido;', ';S', ';falecida'].map(
      (cells, n) => `${n + 1};84123450${n};100;Ana ${'ABCD'[n]};${cells}`,
    )
    const { said } = await run(`${IMPORT} --dry-run`, 'Código;Telefone;Valor;Nome;Elegível;Falecido', ...rows)
    expect(said).to.contain('1 person')
    expect((await run(`${IMPORT} --dry-run --column excluded=`)).said).to.contain('2 people')
  })

  it('exports no formula, whichever delimiter a spreadsheet takes', async () => {
    await run(IMPORT, 'id,name,phone,amount', '7;=1+1;,Ana Cossa,841234501,1500')
    await run('pay show 1 --out shown.csv')
    const hostile = ['=1', 'a;=1', 'a; +1', 'a;"@x"', 'a\n-1+x', 'a\t=1', ';;=1']
    const texts = [
      readFileSync(path.join(root, 'shown.csv'), 'utf8'),
      csvText([['-1', '+x'], ...hostile.map(text => ['x', text])]),
    ]
    expect(texts[0]).to.contain("7;'=1+1;")
    for (const text of texts)
      expect(
        text
          .slice(1)
          .split(/[,;\t\r\n]/)
          .filter(cell => /^[ "]*[=+@-]/.test(cell)),
      ).to.deep.equal([])
    expect(csvLines([['7;=1+1;', '-5']]), 'a file for a program').to.equal('7;=1+1;,-5\r\n')
  })

  it('makes no list of households with the dead, unless the column means something else', async () => {
    const create = `distribution create --input list.csv --claims-end 2029-01-01T00:00:00Z --asset ${account(9)} --out list.json`
    const rows = ['active', 'deceased', 'rejected'].map((status, n) => `${account(n + 1)},1,${status}`)
    const refused = await run(create, 'account,weight,status', ...rows)
    expect(refused.status).to.equal(2)
    expect(JSON.parse(refused.said).message).to.match(
      /line 3: "status" says "deceased".*line 4: "status" says "rejected".*--exclude-rows "status=deceased" --exclude-rows "status=rejected"/s,
    )
    expect((await run(`${create} --ignore-column Status`)).status).to.equal(2)
    const chosen = '--include-rows Status=deceased --include-rows status=Rejected'
    expect((await run(`${create} ${chosen}`)).said).to.contain('3 households')
    const next = (word: string) =>
      run(create.replace('list.json', `${word}.json`), 'account,weight,status', `${account(1)},1,${word}`)
    for (const word of ['tenant', 'deceased'])
      expect((await next(word)).status, 'the answer is for one file').to.equal(2)
  })

  it('texts in Portuguese, unless its bridge was set up in English', () => {
    const folder = { at: (...names: string[]) => path.join(root, ...names), has: () => false }
    const choose = (country: string) => chooseLanguage({ folder } as never, country) // it reads no more
    expect(['MZ', 'AO', 'KE'].map(choose)).to.deep.equal(['pt', 'pt', 'en'])
    mkdirSync(path.join(root, 'node'))
    folder.at = () => path.join(root, 'node/bridge.json')
    folder.has = () => true
    for (const language of ['en', 'pt']) {
      writeFileSync(folder.at(), JSON.stringify({ premiums: { sms: { language } } }))
      expect(choose('MZ')).to.equal(language)
    }
  })
})

describe("the signs of a list's own currency", () => {
  it('are read, and no other', () => {
    const usual =
      'MZN 1500 MT|MZN MTn 1500|MZN 1500 meticais|ZMW K1500|ZMW ZK 1,500|MWK MK1500|BDT Tk 1500|BDT ৳1500|BDT 1500 taka|AOA 1500 Kz|AOA 1500 kwanzas|ZAR R1500|ZAR 1500 rand|BRL R$ 1500|PEN S/. 1500|GHS GH¢1500|IDR Rp1500|MGA 1500 Ar|GMD D1500|THB ฿1500'
    for (const one of usual.split('|')) expect(readUnits(one.slice(4), one.slice(0, 3), '.'), one).to.equal(150_000n)
    for (const one of [
      'ZMW 32K',
      'ZMW 32 k',
      'MMK 32K',
      'LSL 32M',
      'MZN 32K',
      'KES 1500 MT',
      'MZN 1500 Kz',
      'MZN 2 mil',
      'MZN (15 MT)',
      'AOA –1500 Kz',
      'AOA Kz –1500',
    ])
      expect(readUnits(one.slice(4), one.slice(0, 3), '.'), one).to.equal('no-number')
  })

  it('are read for every currency, as its country prints them', () => {
    for (const currency of Intl.supportedValuesOf('currency'))
      for (const currencyDisplay of ['symbol', 'narrowSymbol', 'name'] as const) {
        const parts = new Intl.NumberFormat(`en-${currency.slice(0, 2)}`, {
          style: 'currency',
          currency,
          currencyDisplay,
        }).formatToParts(7)
        const sign = `${parts.find(({ type }) => type === 'currency')?.value}`
        // The names of withdrawn currencies have their years.
        if (!/[\d(-]/.test(sign))
          expect(readUnits(`${sign} 7`, currency, '.'), `${currency} ${sign}`).to.equal(readUnits('7', currency, '.'))
      }
  })
})

describe('the statuses of a list with accounts', () => {
  const readers: Record<string, (list: Uint8Array, options: ListOptions) => unknown[]> = {
    households: readHouseholds,
    members: (list, options) => readMembers(list, { symbol: 'USD', decimals: 6 }, undefined, options),
    residents: readResidents,
    register: (list, options) => readRegisterList(list, options).residents,
  }
  const list = (header: string, first: string, second: string) =>
    bytes(`account,amount,person,${header}`, `${account(1)},1,1,${first}`, `${account(2)},1,2,${second}`)

  for (const [name, read] of Object.entries(readers))
    it(`are read for ${name}`, () => {
      const warnings: string[] = []
      const options: ListOptions = { onWarning: ({ message }) => warnings.push(message) }
      for (const [header = '', ...cells] of [
        ['Situação', 'activo', 'falecido'],
        ['status', '', 'on hold'],
        ['Eligible', 'yes', 'no'],
        ['deceased', 'no', 'yes'],
        ['Anything', 'fine', 'died in May'],
        ['Falecido(a)', 'não', 'sim'],
        ['Alive?', 'yes', 'no'],
      ]) {
        const table = list(header, `${cells[0]}`, `${cells[1]}`)
        expect(() => read(table, options), header).to.throw(`line 3: "${header}" says`)
        expect(() => read(table, { ...options, ignoreColumn: [header] }), header).to.throw('line 3')
        expect(read(table, { ...options, includeRows: [`${header}=${cells[1]}`] })).to.have.length(2)
        expect(read(table, { ...options, excludeRows: [`${header}=${cells[1]}`] })).to.have.length(1)
      }
      expect(read(list('Father', 'alive', 'deceased'), options)).to.have.length(2)
      for (const [header = '', ...cells] of [
        ['status', 'married', 'transferred'],
        ['note', '', 'phone stolen'],
        ['died', '0', '1'],
        ['_validation_status', 'Approved', ''],
      ]) {
        const table = list(header, `${cells[0]}`, `${cells[1]}`)
        expect(
          asCommand(() => read(table, options)),
          header,
        ).to.throw(new RegExp(`^line 3: "${header}" .*--(ignore-column|exclude-rows) "${header}`, 's'))
        expect(read(table, { ...options, ignoreColumn: [header] })).to.have.length(2)
      }
      expect(() => read(list('note', 'widow', 'DO NOT PAY'), { ignoreColumn: ['note'] })).to.throw(
        /^line 3: "note" says/,
      )
      expect(warnings).to.deep.equal([])
    })
})
