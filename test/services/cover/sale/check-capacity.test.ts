import { expect } from 'chai'
import { checkCapacity } from '../../../../services/cover/src/sale/check-capacity.ts'

describe('an offer that a stranger can buy up and cancel', () => {
  const check = (cancelFeeBps: number, isManagerSeller = false, sponsor: `0x${string}` | null = null) =>
    checkCapacity('offer 2', { isManagerSeller }, { cancelFeeBps, sponsor }).map(
      one => `${one.severity}: ${one.message}`,
    )

  it('gets a warning that names his cost', () => {
    expect(check(0).join()).to.match(/^warning: offer 2: .* at no cost/)
    expect(check(999).join()).to.include('for 9.99 % of the premium')
  })

  it('gets none if cancelling is dear or forbidden, or only a seller buys', () => {
    expect([check(1_000), check(10_000), check(0, true), check(0, false, `0x${'11'.repeat(20)}`)].flat()).to.deep.equal(
      [],
    )
  })
})
