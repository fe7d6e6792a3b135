import { findOutcome, type OutcomeReader } from '@nexus/runtime/transactions/outcome'
import { expect } from 'chai'
import { zeroAddress, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

const sender = privateKeyToAccount(`0x${'11'.repeat(32)}`)
const stranger = privateKeyToAccount(`0x${'22'.repeat(32)}`)

describe('a transaction whose nonce is used up in a block that does not have it', () => {
  async function findAt(head: bigint, transactions: object[] = []): Promise<string> {
    const client = {
      getBlockNumber: async () => head,
      getTransactionCount: async ({ blockNumber }: { blockNumber: bigint }) => (blockNumber >= 10n ? 4 : 3),
      getBlock: async () => ({ transactions }),
    } as unknown as OutcomeReader // only what the search reads
    const trace = { from: sender.address, to: zeroAddress, dataHash: zeroHash, notUntil: 9, nonce: 3 }
    return (await findOutcome(client, trace)).kind
  }

  it('is not called replaced while the node may be mining it', async () => {
    expect([await findAt(10n), await findAt(11n)]).to.deep.equal(['waiting', 'waiting'])
  })

  it("is replaced by its sender's authorization, and not by a stranger's", async () => {
    async function findWith(signer: typeof sender): Promise<string> {
      const authorization = await signer.signAuthorization({ address: zeroAddress, chainId: 1, nonce: 3 })
      return findAt(10n, [{ from: stranger.address, nonce: 0, authorizationList: [authorization] }])
    }
    expect([await findWith(sender), await findWith(stranger)]).to.deep.equal(['replaced', 'waiting'])
  })
})
