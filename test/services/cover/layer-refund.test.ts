import { expect } from 'chai'
import { shareOfRefund } from '../../../services/payout/src/report/accounts.ts'

describe("a rail's ceded premium", () => {
  it("falls by the rail's share of the layer's refund", () => {
    const money = [
      { cover: '0x01', kind: 'premium', assets: 400n },
      { cover: '0x01', kind: 'premium due back', assets: 200n },
      { cover: '0x02', kind: 'premium due back', assets: 70n },
    ] as const
    const covers = [{ id: '0x01', sumInsuredAssets: 4_000n }] as const
    expect(shareOfRefund({ coverId: '0x01', sumInsuredAssets: 1_000n }, covers, money)).to.equal(50n)
    expect(shareOfRefund({ coverId: '0x03', sumInsuredAssets: 1_000n }, covers, money)).to.equal(0n)
  })
})
