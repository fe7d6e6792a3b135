import { amountArgument, findSymbol, parseAmount, parseStoredAmount, toBareUnits } from '@nexus/actions/asset'
import { expect } from 'chai'

const USD = { symbol: 'nxUSD', decimals: 6 }

describe('an amount of a token', () => {
  const read = {
    '0': 0n,
    '1.25 nxUSD': 1_250_000n,
    '0.125 nxUSD': 125_000n,
    '6.1250 nxUSD': 6_125_000n,
    '1234.567nxUSD': 1_234_567_000n,
    '1250000 base units': 1_250_000n,
    '1250000 base': 1_250_000n,
    '1 base unit': 1n,
  }
  for (const [text, assets] of Object.entries(read))
    it(`is read from "${text}"`, () => expect(parseAmount(text, USD)).to.equal(assets))

  const refused = {
    '1000': 'write "1000 nxUSD" for whole tokens, or "1000 base units"',
    '12.5': 'write "12.5 nxUSD"',
    '6.000': 'can be "6000 nxUSD" or "6 nxUSD"',
    '6.000 nxUSD': 'can be "6000 nxUSD" or "6 nxUSD"',
    '6.125 nxUSD': 'can be "6125 nxUSD" or "6.1250 nxUSD"',
    '6.000 base units': 'must be whole numbers',
    '5 EUR': 'expected nxUSD',
    '-5 base units': 'invalid amount',
  }
  for (const [text, message] of Object.entries(refused))
    it(`is not read from "${text}"`, () => expect(() => parseAmount(text, USD)).to.throw(message))

  it('keeps its meaning in a stored file', () => {
    const texts = ['1000', '6.000 nxUSD', '7 base units']
    expect(texts.map(text => parseStoredAmount(text, USD))).to.deep.equal([1_000n, 6_000_000n, 7n])
  })

  it('is read back from a prepared command', () => {
    for (const assets of [1n, 125_000n, 6_000_000n, 6_125_000n, 999_999_000n, 1_000_001_000n])
      expect(parseAmount(amountArgument(assets, USD), USD)).to.equal(assets)
  })

  it('names no token in base units, and has the former spelling in a record', () => {
    expect(['5 USDC', '5 base units', '5'].map(findSymbol)).to.deep.equal(['USDC', undefined, undefined])
    expect(['5 base units', '0=5base', '5 baseUSD'].map(toBareUnits)).to.deep.equal(['5', '0=5', '5 baseUSD'])
  })
})
