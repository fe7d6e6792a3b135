import { chainProfile, chainProfiles, formatNative, GAS_PRICE_ORACLE } from '@nexus/runtime/chain/profiles'
import { expect } from 'chai'
import type { Chain } from 'viem'

describe('chain profiles', () => {
  it('agree with viem/chains (long)', async () => {
    const known = Object.values(await import('viem/chains')) as Chain[]
    for (const { id, name, nativeCurrency, l1Fee } of chainProfiles) {
      const theirs = known.find(chain => chain.id === id && chain.name.startsWith(name))
      // viem writes XDAI on Gnosis, and S-CELO on Celo's test network
      expect(theirs?.nativeCurrency.symbol.toUpperCase().replace('S-', ''), name).to.equal(
        nativeCurrency.symbol.toUpperCase(),
      )
      expect(theirs?.nativeCurrency.decimals, name).to.equal(nativeCurrency.decimals)
      const oracle = theirs?.contracts?.gasPriceOracle as { address: string } | undefined
      if (!name.startsWith('Celo'))
        expect(oracle?.address, name).to.equal(l1Fee === 'oracle' ? GAS_PRICE_ORACLE : undefined)
    }
  })

  it("name amounts in the chain's currency, and in ether where the chain is unknown", () => {
    const texts = [137, 42_220, 100, 8_453, 31_337].map(id => formatNative(15n * 10n ** 17n, id))
    expect(texts).to.deep.equal(['1.5 POL', '1.5 CELO', '1.5 xDAI', '1.5 ether', '1.5 ether'])
    expect(chainProfile(31_337)).to.equal(undefined)
  })
})
