import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { parseCoverId, parsePoolId } from '@nexus/cover/onchain/pools/ids'
import type { Hex } from '@nexus/kit/canonical'
import { describeRevert } from '@nexus/runtime/sender/signing'
import { expect } from 'chai'
import { Interface } from 'ethers'

describe('an ID in the log of a service', () => {
  it('is the one that commands show, with its leading zeros', () => {
    const poolId = `0x00${'ab'.repeat(29)}0000`
    const coverId = `0x00${'ab'.repeat(29)}0002`
    const logged = (error: string, id: string) =>
      describeRevert(new Interface(coverPoolsAbi).encodeErrorResult(error, [id]) as Hex, coverPoolsAbi)
    expect(logged('Pools_AlreadyOpen', poolId)).to.equal(`Pools_AlreadyOpen(${parsePoolId(poolId)})`)
    expect(logged('Pools_NotClosed', coverId)).to.equal(`Pools_NotClosed(${parseCoverId(coverId)})`)
  })
})
