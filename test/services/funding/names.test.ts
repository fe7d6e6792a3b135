import { nameTable } from '@nexus/funding/names'
import { spanOf, wholeOf } from '@nexus/funding/span'
import { expect } from 'chai'
import * as fc from 'fast-check'

describe('the table of names', () => {
  it('numbers them as a map does, 0x-hex in either case alike', async () => {
    const name = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 6 }),
      fc.constantFrom(
        '0x',
        '0xg',
        '0xG',
        '0xabg',
        '0xABG',
        '0xAb',
        '0xaB',
        '0xab',
        '0XAB',
        'ab',
        'AB',
        '__proto__',
        '',
        '0xab1',
        '0xé',
      ),
      fc.integer({ min: 0, max: 3000 }).map(n => `name ${n}`),
    )
    const plain = (text: string) => (/^0x[0-9a-f]+$/i.test(text) && text.startsWith('0x') ? text.toLowerCase() : text)
    await fc.assert(
      fc.property(fc.array(name, { maxLength: 3000, size: 'max' }), list => {
        const { numberOf, names } = nameTable()
        const map = new Map<string, number>()
        const first: string[] = []
        for (const text of list.filter(text => text.isWellFormed())) {
          const key = plain(text)
          if (!map.has(key)) {
            map.set(key, map.size)
            first.push(text)
          }
          expect(numberOf(spanOf(text))).to.equal(map.get(key))
        }
        expect(names).to.deep.equal(first)
      }),
      { numRuns: 60 },
    )
  })
})

describe('the table of names, attacked', () => {
  it('is not slowed down by names that differ in case only: 131,072 of them, none hexadecimal', () => {
    const { numberOf } = nameTable()
    for (let n = 0; n < 2 ** 17; n++) {
      const letters = Array.from({ length: 17 }, (_, i) => ((n >> i) & 1 ? 'G' : 'g'))
      expect(numberOf(spanOf(`0x${letters.join('')}`))).to.equal(n)
    }
  })
})

describe('a whole number in bytes', () => {
  it('is what BigInt makes of its digits, and nothing else is one', async () => {
    await fc.assert(
      fc.property(fc.bigInt(0n, 10n ** 80n), fc.nat(80), fc.nat(3), (number, cutAt, zeros) => {
        const digits = '0'.repeat(zeros) + `${number}`.slice(0, cutAt + 1)
        expect(wholeOf(spanOf(digits))).to.equal(BigInt(digits))
      }),
    )
    for (const text of ['', '-1', '+1', '1.0', '1e3', ' 1', '1 ', '0x10', '１', '1_000', '1,0'])
      expect(wholeOf(spanOf(text)), text).to.equal(null)
  })
})
