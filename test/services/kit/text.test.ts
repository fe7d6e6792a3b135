import { tableText } from '@nexus/kit/tables/table-text'
import { decodeText } from '@nexus/kit/tables/text'
import { expect } from 'chai'
import { refusalOf } from '../../oracles/support/data.ts'
import { asCommand } from '../../support/command-words.ts'

/** A text as Windows saves it, by the table of each encoding with one byte a letter. */
function saved(text: string, encoding: string): Uint8Array {
  const table = new Map(
    Array.from({ length: 256 }, (_, byte) => [new TextDecoder(encoding).decode(Uint8Array.of(byte)), byte]),
  )
  return Uint8Array.from(text, letter => table.get(letter) ?? expect.fail(`${encoding} has no ${letter}`))
}
const list = (names: string) =>
  ['id,name,amount', ...names.split(', ').map((name, n) => `${n},${name},10`)].join('\r\n')

const lists = [
  ['windows-1250', 'Grażyna Zając, Łukasz Woźniak, Michał Dąbrowski'],
  ['windows-1250', 'Božena Dvořáková, Jiří Černý, Zdeněk Růžička'],
  ['windows-1250', 'Erzsébet Kőszegi, Győző Szűcs, Zoltán Erdős'],
  ['windows-1251', 'Оксана Коваленко, Андрій Бойко, Їжакевич Юлія'],
  ['windows-1251', 'СЕРГЕЙ СМИРНОВ, НАТАЛЬЯ ВОЛКОВА'],
  ['windows-1252', 'Hélène Lefèvre, François Gauthier, Aïcha Traoré'],
  ['windows-1252', 'Jürgen Weiß, Käthe Schröder, Søren Kjær'],
  ['windows-1252', 'Íñigo Muñoz, Belén Núñez, José Ibáñez'],
  ['windows-1253', 'Γιώργος Νικολάου, Ελένη Παππά'],
  ['windows-1254', 'Ayşegül Yıldız, Çağrı Şahin, İsmail Doğan'],
  ['windows-1255', 'רחל לוי, יוסף מזרחי'],
  ['windows-1256', 'خديجة حسن, يوسف إبراهيم, مريم عبد الله'],
  ['windows-1257', 'Jānis Kalniņš, Kristīne Ozoliņa, Žydrūnas Šimkus'],
  ['windows-874', 'สมศักดิ์ แก้วมณี, มาลี สุขใจ'],
] as const

describe('Lists that are not UTF-8', () => {
  for (const [encoding, names] of [...lists, ['macintosh', 'Thiès, Ségou']])
    it(`are refused, and keep their letters once the encoding is named: ${names}`, () => {
      const bytes = saved(list(names), encoding)
      expect(refusalOf(() => tableText(bytes))).to.include({ code: 'which-encoding', line: 2 })
      expect(tableText(bytes, encoding)).to.equal(list(names))
    })

  it('have Vietnamese accents as one letter, and can be of East Asia', () => {
    // an accent of the tone follows its letter
    const bytes = Buffer.from('id,name\n1,Nguy\xea\xden Thi\xf2 Hoa', 'latin1')
    expect(tableText(bytes, 'windows-1258')).to.equal('id,name\n1,Nguyễn Thị Hoa')
    expect(tableText(Uint8Array.of(0xcd, 0xf5, 0xd0, 0xa1, 0xc3, 0xf7), 'gbk')).to.equal('王小明')
  })

  it('are refused for one pasted row, with its line and what to do', () => {
    const bytes = Buffer.concat([Buffer.from('name\nCafé\n'), Buffer.from('Café', 'latin1')])
    expect(asCommand(() => tableText(bytes))).to.throw(
      'line 3 is not UTF-8 text: save the table as CSV UTF-8 or as a workbook, or give --encoding',
    )
    expect(() => tableText(bytes, 'cp850')).to.throw('unknown encoding "cp850"')
  })

  it('can be UTF-16, which only a document may name by its byte order mark', () => {
    const [marked, bare] = ['\uFEFFid,name', 'id,name'].map(text => Buffer.from(text, 'utf16le'))
    expect(() => tableText(marked)).to.throw('line 1 is not UTF-8 text')
    expect(() => tableText(bare)).to.throw('line 1 has a zero character, so it is UTF-16')
    for (const bytes of [marked, bare]) expect(tableText(bytes, 'utf-16le')).to.equal('id,name')
    expect(decodeText(marked)).to.equal('id,name')
    expect(() => decodeText(Buffer.from('{\n"é"', 'latin1'))).to.throw(
      'line 2 is not UTF-8 text: save the file as UTF-8',
    )
  })
})
