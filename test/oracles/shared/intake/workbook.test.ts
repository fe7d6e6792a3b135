import { deflateRawSync } from 'node:zlib'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { inflate } from '../../../../oracles/shared/intake/inflate.ts'
import { workbookText } from '../../../../oracles/shared/intake/workbook.ts'
import { parse } from '../../../../oracles/sources/csv/v2/parse.ts'
import { refusalOf } from '../../support/data.ts'
import { zipOf } from '../../support/zip.ts'

const book = {
  'xl/workbook.xml': '<workbook xmlns:r="r"><sheets><sheet name="Rain" sheetId="1" r:id="rId4"/></sheets></workbook>',
  'xl/_rels/workbook.xml.rels':
    '<Relationships><Relationship Id="rId1" Target="styles.xml"/><Relationship Id="rId4" Target="worksheets/sheet7.xml"/></Relationships>',
  'xl/styles.xml':
    '<styleSheet><numFmts count="1"><numFmt numFmtId="164" formatCode="dd/mm/yyyy"/></numFmts><cellXfs count="3"><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="164"/></cellXfs></styleSheet>',
  'xl/sharedStrings.xml':
    '<sst><si><t>date</t></si><si><r><t>rain </t></r><r><t>(mm)</t></r></si><si><t>Farm &amp; mill</t></si></sst>',
  'xl/worksheets/sheet7.xml': `<worksheet><cols><col min="1"/></cols><sheetData><row r="1"><c r="A1" t="s"><v>2</v></c></row>
    <row r="3"><c r="A3" t="s"><v>0</v></c><c r="C3" t="s"><v>1</v></c></row>
    <row r="4"><c r="A4" s="1"><v>44346</v></c><c r="C4"><v>5.7999999999999998</v></c></row>
    <row r="5"><c r="A5" s="2"><v>44347</v></c><c r="B5" s="1"/><c r="C5" t="inlineStr"><is><t>T</t></is></c></row></sheetData></worksheet>`,
}

describe('Excel workbooks', () => {
  it('are read by their first sheet, dates and numbers as they show', () => {
    expect(workbookText(zipOf(book)).split('\n')).to.deep.equal([
      'Farm & mill',
      '',
      'date\t\train (mm)',
      '2021-05-30\t\t5.8',
      '2021-05-31\t\tT',
    ])
    const { observations, understood } = parse(zipOf(book), {})
    expect(observations.map(({ time, value }) => [time, value])).to.deep.equal([
      ['2021-05-30', '5.8'],
      ['2021-05-31', '0'],
    ])
    expect(understood).to.equal('table, rain in mm, 2 days, 0 missing')
  })

  it('of other programs may have prefixes, and no styles or strings', () => {
    const sheet = '<x:worksheet><x:sheetData><x:row><x:c><x:v>1</x:v></x:c></x:row></x:sheetData></x:worksheet>'
    expect(workbookText(zipOf({ 'xl/workbook.xml': '<x:workbook/>', 'xl/worksheets/sheet1.xml': sheet }))).to.equal('1')
  })

  it('that cannot be read are refused with what to do instead', () => {
    const whole = zipOf(book)
    const far = {
      ...book,
      'xl/worksheets/sheet7.xml': '<worksheet><row r="1"><c r="XFD1"><v>1</v></c></row></worksheet>',
    }
    const open = { ...book, 'xl/worksheets/sheet7.xml': `<worksheet>${'<row><c>'.repeat(200_000)}` }
    for (const bytes of [
      whole.subarray(0, 400),
      zipOf({ 'a.txt': 'x' }),
      zipOf({ 'xl/workbook.xml': '' }),
      zipOf(far),
      zipOf(open),
      zipOf(book, 2 ** 31),
      zipOf(book, 10),
    ]) {
      expect(refusalOf(() => parse(bytes, {})).code).to.equal('bad-workbook')
      expect(() => parse(bytes, {})).to.throw(/save the table as "CSV UTF-8"/)
    }
  })

  it('that hold more than they say are not unpacked beyond it', () => {
    const bomb = deflateRawSync(Buffer.alloc(20_000_000))
    expect(refusalOf(() => inflate(bomb, 1_000)).code).to.equal('bad-workbook')
  })

  it('are unpacked as zlib packed them, at any level', async () => {
    const text = fc.array(fc.constantFrom('<row>', '<c r="A1">', '12.4', '0', 'é', '\n'), { maxLength: 2_000 })
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.uint8Array({ maxLength: 5_000 }),
          text.map(parts => Buffer.from(parts.join(''))),
        ),
        fc.nat(9),
        (bytes, level) => {
          const packed = deflateRawSync(bytes, { level })
          expect(Buffer.from(inflate(packed, bytes.length)).equals(Buffer.from(bytes))).to.equal(true)
        },
      ),
      { numRuns: 200, seed: 1 },
    )
  })
})
