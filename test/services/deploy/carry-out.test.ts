import { quicknet } from '@nexus/deploy/modules/quicknet'
import { bundledAttestations, withAttestations } from '@nexus/deploy/network/attestations'
import { contractsThere, isComplete } from '@nexus/deploy/network/carry-out'
import { isWired } from '@nexus/deploy/network/wiring'
import { ensureSingletonFactory, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import type { SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { expect } from 'chai'
import { dataSlice, getCreate2Address, keccak256 } from 'ethers'
import { createWalletClient, parseTransaction, RpcRequestError } from 'viem'
import { quicknet as served, unpacked } from '../../contracts/grievance/beacon.ts'
import { account, clientOver, deploySuite, killedEachTime, openWorld, plan, SALT, transportTo } from './world.ts'

describe('a deployment to a network', () => {
  let chain: SimulatedChain
  beforeEach(async () => {
    chain = await openWorld()
  })
  afterEach(() => chain.close())

  it('knows every address before anything is sent', () => {
    expect(plan.contracts).to.have.length.above(30)
    for (const { name, address, data } of plan.contracts)
      expect(address, name).to.equal(getCreate2Address(SINGLETON_FACTORY, SALT, keccak256(dataSlice(data, 32))))
  })

  it('creates each contract once, although it is killed before and after every transaction', async () => {
    await chain.request('hardhat_setCode', SINGLETON_FACTORY, '0x')
    const whole = withAttestations(plan, bundledAttestations())
    const sent = await killedEachTime(chain, async request => {
      const client = clientOver(request)
      await ensureSingletonFactory({ client, wallet: createWalletClient({ account, transport: transportTo(request) }) })
      await deploySuite(client, undefined, whole)
    })
    const client = clientOver(chain.request)
    expect((await contractsThere(client, plan)).size).to.equal(plan.contracts.length)
    expect(await isWired(client, plan)).to.equal(true)
    expect(await isComplete(client, whole)).to.equal(true)
    // Ether for the factory's signer, two contracts of EAS, the schema and the roles. That signer sends one more.
    expect(await client.getTransactionCount(account)).to.equal(plan.contracts.length + 5)
    expect(sent).to.equal(plan.contracts.length + 6)
  })

  it('offers more than a transaction that waits already, until it is taken', async () => {
    const offers: bigint[] = []
    const refuse = (message: string) =>
      new RpcRequestError({ body: {}, error: { code: -32_000, message }, url: 'http://node.example' })
    const client = clientOver(async (method, ...params) => {
      if (method === 'eth_sendRawTransaction' && offers.length < 4) {
        offers.push(parseTransaction(params[0] as `0x02${string}`).maxFeePerGas ?? 0n)
        if (offers.length < 4) throw refuse('replacement transaction underpriced')
      }
      return chain.request(method, ...params)
    })
    await deploySuite(client)
    for (const [n, offer] of offers.slice(1).entries()) expect(offer > ((offers[n] ?? 0n) * 110n) / 100n).to.equal(true)
    expect(await client.getTransactionCount(account)).to.equal(plan.contracts.length + 1)
  })

  it('pays no more than was agreed to, although one expensive transaction makes the node suggest more', async () => {
    const agreed = { maxGweiPerGas: 4, maxTipPerGas: 1_000_000_000n }
    const offers: bigint[] = []
    const client = clientOver(async (method, ...params) => {
      if (method === 'eth_maxPriorityFeePerGas') return '0x174876e800' // 100 gwei
      if (method === 'eth_sendRawTransaction')
        offers.push(parseTransaction(params[0] as `0x02${string}`).maxFeePerGas ?? 0n)
      return chain.request(method, ...params)
    })
    await deploySuite(client, agreed)
    expect(offers).to.have.length(plan.contracts.length + 1)
    for (const offer of offers) expect(Number(offer)).to.be.at.most(4e9)
  })

  for (const [known, code] of [
    ['by its code', `0xef0100${'c0'.repeat(20)}`],
    ['from a refusal', '0x'],
  ] as const)
    it(`sends one transaction at a time for a delegated account, which it knows ${known} (long)`, async () => {
      await chain.request('hardhat_setCode', account.address, code)
      /** As Geth: one transaction may be pending. It is mined when the deployment has asked for its nonce twice. */
      let pending: { raw: unknown; asked: number } | undefined
      let refused = 0
      const client = clientOver(async (method, ...params) => {
        if (pending && /^eth_(getTransactionCount|sendRawTransaction)$/.test(method) && ++pending.asked > 2) {
          await chain.request('eth_sendRawTransaction', pending.raw)
          pending = undefined
        }
        if (method !== 'eth_sendRawTransaction') return chain.request(method, ...params)
        if (!pending) {
          pending = { raw: params[0], asked: 0 }
          return keccak256(params[0] as string)
        }
        refused++
        const error = { code: -32_000, message: 'in-flight transaction limit reached for delegated accounts' }
        throw new RpcRequestError({ body: {}, error, url: 'http://node.example' })
      })
      await deploySuite(client)
      expect(await isWired(client, plan)).to.equal(true)
      expect(await client.getTransactionCount(account)).to.equal(plan.contracts.length + 1)
      expect(refused).to.equal(code === '0x' ? 2 : 0)
    })

  it('has the key of drand’s quicknet', () => {
    const { genesisAt, periodSeconds, publicKey } = served
    expect(quicknet).to.deep.equal({ genesisAt, periodSeconds, publicKey: unpacked(publicKey) })
  })
})
