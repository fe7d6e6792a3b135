import { chooseReport, type Loss } from '@nexus/staking/operator-bonds/loss'
import { expect } from 'chai'
import { type Hex, zeroAddress, zeroHash } from 'viem'

const HOLDER = `0x${'11'.repeat(20)}` as const
const NONE = { payee: zeroAddress, assets: 0n, configVersion: 0, falseAep: zeroHash }
const loss = (falseAep: Hex, due: number, paid: number, configVersion = 2): Loss => ({
  falseAep,
  configVersion,
  dueAssets: BigInt(due),
  paidAssets: BigInt(paid),
})
const reported = { payee: HOLDER, assets: 500n, configVersion: 2, falseAep: '0xaa' } as const

describe('the loss to report for a cover', () => {
  it('is the largest, of holders or of the pool, and none if nothing was lost', () => {
    expect(chooseReport(NONE, [loss('0xaa', 300, 0), loss('0xbb', 0, 700)])?.falseAep).to.equal('0xbb')
    expect(chooseReport(NONE, [loss('0xaa', 300, 300)])).to.equal(null)
  })

  it('is none while the record is right', () => {
    const losses = [loss('0xaa', 600, 100), loss('0xbb', 400, 0), loss('0xcc', 500, 0, 3)]
    expect(chooseReport(reported, losses)).to.equal(null)
    expect(chooseReport(reported, [])).to.equal(null)
  })

  it('renews a record that has grown, shrunk or changed sides', () => {
    for (const now of [loss('0xaa', 900, 0), loss('0xaa', 100, 100), loss('0xaa', 0, 500)])
      expect(chooseReport(reported, [now])).to.equal(now)
  })

  it('is that of the earlier committee where two are equal', () => {
    expect(chooseReport(reported, [loss('0xaa', 500, 0), loss('0xbb', 500, 0, 1)])?.falseAep).to.equal('0xbb')
  })
})
