import { expect } from 'chai'
import { plainWords } from '../../dapp/src/pools/plain-words.ts'

describe("a seller's words", () => {
  it('lose ticks, quotes and separators, and keep every script', () => {
    expect(plainWords('Bank ✓ ✅ ✔️ √ ” · Rain\nfall')).to.equal('Bank, Rain fall')
    for (const text of ['Heat over 35 °C', "Murang'a", 'أمطار الربيع', 'खरीफ़ बीमा', 'Paral·lel'])
      expect(plainWords(text)).to.equal(text)
  })
})
