import { createRequire } from 'node:module'
import { withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { Manifest } from '@nexus/chain/manifest'
import { checkPayout, isNexusError, isRevert, sendPrepared } from '@nexus/lib/actions'
import { connect } from '@nexus/lib/connect'
import { accounts } from '@nexus/practice/local/accounts'
import { readEvents } from '@nexus/runtime/events/read'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { BaseError, type Client, erc20Abi, type Hex } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { CHAIN_ID, startChain, type World } from '../payout/reconstruct/fixture.ts'
import { settlingModule } from '../payout/reconstruct/module.ts'

/** viem's CommonJS build: a second copy with its own classes, as a user's is. */
const users = createRequire(import.meta.url)('viem') as typeof import('viem')

interface Request {
  method: string
  params: Record<string, Hex>[]
}
type Node = (request: { method: string; params?: unknown }) => Promise<unknown>

const { sponsor, keeper } = accounts

describe("the SDK with a client from the user's own copy of viem", () => {
  let world: World
  let manifest: Manifest

  before(async () => {
    expect(users.BaseError).not.to.equal(BaseError)
    world = await startChain(settlingModule)
    const { hash } = await world.rpc.client.getBlock({ blockNumber: 0n })
    manifest = { chainId: CHAIN_ID, genesis: hash } as Manifest // sending needs nothing else of it
    for (let n = 0; n < 5; n++) await world.mint(sponsor.address, 100n)
  })
  after(() => world?.stop())

  const overHttp = (url = world.url) => users.createClient({ transport: users.http(url, { retryCount: 0 }) })

  /** Wraps the node's errors as MetaMask does, in plain objects. */
  const node: Node = async request => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, ...request })
    const response = await fetch(world.url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
    const { result, error } = (await response.json()) as { result: unknown; error?: object }
    if (!error) return result
    throw { code: -32603, message: 'Internal JSON-RPC error.', data: error }
  }
  const inWallet = (request: (request: Request) => Promise<unknown> = node, retryCount = 0) =>
    users.createWalletClient({
      account: sponsor.address,
      pollingInterval: 20,
      transport: users.custom({ request }, { retryCount, retryDelay: 1 }),
    })

  const transfer = (assets: bigint) => ({
    label: 'transfer',
    address: world.asset,
    abi: erc20Abi,
    functionName: 'transfer',
    args: [keeper.address, assets],
  })
  const send = (client: Client, assets = 1n) =>
    sendPrepared(client, { manifest, account: sponsor.address, calls: [transfer(assets)] })
  const failure = (promise: Promise<unknown>) =>
    promise.then(
      () => expect.fail('it succeeded'),
      (error: unknown) => error,
    )

  it("gives a revert the contract's error name and a sentence", async () => {
    for (const client of [overHttp(), inWallet()]) {
      const error = await failure(send(client, 10_000n))
      if (!isRevert(error, 'ERC20InsufficientBalance')) throw error
      expect(error.details.args).to.deep.equal([sponsor.address, '500', '10000'])
      expect(error.message).to.contain('has 500 base units of the token and needs 10000')
      expect(isRevert(error, 'Pools_SoldOut') || isNexusError(error, 'no-ether')).to.equal(false)
    }
  })

  it('has a sentence for an error without words of its own', async () => {
    const address = world.deployed['Local#CoverPools'] ?? '0x'
    const call = { label: 'settle', address, abi: coverPoolsAbi, functionName: 'settle', args: [2n, []] }
    const error = await failure(sendPrepared(inWallet(), { manifest, calls: [call] }))
    expect(isRevert(error) && error.message).to.match(/: Products_\w+\(.*\)\. [A-Z][a-z ]+.*\.$/)
  })

  it('says when the account has no ether, and when the chain does not answer', async () => {
    const account = privateKeyToAccount(generatePrivateKey())
    const poor = sendPrepared(overHttp(), { manifest, account, calls: [transfer(0n)] })
    expect(await failure(poor)).to.include({ code: 'no-ether', exitCode: 2 })
    const [port] = await freePorts(1)
    expect(await failure(send(overHttp(`http://127.0.0.1:${port}`)))).to.include({ code: 'chain-unavailable' })
  })

  it("sends from a wallet's account, with more gas than estimated", async () => {
    const [sent] = await send(inWallet())
    expect(sent?.events.map(({ event }) => event)).to.deep.equal(['Transfer'])
    const { gas } = await world.rpc.client.getTransaction({ hash: sent?.tx ?? '0x' })
    expect(Number(gas) - (sent?.gasUsed ?? 0)).to.be.within(50_000, 60_000)
  })

  for (const [code, expected] of [
    [4001, 'rejected'],
    [-32603, 'chain-refused'],
  ] as const)
    it(`asks a wallet once that answers with ${code}, and throws ${expected}`, async () => {
      let asked = 0
      const wallet = inWallet(async request => {
        if (request.method !== 'eth_sendTransaction') return node(request)
        asked++
        throw { code, message: 'No.' }
      }, 3)
      expect(await failure(send(wallet))).to.include({ code: expected })
      expect(asked).to.equal(1)
    })

  it('refuses a manifest of another chain with the same ID, and asks once for the right one', async () => {
    const asked: string[] = []
    const wallet = inWallet(request => {
      asked.push(request.method === 'eth_getBlockByNumber' ? `block ${request.params[0]}` : request.method)
      return node(request)
    })
    const count = (what: string) => asked.filter(one => one === what).length
    await connect(wallet, manifest)
    await connect(wallet, { ...manifest })
    expect(count('block 0x0')).to.equal(1)

    const other: Manifest = { ...manifest, genesis: `0x${'ab'.repeat(32)}` }
    const sending = sendPrepared(wallet, { manifest: other, calls: [transfer(1n)] })
    expect(await failure(sending)).to.include({ code: 'wrong-chain' })
    expect(await failure(checkPayout(wallet, { manifest: other, hash: other.genesis }))).to.include({
      code: 'wrong-chain',
    })
    expect([count('block 0x0'), count('eth_sendTransaction')]).to.deep.equal([3, 0])
  })

  it('refuses a wallet that has switched to another chain', async () => {
    let asked = 0
    const wallet = inWallet(async request => (request.method === 'eth_chainId' && asked++ > 0 ? '0x1' : node(request)))
    expect(await failure(send(wallet))).to.include({ code: 'wrong-chain' })
  })

  it('does not take a transaction that the user cancelled for a success', async () => {
    const hash = `0x${'ab'.repeat(32)}`
    const from = sponsor.address
    const nonce = await node({ method: 'eth_getTransactionCount', params: [from, 'latest'] })
    // The transaction stays pending, and the wallet sends nothing to itself with the same nonce.
    const wallet = inWallet(async request => {
      if (request.method === 'eth_sendTransaction') return hash
      if (request.method !== 'eth_getTransactionByHash') return node(request)
      await node({ method: 'eth_sendTransactionSync', params: [{ from, to: from, nonce }] })
      return { hash, from: from.toLowerCase(), to: world.asset, nonce, value: '0x0', input: '0x', blockNumber: null }
    })
    expect(await failure(send(wallet))).to.include({ code: 'replaced' })
  })

  it('reads events in the ranges that the endpoint allows', async () => {
    const wallet = inWallet(async request => {
      const [{ fromBlock, toBlock } = {}] = request.params ?? []
      if (request.method === 'eth_getLogs' && Number(toBlock) - Number(fromBlock) >= 10)
        throw { code: -32600, message: 'You can make eth_getLogs requests with up to a 10 block range.' }
      return node(request)
    })
    const { client } = await connect(wallet, manifest)
    const query = { address: world.asset, abi: erc20Abi, eventName: 'Transfer', fromBlock: 0n } as const
    const found = await withChainErrors(() => readEvents(client, { ...query, args: { to: sponsor.address } }))
    expect(found.map(({ args }) => args.value)).to.deep.equal([100n, 100n, 100n, 100n, 100n])
  })
})
