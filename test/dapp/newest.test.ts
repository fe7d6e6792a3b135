import { expect } from 'chai'
import { atLeast } from '../../dapp/src/chain/newest.ts'
import type { Suite } from '../../dapp/src/chain/open.ts'

describe('lists of what happened last', () => {
  const suite = { client: { getBlockNumber: async () => 200_000n } } as unknown as Suite
  /** @returns the first blocks that were asked for, on a chain with one event in so many blocks */
  async function askedWith(blocksApart: number): Promise<number[]> {
    const asked: number[] = []
    await atLeast(suite, { since: 1_000n, count: 5 }, async from => {
      asked.push(Number(from))
      return Array(Math.floor((200_000 - Number(from)) / blocksApart))
    })
    return asked
  }

  it('read back only until they have enough, and never before their first block', async () => {
    expect(await askedWith(1)).to.deep.equal([199_900])
    expect(await askedWith(100)).to.deep.equal([199_900, 198_400])
    expect(await askedWith(100_000)).to.deep.equal([199_900, 198_400, 174_400, 1_000])
  })
})
