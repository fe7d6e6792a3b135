import { expect } from 'chai'
import { nameKey } from '../../../services/funding/src/chain/applicants.ts'

describe('names of projects', () => {
  it('are alike if a reader would take one for the other', () => {
    for (const copy of ['Three weIls', 'THREE WELLS', 'Three we11s', 'Thr\u0435e wells', 'Three-wélls'])
      expect(nameKey(copy), copy).to.equal(nameKey('Three wells'))
  })

  it('differ otherwise', () => {
    const names = ['Three wells', 'Three walls', 'Well 1', 'Well 2', 'Колодец', 'Школа', '💧', '🌱']
    expect(new Set(names.map(nameKey)).size).to.equal(names.length)
  })
})
