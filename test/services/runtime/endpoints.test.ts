import {
  type Answer,
  type Fault,
  type FaultyEndpoint,
  startFaultyEndpoint,
} from '@nexus/practice/sandbox/faulty-endpoint'
import { connectChain, headOf, readChain, requireChainId } from '@nexus/runtime/chain/chain'
import type { LogProgress } from '@nexus/runtime/events/logs'
import { createEndpoints } from '@nexus/runtime/rpc/endpoints'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema } from '@nexus/runtime/service/config'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { createPublicClient, erc20Abi, type PublicClient } from 'viem'
import { WITHIN_MS } from '../../support/process.ts'

const CHAIN = 5
const hex = (value: number) => `0x${value.toString(16)}`
const hash = (value: number) => `0x${value.toString(16).padStart(64, '0')}` as const
const address = `0x${'22'.repeat(20)}` as const

/** A chain that is a number of blocks, some with an event. */
function chainOf(events: readonly number[]) {
  const chain = { height: 0 }
  const answer: Answer = async (method, params) => {
    const [first] = params as [{ fromBlock: string; toBlock: string }]
    if (method === 'eth_chainId') return hex(CHAIN)
    if (method === 'eth_blockNumber') return hex(chain.height)
    if (method === 'eth_getBlockByNumber')
      return {
        number: hex(chain.height),
        hash: hash(chain.height),
        timestamp: hex(chain.height * 12),
        transactions: [],
      }
    if (method === 'eth_getLogs')
      return events
        .filter(block => block >= Number(first.fromBlock) && block <= Number(first.toBlock))
        .map(block => ({
          ...{ address, blockNumber: hex(block), blockHash: hash(block), transactionHash: hash(block) },
          ...{ logIndex: '0x0', transactionIndex: '0x0', topics: [], data: '0x', removed: false },
        }))
    if (method === 'eth_call') return '0x'
    throw Object.assign(new Error(`no ${method}`), { code: -32601 })
  }
  return { chain, answer }
}

describe('endpoints of a chain', () => {
  const started: FaultyEndpoint[] = []
  let nowMs = 0
  let lines: { fields: Record<string, unknown>; message: string }[] = []
  const write = (fields: object, message: string) => lines.push({ fields: { ...fields }, message })
  const log: Log = { debug() {}, info: write, warn: write, error: write }
  const clock = { nowMs: () => nowMs, sleep: () => systemClock.sleep(1) }
  beforeEach(() => {
    nowMs = 1_700_000_000_000
    lines = []
  })
  afterEach(() => Promise.all(started.splice(0).map(endpoint => endpoint.close())))

  const start = async (answer: Answer, fault?: Fault) => {
    const endpoint = await startFaultyEndpoint(answer, fault)
    started.push(endpoint)
    return endpoint
  }
  function connect(rpcUrls: string[], onProgress?: (progress: LogProgress) => void, timeoutMs = WITHIN_MS) {
    const endpoints = createEndpoints({
      ...{ rpcUrls, chainId: CHAIN, timeoutMs, logBlocks: 1_000, clock, log, onProgress },
    })
    const client = createPublicClient({ transport: endpoints.transport, cacheTime: 0 }) as PublicClient
    return { endpoints, client, logs: () => client.getLogs({ address, fromBlock: 0n }) }
  }
  const everyTenth = Array.from({ length: 100 }, (_, n) => n * 10)
  const blocksOf = (logs: { blockNumber: bigint }[]) => logs.map(log => Number(log.blockNumber))
  const thrownBy = (work: Promise<unknown>) =>
    work.then(
      () => expect.fail('it was answered'),
      (error: Error & { code?: string }) => error,
    )

  it('reads all events through an endpoint limited to 10 blocks a request, and remembers the limit', async () => {
    const { chain, answer } = chainOf(everyTenth)
    chain.height = 999
    const endpoint = await start(answer, { kind: 'few-blocks', most: 10 })
    const progress: number[] = []
    const { logs } = connect([endpoint.url], ({ doneBlocks }) => progress.push(doneBlocks))
    expect(blocksOf(await logs())).to.deep.equal(everyTenth)
    expect(endpoint.mostBlocks).to.equal(10)
    expect(progress.at(-1)).to.equal(1_000)
    endpoint.asked.clear()
    await logs()
    expect(endpoint.asked.get('eth_getLogs')).to.be.within(100, 115)
  })

  it('halves what has too many results', async () => {
    const { chain, answer } = chainOf(everyTenth)
    chain.height = 999
    const { logs } = connect([(await start(answer, { kind: 'few-results', most: 7 })).url])
    expect(blocksOf(await logs())).to.deep.equal(everyTenth)
  })

  it('asks for large ranges again soon after a trouble has passed', async () => {
    const { chain, answer } = chainOf(Array.from({ length: 1_000 }, (_, n) => n))
    chain.height = 999
    const endpoint = await start(answer, { kind: 'few-results', most: 2 })
    const { logs } = connect([endpoint.url])
    await logs()
    endpoint.fault = { kind: 'none' }
    await logs()
    endpoint.asked.clear()
    await logs()
    expect(endpoint.asked.get('eth_getLogs')).to.be.at.most(20)
  })

  it('goes on after an endpoint has once refused to say which chain it serves', async () => {
    const { chain, answer } = chainOf([])
    chain.height = 7
    let refusals = 2 // the first is tried again
    const endpoint = await start(async (method, params) => {
      if (method === 'eth_chainId' && refusals-- > 0) throw Object.assign(new Error('internal error'), { code: -32603 })
      return answer(method, params)
    })
    const { client } = connect([endpoint.url])
    expect((await thrownBy(client.getBlockNumber())).message).to.include('internal error')
    expect(await client.getBlockNumber()).to.equal(7n)
  })

  it('leaves time between requests where they come too fast', async () => {
    const { chain, answer } = chainOf(everyTenth)
    chain.height = 999
    const endpoint = await start(answer, { kind: 'too-fast', mostPerSecond: 40 })
    const transport = createEndpoints({ rpcUrls: [endpoint.url], timeoutMs: WITHIN_MS, logBlocks: 20 }).transport
    const client = createPublicClient({ transport }) as PublicClient
    expect(blocksOf(await client.getLogs({ address, fromBlock: 0n }))).to.deep.equal(everyTenth)
  })

  it('says in the endpoint’s own words why it gives no events at all', async () => {
    const { answer } = chainOf([])
    const { logs } = connect([(await start(answer, { kind: 'few-blocks', most: 0 })).url])
    const error = await thrownBy(readChain(logs))
    expect(error.code).to.equal('logs-refused')
    expect(error.message).to.contain('block 0: You can make eth_getLogs requests with up to a 0 block range.')
  })

  it('asks each endpoint for its chain, whichever comes first', async () => {
    const { chain, answer } = chainOf([])
    chain.height = 7
    const [own, other] = [
      await start(answer, { kind: 'down' }),
      await start(answer, { kind: 'other-chain', chainId: 1 }),
    ]
    const { client, endpoints } = connect([own.url, other.url])
    await thrownBy(client.getBlockNumber())
    expect(other.asked.get('eth_blockNumber')).to.equal(undefined)
    own.fault = { kind: 'none' }
    expect(await client.getBlockNumber()).to.equal(7n)
    expect(endpoints.status()[1]).to.include({ state: 'resting' })
    expect(endpoints.status()[1]?.problem).to.contain('serves chain 1, not 5')
  })

  it('leaves an endpoint that hangs, and comes back to it later', async () => {
    const { chain, answer } = chainOf([])
    chain.height = 7
    const [first, second] = [await start(answer, { kind: 'hangs' }), await start(answer)]
    const { client, endpoints } = connect([first.url, second.url], undefined, 2_000) // the second one answers at once
    expect(await client.getBlockNumber()).to.equal(7n)
    first.asked.clear()
    await client.getBlockNumber()
    expect(first.asked.size).to.equal(0)
    expect(lines.some(({ fields }) => fields.problem === 'no answer in time')).to.equal(true)
    first.fault = { kind: 'none' }
    nowMs += 60_000
    await client.getBlockNumber()
    expect(first.asked.get('eth_blockNumber')).to.be.greaterThan(0)
    expect(endpoints.status()[0]).to.include({ state: 'good', problem: null })
  })

  it('leaves an endpoint whose head stands still while another one moves on, until it has caught up', async () => {
    const { chain, answer } = chainOf([])
    chain.height = 7
    const [first, second] = [await start(answer), await start(answer)]
    const { client, endpoints } = connect([first.url, second.url])
    await client.getBlockNumber()
    first.fault = { kind: 'stands-still' }
    await client.getBlockNumber()
    chain.height = 20
    nowMs += 20_000
    expect(await client.getBlockNumber()).to.equal(20n)
    expect(endpoints.status()[0]?.problem).to.contain('stands still at block 7 while the chain is at 20')
    nowMs += 60_000
    expect(await client.getBlockNumber()).to.equal(20n)
    expect(endpoints.status()[0]?.state).to.equal('resting')
    first.fault = { kind: 'none' }
    nowMs += 60_000
    await client.getBlockNumber()
    expect(endpoints.status()[0]).to.include({ state: 'good', block: 20 })
  })

  it('says that the head stands still where there is no other endpoint', async () => {
    const { answer } = chainOf([])
    const { client } = connect([(await start(answer)).url])
    await client.getBlockNumber()
    nowMs += 61_000
    await client.getBlockNumber()
    await client.getBlockNumber()
    expect(lines.map(({ message }) => message)).to.deep.equal(['the head of the chain stands still'])
  })

  it('shows no API key, whatever fails', async () => {
    const key = 'k3y0123456789abcdef'
    const failing = await start(async () => {
      throw Object.assign(new Error(`project ${key} is over its quota, see https://a.example/${key}`), { code: -32000 })
    })
    const urls = [`http://user:${key}@127.0.0.1:1/v2/${key}?apikey=${key}`, `${failing.url}/v2/${key}`]
    for (const rpcUrls of [urls, urls.slice(0, 1), urls.slice(1)]) {
      const chain = connectChain(chainSchema.parse({ chainId: CHAIN, rpcUrls }), undefined, { log })
      for (const read of [
        () => headOf(chain),
        () => requireChainId(chain),
        () => chain.client.getLogs({ fromBlock: 0n }),
      ]) {
        const error = await thrownBy(read())
        const texts = [`${error.stack}`, JSON.stringify(errorFields(error)), JSON.stringify(error), `${error.cause}`]
        expect(texts.join()).to.not.contain(key)
      }
      expect(JSON.stringify([lines, chain.endpoints?.status()])).to.not.contain(key)
    }
  })

  it('tells a wrong address from a chain that does not answer', async () => {
    const { answer } = chainOf([])
    const { client } = connect([(await start(answer)).url])
    const error = await thrownBy(
      readChain(() => client.readContract({ address, abi: erc20Abi, functionName: 'totalSupply' })),
    )
    expect(error.code).to.equal('no-contract')
    expect(error.message).to.contain(`no contract at ${address} answers totalSupply()`)
  })
})
