import { requireIntact } from '@nexus/kit/tables/archive'
import { readDate } from '@nexus/kit/tables/dates'
import { plainNumber } from '@nexus/kit/tables/numbers'
import { readRecords } from '@nexus/kit/tables/records'
import { tableText } from '@nexus/kit/tables/table-text'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { strToU8, zipSync } from 'fflate'
import { readDate as readDateOfEvidence } from '../../../oracles/shared/intake/dates.ts'
import { plainNumber as plainNumberOfEvidence } from '../../../oracles/shared/intake/numbers.ts'
import { tableText as tableTextOfEvidence } from '../../../oracles/shared/intake/table-text.ts'
import { refusalOf } from '../../oracles/support/data.ts'
import { zipOf } from '../../oracles/support/zip.ts'

const sheet = (rows: string) => ({
  'xl/workbook.xml': '<workbook><sheets><sheet name="Pay" r:id="rId1"/></sheets></workbook>',
  'xl/styles.xml':
    '<styleSheet><cellXfs count="4"><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="22"/><xf numFmtId="20"/></cellXfs></styleSheet>',
  'xl/worksheets/sheet1.xml': `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
})
const cell = fc.oneof(
  fc.integer({ min: 0, max: 80_000 }).map(days => `<c s="1"><v>${days}</v></c>`),
  fc.double({ noNaN: true, noDefaultInfinity: true }).map(value => `<c><v>${value}</v></c>`),
  fc.constantFrom('<c/>', '<c t="inlineStr"><is><t>Amina &amp; sons</t></is></c>'),
)

/** Evidence has a reader of its own, which never changes. Both must read the files of today the same way. */
describe('The reader of tables that are no evidence', () => {
  it('reads workbooks and text as the reader of evidence does', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(cell, { maxLength: 4 }), { maxLength: 5 }), rows => {
        const book = zipOf(sheet(rows.map(cells => `<row>${cells.join('')}</row>`).join('')))
        expect(tableText(book)).to.equal(tableTextOfEvidence(book))
      }),
      { numRuns: 100, seed: 1 },
    )
    const text = Buffer.from('\x80 5, l\x92\xe9t\xe9 \xe0 25 \xb0C\r1', 'latin1')
    expect(tableText(text, 'windows-1252')).to.equal(tableTextOfEvidence(text)).and.to.equal('€ 5, l’été à 25 °C\n1')
  })

  it("keeps a cell's quotes, and drops Excel's escapes and phonetic runs", () => {
    const cells = [
      '<t>Kisumu_x000D_</t>',
      '<t>東京</t><rPh sb="0" eb="2"><t>トウキョウ</t></rPh><phoneticPr fontId="1"/>',
      '<t>Ward "North"</t>',
      '<r><t>"Old" </t></r><r><t>road_x000D_\nwest_x0000_</t></r>',
      '<t>a_x005F_x000D_b</t>',
    ]
    const book = zipOf(sheet(`<row>${cells.map(text => `<c t="inlineStr"><is>${text}</is></c>`).join('')}</row>`))
    const rows = []
    readRecords(tableText(book), { delimiter: '\t', headerLine: 1 }, fields => rows.push(fields))
    expect(rows).to.deep.equal([['Kisumu', '東京', 'Ward "North"', '"Old" road west', 'a_x000D_b']])
  })

  it('reads numbers and dates as the reader of evidence does', async () => {
    const digits = fc.string({ unit: fc.constantFrom(...'0123456789,.-+ eE'), maxLength: 12 })
    await fc.assert(
      fc.property(digits, fc.constantFrom('.' as const, ',' as const), (text, mark) => {
        fc.pre(!/e[+-]?\d\d$/i.test(text)) // far beyond any amount
        expect(plainNumber(text, mark)).to.equal(plainNumberOfEvidence(text, mark))
      }),
      { numRuns: 2_000, seed: 1 },
    )
    for (const text of ['2024-02-29', '2023-02-29', '29.02.2024', '3 March 1887', '19990131', '0000-01-01', 'May 2020'])
      expect(readDate(text, 'dmy'), text).to.deep.equal(readDateOfEvidence(text, 'dmy'))
  })

  it('keeps times of day, and writes midnight only among them', () => {
    const row = (moment: number, day: number, time: number) =>
      `<row><c s="2"><v>${moment}</v></c><c s="2"><v>${day}</v></c><c s="3"><v>${time}</v></c></row>`
    const rows = row(45292, 45292, 0) + row(45292.00694444444, 45293, 0.75) + row(45292.99999999999, 45294, 1)
    expect(tableText(zipOf(sheet(rows))).split('\n')).to.deep.equal([
      '2024-01-01 00:00:00\t2024-01-01\t00:00:00',
      '2024-01-01 00:10:00\t2024-01-02\t18:00:00',
      '2024-01-02 00:00:00\t2024-01-03\t24:00:00',
    ])
  })

  it('gives no other value for a flipped bit in any byte of a workbook', () => {
    const files = sheet('<row><c><v>90000</v></c><c s="1"><v>45292</v></c></row>')
    const parts = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))
    const readSealed = (bytes: Uint8Array) => {
      requireIntact(bytes)
      return tableTextOfEvidence(bytes)
    }
    const outcomes = new Set<string>()
    for (const book of [zipOf(files), zipSync(parts, { level: 0, mtime: '2024-01-01' })])
      for (const [at, byte] of book.entries())
        for (const read of [tableText, readSealed])
          try {
            outcomes.add(read(book.with(at, byte ^ (1 << (at % 8)))))
          } catch (error) {
            outcomes.add(error instanceof Error ? error.name : 'no error')
          }
    expect([...outcomes]).to.have.members(['NexusError', 'Refusal', '90000\t2024-01-01'])
  })

  it('refuses archives that are damaged, or hold more than they say', () => {
    const book = sheet('<row><c><v>1</v></c></row>')
    const broken = [zipOf(book).subarray(0, 300), zipOf({ 'a.txt': 'x' }), zipOf(book, 10), zipOf(book, 2 ** 31)]
    for (const bytes of broken) expect(refusalOf(() => tableText(bytes)).code).to.equal('bad-workbook')
  })
})
