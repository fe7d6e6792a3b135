import { findOutcome, type OutcomeReader } from '@nexus/runtime/transactions/outcome'
import { expect } from 'chai'
import { zeroAddress, zeroHash } from 'viem'

describe('a transaction whose nonce is used up in a block that does not have it', () => {
  async function findAt(head: bigint, transactions: object[] = []): Promise<string> {
    const client = {
      getBlockNumber: async () => head,
      getTransactionCount: async ({ blockNumber }: { blockNumber: bigint }) => (blockNumber >= 10n ? 4 : 3),
      getBlock: async () => ({ transactions }),
    } as unknown as OutcomeReader // only what the search reads
    const trace = { from: zeroAddress, to: zeroAddress, dataHash: zeroHash, notUntil: 9, nonce: 3 }
    return (await findOutcome(client, trace)).kind
  }

  it('is not called replaced while the node may be mining it', async () => {
    expect(await findAt(10n)).to.equal('waiting')
  })

  it('is replaced if an authorization explains that, or the next block has come', async () => {
    const sponsored = { from: `0x${'11'.repeat(20)}`, nonce: 0, authorizationList: [{ nonce: 3 }] }
    expect([await findAt(10n, [sponsored]), await findAt(11n)]).to.deep.equal(['replaced', 'replaced'])
  })
})
