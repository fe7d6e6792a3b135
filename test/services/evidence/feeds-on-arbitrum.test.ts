import { readFileSync } from 'node:fs'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { storedFeeds } from '@nexus/evidence/observatory/published-feeds'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { type FeedSpec, feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import { connectChain } from '@nexus/runtime/chain/chain'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { custom, encodeDeployData, encodeFunctionData, type Hex, toHex, zeroHash } from 'viem'
import type { Answer } from '../../../services/practice/src/sandbox/faulty-endpoint.ts'
import { ARBITRUM, asArbitrum, SHIFT } from '../../support/arbitrum.ts'
import { manifest as someManifest } from '../runtime/support/sparse-chain.ts'
import { type SimulatedChain, simulatedChain } from '../runtime/support.ts'

const specOf = (days: number): FeedSpec => ({
  model: 'rain-sum-extreme',
  modelVersion: '1.1.0',
  modelCodeHash: zeroHash,
  params: { days },
  source: { adapter: 'csv', codeHash: zeroHash, dataset: 'rain', options: {} },
  datasetVersion: '2027',
  decimals: 1,
  uncertainty: null,
})
const specs = [1, 2, 3].map(specOf)
/** Arbitrum Nova has no profile. */
const NOVA = 42_170

describe('published feeds', () => {
  let network: SimulatedChain
  let termsStore: Hex
  let ranges: number[]

  before(async () => {
    network = await simulatedChain()
    const [from] = (await network.rpc('eth_accounts')) as [Hex]
    async function mine(call: { to?: Hex; data: Hex }) {
      const hash = await network.rpc('eth_sendTransaction', { from, ...call })
      await network.mine(3)
      return (await network.rpc('eth_getTransactionReceipt', hash)) as { contractAddress: Hex }
    }
    const { bytecode } = JSON.parse(readFileSync('services/chain/generated/artifacts/TermsStore.json', 'utf8'))
    termsStore = (await mine({ data: encodeDeployData({ abi: termsStoreAbi, bytecode, args: [from] }) }))
      .contractAddress
    for (const spec of specs) {
      const args = [toHex(feedSpecBytes(spec))] as const
      await mine({
        to: termsStore,
        data: encodeFunctionData({ abi: termsStoreAbi, functionName: 'publishFeed', args }),
      })
    }
  })
  after(() => network.close())

  const plain: Answer = (method, params) => network.rpc(method, ...params)
  function connect(answer: Answer, chainId: number, fromBlock: number) {
    ranges = []
    async function request({ method, params = [] }: { method: string; params?: { fromBlock: Hex; toBlock: Hex }[] }) {
      if (method === 'eth_getLogs') ranges.push(Number(params[0]?.toBlock) - Number(params[0]?.fromBlock) + 1)
      return method === 'eth_chainId' ? toHex(chainId) : answer(method, params)
    }
    const config = { ...chainSchema.parse({ chainId, rpcUrls: ['http://localhost:1'] }), fromBlock }
    const chain = connectChain(config, custom({ request }, { retryCount: 0 }))
    const manifest = { ...someManifest, chainId, termsStore, deployedAtBlock: fromBlock }
    return {
      ofService: storedFeeds(chain, async () => termsStore),
      ofCommand: (feedId: Hex) => readFeed({ client: chain.client, manifest }, feedId),
    }
  }

  for (const chainId of [ARBITRUM, NOVA])
    it(`are found on chain ${chainId}, where the store records the parent chain's block`, async () => {
      const { ofService, ofCommand } = connect(asArbitrum(plain), chainId, SHIFT + 1)
      expect(await Promise.all(specs.map(feedIdOf).map(ofService))).to.deep.equal(specs)
      expect(ranges).to.have.length(1)
      expect(await Promise.all(specs.map(feedIdOf).map(ofCommand))).to.deep.equal(specs)
      expect(await ofCommand(feedIdOf(specOf(4)))).to.equal(null)
      expect(Math.max(...ranges)).to.be.below(100)
    })

  it('are found on Arbitrum in a store that is older than the first block of the search', async () => {
    const { ofService, ofCommand } = connect(asArbitrum(plain), ARBITRUM, SHIFT + 11)
    for (const read of [ofService, ofCommand]) expect(await read(feedIdOf(specOf(1)))).to.deep.equal(specOf(1))
  })

  it('cost no scan where an endpoint lacks the event', async () => {
    const lacking: Answer = async (method, params) => (method === 'eth_getLogs' ? [] : plain(method, params))
    for (const [answer, chainId, fromBlock, blocks] of [
      [lacking, 8_453, 1, 1],
      [lacking, 7, 1, 1],
      [asArbitrum(lacking), ARBITRUM, SHIFT + 1, 12],
    ] as const) {
      const { ofService, ofCommand } = connect(answer, chainId, fromBlock)
      const feedId = feedIdOf(specOf(1))
      expect(await ofService(feedId).catch(error => error.code)).to.equal('feed-unavailable')
      expect(await ofCommand(feedId)).to.equal(null)
      expect(ranges).to.deep.equal([blocks, blocks])
    }
  })
})
