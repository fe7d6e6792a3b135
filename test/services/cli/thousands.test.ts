import { expect } from 'chai'
import { findThousands } from '../../../services/cli/src/shared/thousands.ts'

describe('an amount with a point before three digits', () => {
  it('gets a warning, also in a list of gifts', () => {
    expect(findThousands({ amount: '6.000 nxUSD', gifts: ['0=5 USDC', '1=12.500 USDC'], yes: true })).to.deep.equal([
      '"6.000 nxUSD" is read as 6 nxUSD. If you mean thousands, write "6000 nxUSD".',
      '"12.500 USDC" is read as 12.5 USDC. If you mean thousands, write "12500 USDC".',
    ])
  })

  it('gets none if no country writes thousands so', () => {
    expect(findThousands({ all: ['0.125 WETH', '6.00 nxUSD', '1234.567 nxUSD', '6000 nxUSD'] })).to.deep.equal([])
  })
})
