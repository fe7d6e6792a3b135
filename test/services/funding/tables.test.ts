import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { withCommandWords } from '@nexus/cli/shared/remedies'
import { type AmountForm, BASE_UNITS } from '@nexus/funding/amounts'
import { readRoundFile } from '@nexus/funding/file'
import { csvRoundReader, readJsonRound } from '@nexus/funding/input'
import { ROUND_LIMITS } from '@nexus/funding/round'
import type { NexusError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { zipOf } from '../../oracles/support/zip.ts'
import { commandText } from '../../support/command-words.ts'

const HEADER = 'project,contributor,amount'
const CENTS: AmountForm = { decimals: 2, decimalMark: null }

function read(text: string, amounts: AmountForm = BASE_UNITS) {
  const reader = csvRoundReader(ROUND_LIMITS, amounts)
  reader.push(new TextEncoder().encode(text))
  return reader.finish()
}

/** The gifts to each project, and the total of each person. */
function given(text: string, amounts?: AmountForm) {
  const { tallies, contributions } = read(text, amounts).round
  const people: Record<string, bigint> = {}
  for (const gifts of contributions?.byProject ?? [])
    for (const [person, amount] of gifts) {
      const name = contributions?.contributors[person] ?? ''
      people[name] = (people[name] ?? 0n) + amount
    }
  return { projects: Object.fromEntries(tallies.map(one => [one.project, one.contributed])), people }
}

function refusalOf(act: () => unknown): { code: string; message: string } {
  try {
    act()
  } catch (error) {
    const { code, message, exitCode } = error as NexusError
    expect(exitCode, message).to.equal(2)
    return { code, message: withCommandWords(error as NexusError).message }
  }
  throw new Error('was not refused')
}

describe('a table as people save it', () => {
  const right = { projects: { Café: 16n, Pump: 25n }, people: { Zoë: 25n, Tom: 16n } }
  const lines = ['project,contributor,amount', 'Café,Zoë,9', 'Café,Tom,7', 'Pump,Tom,9', 'Pump,Zoë,16']
  const csv = lines.join('\n')
  const forms: [what: string, text: string][] = [
    ['by semicolon', csv.replaceAll(',', ';')],
    ['by tab', csv.replaceAll(',', '\t')],
    ['by vertical bar', csv.replaceAll(',', ' | ')],
    ['by blanks', csv.replaceAll(',', '   ')],
    ['line ends of old spreadsheets for the Mac', csv.replaceAll('\n', '\r')],
    ['a title, a comment and an empty line above', `"Gifts, spring"\n# from the bank\n\n${csv}`],
    ['the line with which Excel names the delimiter', `sep=;\r\n${csv.replaceAll(',', ';').replaceAll('\n', '\r\n')}`],
    ['empty rows between and at the end', `${csv.replace('\nPump', '\n\n,,\n  \nPump')}\n,,\n\n`],
    ['empty columns behind', `${lines.map(line => `${line},,`).join('\n')}\n`],
    ['column names in other letters', csv.replace(HEADER, ' Project ,CONTRIBUTOR,"Amount (EUR)"')],
    ['other usual column names', csv.replace(HEADER, 'recipient,donor,value')],
    ['padded and quoted numbers', csv.replace('Zoë,9', 'Zoë, "9" ').replace('Tom,7', 'Tom,\u00a07 ')],
    [
      'further columns, which may be named twice',
      [
        'note,project,contributor,note,amount',
        'a,Café,Zoë,b,9',
        ',Café,Tom,,7',
        '1,Pump,Tom,2,9',
        'x,Pump,Zoë,,16',
      ].join('\n'),
    ],
  ]
  // Zoë gave 9 + 16, Tom 7 + 9.
  for (const [what, text] of forms)
    it(`is read: ${what}`, () => {
      expect(given(text)).to.deep.equal(right)
    })

  it('tells what was understood', () => {
    expect(
      read(`round 4\nproject;date;contributor;amount\nWell;1 May;amina;5\n;;;\nWell;2 May;peter;4\n`).table,
    ).to.deep.equal({
      delimiter: ';',
      columns: 4,
      unread: ['date'],
      rows: 2,
    })
  })

  it('counts lines from the first of the file, whatever is above the table', () => {
    expect(refusalOf(() => read(`round 4\n\n${HEADER}\nWell,amina,5\nWell,peter,many\n`)).message).to.match(/^line 5: /)
  })

  it('does not add up amounts of two currencies', () => {
    const rows = (...currencies: string[]) =>
      `${HEADER},currency\n${currencies.map(currency => `Well,amina,5,${currency}`).join('\n')}`
    expect(given(rows('EUR', 'eur ')).projects).to.deep.equal({ Well: 10n })
    expect(refusalOf(() => read(rows('EUR', 'USD')))).to.deep.include({
      code: 'mixed-currencies',
      message: 'line 3: the amount is in "USD", others are in "EUR": a round has one currency',
    })
  })
})

describe('names in a table', () => {
  it('are one person and one project however they are spelled, shown as first written', () => {
    const table = [
      HEADER,
      'Old  Well ,Zo\u00eb,4',
      'old well,ZOE\u0308,4',
      '"OLD\u00a0WELL"," zo\u00eb\u200b",1',
      'New Well,Straße,9',
      'New Well,ＳＴＲＡＳＳＥ,7',
    ].join('\n')
    expect(given(table)).to.deep.equal({
      projects: { 'Old Well': 9n, 'New Well': 16n },
      people: { Zoë: 9n, Straße: 16n },
    })
    // One root of 9 and one of 16, not a sum of several.
    expect(read(table).round.tallies.map(({ sqrtSum }) => sqrtSum)).to.deep.equal([3n, 4n])
  })

  it('stay different where letters or digits differ', () => {
    expect(Object.keys(given(`${HEADER}\np,ann,1\np,anne,1\np,an n,1\np,ann1,1\np,änn,1\n`).people)).to.have.length(5)
  })

  it('are alike among tallies too: a second tally of a project is refused', () => {
    expect(refusalOf(() => read('project,sqrtSum,contributed\nWell,2,4\nWELL ,3,9\n')).code).to.equal(
      'duplicate-project',
    )
  })
})

describe('amounts of money', () => {
  const amounts = (list: string[], form: AmountForm = CENTS) =>
    given(`project\tcontributor\tamount\n${list.map((text, i) => `${i}\tx\t${text}`).join('\n')}`, form).projects
  const cents = (list: string[], form?: AmountForm) => Object.values(amounts(list, form))

  it('are read with a point or a comma, separators of thousands and one currency', () => {
    expect(cents(['12.50', '4', '0.5', '.05', '1,234.50', '1,234,567', '12,34,567.00'])).to.deep.equal([
      ...[1250n, 400n, 50n, 5n, 123450n, 123456700n, 123456700n],
    ])
    expect(cents(['12,50', '1.234,50', '1.234.567', '1 234,5', '1\u202f234', "1'234,00"])).to.deep.equal([
      ...[1250n, 123450n, 123456700n, 123450n, 123400n, 123400n],
    ])
    expect(cents(['$12.50', '$ 4', '$1,000.00'])).to.deep.equal([1250n, 400n, 100000n])
    expect(cents(['12,50 €', '4€'])).to.deep.equal([1250n, 400n])
    expect(cents(['KES 12.50', '4 KES'])).to.deep.equal([1250n, 400n])
  })

  it('are read with the decimals of the token, exactly', () => {
    expect(cents(['0.000000000000000001', '1'], { decimals: 18, decimalMark: null })).to.deep.equal([1n, 10n ** 18n])
  })

  it('that may be one of two are decided by the others, also by later ones', () => {
    expect(cents(['1,234', '2.50'])).to.deep.equal([123400n, 250n])
    expect(cents(['1.234', '2,50'])).to.deep.equal([123400n, 250n])
    expect(cents(['2.50', '1,234'])).to.deep.equal([250n, 123400n])
  })

  it('that may be one of two are refused with the choices where nothing decides, and read as told', () => {
    expect(refusalOf(() => cents(['5', '1,234'])).message).to.equal(
      'line 3: amount "1,234" may be 1234 or 1.234: give --decimal-mark point for 1234, or give --decimal-mark comma for 1.234',
    )
    expect(refusalOf(() => cents(['1.234'], BASE_UNITS)).code).to.equal('unclear-amount')
    expect(cents(['1,234'], { decimals: 3, decimalMark: '.' })).to.deep.equal([1234000n])
    expect(cents(['1,234'], { decimals: 3, decimalMark: ',' })).to.deep.equal([1234n])
    expect(cents(['1,234'], { decimals: null, decimalMark: '.' })).to.deep.equal([1234n])
  })

  const refused: [what: string, list: string[], code: string][] = [
    ['a point here and a comma there', ['12.50', '12,50'], 'mixed-decimal-marks'],
    ['two currencies', ['$5', '€5'], 'mixed-currencies'],
    ['more decimals than the token has', ['12.505'.replace('12', '1200')], 'too-many-decimals'],
    ['a number that a spreadsheet shortened', ['1.2E+18'], 'bad-amount'],
    ['a negative amount', ['-$5.00'], 'negative-amount'],
    ['a negative amount of accountants', ['(5.00)'], 'negative-amount'],
    ['groups that are none', ['1,23,4.50'], 'bad-amount'],
    ['a percentage', ['5%'], 'bad-amount'],
    ['a mark and no digit', ['.'], 'bad-amount'],
  ]
  for (const [what, list, code] of refused)
    it(`are refused: ${what}`, () => {
      expect(refusalOf(() => cents(list)).code).to.equal(code)
    })

  it('are refused in scientific notation, with that cause', () => {
    expect(refusalOf(() => cents(['1.250E+01'])).message).to.include('"1.250E+01" is in scientific notation')
  })

  it('need the decimals of the token to be told', () => {
    for (const text of ['12.50', '$12', '5.00'])
      expect(refusalOf(() => cents([text], BASE_UNITS)).message, text).to.include('--decimals 2')
  })

  it('are numbers or texts in JSON, with a point', () => {
    const rows = [12.5, '4.00', 3, '1.234'].map((amount, i) => ({ Project: `${i}`, Donor: 'x', amount, date: '1 May' }))
    const { round, table } = readJsonRound(JSON.stringify(rows), ROUND_LIMITS, { decimals: 3, decimalMark: null })
    expect(round.tallies.map(({ contributed }) => contributed)).to.deep.equal([12500n, 4000n, 3000n, 1234n])
    expect(table).to.deep.equal({ delimiter: null, columns: 4, unread: ['date'], rows: 4 })
  })
})

describe('the encoding of a file', () => {
  let file: string
  before(async () => {
    file = path.join(await mkdtemp(path.join(tmpdir(), 'nexus-tables-')), 'round.csv')
  })
  after(() => rm(path.dirname(file), { recursive: true, force: true }))

  const utf16 = (text: string) => Buffer.from(text, 'utf16le')
  const text = `${HEADER}\nCafé,Zoë,9\n`
  const encodings: [encoding: string | undefined, bytes: Buffer][] = [
    [undefined, Buffer.from(`\uFEFF${text}`)],
    ['utf-16le', utf16(`\uFEFF${text}`)],
    ['utf-16be', utf16(`\uFEFF${text}`).swap16()],
    ['utf-16le', utf16(text)],
    ['windows-1252', Buffer.from(text, 'latin1')],
  ]
  it('is UTF-8, or the one that is named', async () => {
    for (const [encoding, bytes] of encodings) {
      await writeFile(file, bytes)
      const { tallies, contributions } = await readRoundFile(file, { encoding })
      expect([tallies[0]?.project, contributions?.contributors[0]]).to.deep.equal(['Café', 'Zoë'])
      if (encoding) expect(await readRoundFile(file).catch(commandText)).to.include('or give --encoding')
    }
  })

  it('is never guessed: a pasted row that would split a project is refused, also where it comes late', async () => {
    for (const count of [1, 60_000]) {
      const rows = Array.from({ length: count }, (_, n) => `Café,person number ${n % 10},1\n`).join('')
      await writeFile(file, Buffer.concat([Buffer.from(`${HEADER}\n${rows}`), Buffer.from('Café,Zoë,9', 'latin1')]))
      const error = await readRoundFile(file).catch(cause => cause)
      expect([error.code, error.exitCode, error.details?.line]).to.deep.equal(['which-encoding', 2, count + 2])
    }
  })

  it('does not matter in a workbook, whose numbers have a point', async () => {
    const cells = [
      ['Project', 'Donor', 'Amount'],
      ['Café', 'Zoë', 1.234],
      ['Café', 'zoë ', 2],
    ].map(row =>
      row.map(cell =>
        typeof cell === 'number' ? `<c><v>${cell}</v></c>` : `<c t="inlineStr"><is><t>${cell}</t></is></c>`,
      ),
    )
    const rows = cells.map(row => `<row>${row.join('')}</row>`).join('')
    const book = { 'xl/workbook.xml': '<workbook/>', 'xl/worksheets/sheet1.xml': `<worksheet>${rows}</worksheet>` }
    await writeFile(file, zipOf(book))
    const { tallies } = await readRoundFile(file, { amounts: { decimals: 3, decimalMark: null } })
    expect(tallies).to.deep.equal([{ project: 'Café', sqrtSum: 56n, contributed: 3234n }]) // 56² = 3136, 57² = 3249
    await writeFile(file, 'PK\u0003\u0004 and no more')
    const error = await readRoundFile(file).then(String, (cause: NexusError) => cause)
    expect(error).to.deep.include({ code: 'bad-workbook', exitCode: 2 })
  })
})
