import { startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { createEndpoints } from '@nexus/runtime/rpc/endpoints'
import { expect } from 'chai'
import { toHex } from 'viem'

describe('an endpoint that has lost its index of transactions', () => {
  const hash = toHex(1, { size: 32 })
  const block = { number: '0x9', hash: toHex(2, { size: 32 }), transactions: [hash] }
  const receipt = { transactionHash: hash, blockNumber: block.number, blockHash: block.hash }

  /** @param own the block of that number at the first endpoint */
  async function ask(own: object | null, askSecond: () => Promise<unknown> = async () => receipt) {
    const serve = (findReceipt: () => Promise<unknown>, numbered: object | null) =>
      startFaultyEndpoint(async (method, [tag] = []) => {
        if (method === 'eth_getTransactionReceipt') return findReceipt()
        if (method !== 'eth_getBlockByNumber') return block.number
        return tag === 'latest' ? { ...block, timestamp: toHex(Math.floor(Date.now() / 1_000)) } : numbered
      })
    const servers = [await serve(async () => null, own), await serve(askSecond, block)]
    const { transport } = createEndpoints({ rpcUrls: servers.map(one => one.url), timeoutMs: 60_000, logBlocks: 100 })
    return transport({})
      .request({ method: 'eth_getTransactionReceipt', params: [hash] })
      .finally(() => Promise.all(servers.map(one => one.close())))
  }

  it("gets another's receipt, if its own block has the transaction", async () => {
    expect(await ask(block)).to.deep.equal(receipt)
    for (const own of [null, { ...block, hash }, { ...block, transactions: [] }]) expect(await ask(own)).to.equal(null)
  })

  it('keeps its own answer if the other fails', async () => {
    expect(await ask(block, () => Promise.reject({ code: -32_000, message: 'no' }))).to.equal(null)
  })
})
