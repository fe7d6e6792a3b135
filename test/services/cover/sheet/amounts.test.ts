import { expect } from 'chai'
import { readPayouts } from '../../../../services/cover/src/sheet/amounts.ts'

describe("a term sheet's rule in money", () => {
  it('reads thousands that spaces separate', () => {
    const limit = { currency: 'XOF', decimals: 0, assets: 40_000n }
    const read = (rule: string) =>
      readPayouts(rule, { index: { unit: 'days', decimals: 0 }, limit, isOpen: false, place: 'pays' })
    expect(read('from 10: 10 000 XOF, from 20: XOF 40\u202f000')).to.deep.equal(read('from 10: 25 %, from 20: 100 %'))
    expect(read('2 000 XOF per day from 10 to 30')).to.deep.equal(read('10: 0 %, 30: 100 %'))
    expect(() => read('from 10: 10 00 XOF')).to.throw()
  })
})
