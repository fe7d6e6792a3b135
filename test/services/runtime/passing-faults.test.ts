/** Each fault is served over HTTP, with the status, code and words that its source gives. Time is simulated. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { readEvents } from '@nexus/runtime/events/read'
import { createEndpoints } from '@nexus/runtime/rpc/endpoints'
import { expect } from 'chai'
import { createPublicClient, encodeEventTopics, type Hex, http, parseAbi, toHex } from 'viem'
import { addressOf, type Filter, REGISTRY, sparseChain, word } from './support/sparse-chain.ts'

interface Fault {
  status?: number
  /** Left out, the answer is no JSON. */
  error?: { code: number; message: string }
}
type Asked = Filter & { fromBlock: string; toBlock: string }

const abi = parseAbi(['event Bought(uint256 indexed id)'])
const [BOUGHT] = encodeEventTopics({ abi })
const invalid = (message: string): Fault => ({ error: { code: -32_602, message } })

const NO_BACKEND = {
  status: 503,
  error: { code: -32_011, message: 'no backend is currently healthy to serve traffic' },
}
const OUTAGES: Record<string, Fault> = {
  "Base's proxyd without a healthy node": NO_BACKEND,
  "dRPC's time-out": {
    status: 408,
    error: { code: 30, message: 'Request timeout on the free plan, please upgrade to paid plan' },
  },
  "Besu's internal error": { error: { code: -32_603, message: 'Internal error' } },
  'a bare 503': { status: 503 },
}

describe('passing faults of an endpoint', () => {
  const stops: (() => unknown)[] = []
  afterEach(() => Promise.all(stops.splice(0).map(stop => stop())))

  /** 1,200 events, evenly spread. The ID of each is its number. */
  async function start(head: number, logBlocks = 10_000) {
    const blockOf = (n: number) => Math.ceil((head * (n + 1)) / 1_200)
    const emitted = Array.from({ length: 1_200 }, (_, n) => ({
      block: blockOf(n),
      address: REGISTRY,
      topics: [BOUGHT, word(n)],
      data: '0x',
    }))
    const chain = sparseChain(head, emitted)
    const world = {
      chain,
      nowMs: 0,
      requests: [] as string[],
      ranges: [] as number[],
      fault: (_method: string, _first: Asked): Fault | undefined => undefined,
    }
    const server = createServer(async (request, response) => {
      const { id, method, params } = JSON.parse(Buffer.concat(await request.toArray()).toString())
      const [first] = params ?? []
      world.requests.push(method)
      if (method === 'eth_getLogs') world.ranges.push(first.toBlock - first.fromBlock + 1)
      const { status = 200, error } = world.fault(method, first) ?? {}
      if (status !== 200 && !error) return void response.writeHead(status).end('Service Unavailable')
      const body = error
        ? { error }
        : await chain.send(method, params).then(
            result => ({ result }),
            ({ code, details }) => ({ error: { code, message: details } }),
          )
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify({ id, ...body }))
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    stops.push(() => server.close().closeAllConnections())
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const clock = {
      nowMs: () => world.nowMs,
      async sleep(ms: number) {
        world.nowMs += ms
      },
    }
    function connect(more: object = {}) {
      const { transport } = createEndpoints({ rpcUrls: [url], timeoutMs: 60_000, logBlocks, clock, ...more })
      const client = createPublicClient({ transport, cacheTime: 0 })
      async function read(filter: object = { address: REGISTRY, topics: [BOUGHT] }) {
        world.requests = []
        world.ranges = []
        const logs = await client.request({ method: 'eth_getLogs', params: [{ ...filter, fromBlock: '0x1' }] })
        return logs.map(({ topics }) => Number(topics[1]))
      }
      return { client, read }
    }
    return Object.assign(world, { url, connect })
  }
  const all = Array.from({ length: 1_200 }, (_, n) => n)
  const failureOf = (work: Promise<unknown>) =>
    work.then(
      () => expect.fail('it was answered'),
      (error: Error) => error.message,
    )

  for (const [client, fault] of Object.entries({
    geth: invalid('block range extends beyond current head block'),
    Nethermind: invalid('requested block range is in the future'),
    'an older geth': invalid('invalid block range params'),
    'a node that gives no reason': invalid('Invalid params'),
  }))
    it(`waits for ${client} while it is one block behind, and keeps the size of requests`, async () => {
      const world = await start(80_000)
      const { read } = world.connect()
      await read()
      const clean = world.requests.length
      world.fault = (method, asked) =>
        method === 'eth_getLogs' && world.nowMs < 1_000 && Number(asked.toBlock) === 80_000 ? fault : undefined
      expect(await read()).to.deep.equal(all)
      expect(world.requests.length).to.be.within(clean + 1, 2 * clean)
      expect(new Set(world.ranges)).to.deep.equal(new Set([10_000]))
      await read()
      expect(world.requests).to.have.length(clean)
    })

  it('fails within seconds if the node stays behind, and never cuts the range', async () => {
    const world = await start(80_000)
    world.fault = (method, asked) =>
      method === 'eth_getLogs' && Number(asked.toBlock) === 80_000
        ? invalid('block range extends beyond current head block')
        : undefined
    expect(await failureOf(world.connect().read())).to.contain('does not have block 80000 yet')
    expect(new Set(world.ranges)).to.deep.equal(new Set([10_000]))
    expect(world.nowMs).to.be.below(3_000)
  })

  it('reads the end of a range again after a node has cut it without a word', async () => {
    const world = await start(80_000)
    const { send } = world.chain
    world.chain.send = (method, params) => {
      const [first] = params as [Asked]
      if (world.nowMs >= 1_000) return send(method, params)
      if (method === 'eth_getBlockByNumber' && Number(first) === 80_000) return Promise.resolve(null)
      const toBlock = method === 'eth_getLogs' && toHex(Math.min(Number(first.toBlock), 79_999))
      return send(method, toBlock ? [{ ...first, toBlock }] : params)
    }
    expect(await world.connect({ checksEvents: true }).read()).to.deep.equal(all)
  })

  it('waits for the state of a head that another node has just named, and not for that of an old block', async () => {
    const world = await start(80_000)
    const { client } = world.connect()
    world.fault = method =>
      method === 'eth_getCode' && world.nowMs < 1_000
        ? { error: { code: -32_000, message: 'header not found' } }
        : undefined
    const blockNumber = await client.getBlockNumber()
    await failureOf(client.getCode({ address: REGISTRY, blockNumber: 5n }))
    expect(world.nowMs).to.equal(0)
    expect(await client.getCode({ address: REGISTRY, blockNumber })).to.equal('0x60')
  })

  it('waits for that state too if the node that is behind has named the last head', async () => {
    const world = await start(80_000)
    const { client } = world.connect()
    const error = { code: -32_000, message: 'header not found' }
    world.fault = method => (method === 'eth_getCode' && world.nowMs < 1_000 ? { error } : undefined)
    const { send } = world.chain
    const blockNumber = await client.getBlockNumber()
    world.chain.send = async (method, params) => (method === 'eth_blockNumber' ? toHex(79_998) : send(method, params))
    expect(await client.getBlockNumber({ cacheTime: 0 })).to.equal(79_998n)
    expect(await client.getCode({ address: REGISTRY, blockNumber })).to.equal('0x60')
  })

  describe('and the event cache', () => {
    const ANCHOR = toHex(400_000 - 64)
    async function startCached() {
      const world = await start(400_000)
      const { read } = world.connect({ cache: {} })
      await read()
      const whole = world.requests.length
      await read()
      const clean = world.requests.length
      expect(whole).to.be.above(10 * clean)
      const failAnchor = (fault: Fault, times: number) => {
        let left = times
        world.fault = (method, first) =>
          method === 'eth_getBlockByNumber' && `${first}` === ANCHOR && left-- > 0 ? fault : undefined
      }
      return { world, read, clean, failAnchor }
    }

    for (const [name, fault] of Object.entries({
      ...OUTAGES,
      'an internal error in other words': { error: { code: -32_603, message: 'method handler crashed' } },
    }))
      it(`keeps it through ${name}, be it once or lasting`, async () => {
        const { world, read, clean, failAnchor } = await startCached()
        failAnchor(fault, 1)
        expect(await read()).to.deep.equal(all)
        expect(world.requests.length).to.be.within(clean + 1, 2 * clean)
        failAnchor(fault, Number.POSITIVE_INFINITY)
        await failureOf(read())
        expect(world.nowMs).to.be.below(2_000)
        failAnchor(fault, 0)
        expect(await read()).to.deep.equal(all)
        expect(world.requests).to.have.length(clean)
      })

    it('keeps it after a refusal that says nothing of the block', async () => {
      const { world, read, clean, failAnchor } = await startCached()
      failAnchor({ status: 401, error: { code: -32_600, message: 'Must be authenticated!' } }, 1)
      expect(await failureOf(read())).to.contain('Must be authenticated')
      await read()
      expect(world.requests).to.have.length(clean)
    })

    it('empties it for another hash, and for a block that is absent', async () => {
      const { world, read, clean, failAnchor } = await startCached()
      world.chain.fork = 1
      await read()
      expect(world.requests.length).to.be.above(10 * clean)
      failAnchor({ error: { code: 4_444, message: 'pruned history unavailable' } }, 2)
      expect(await read()).to.deep.equal(all)
      expect(world.requests.length).to.be.above(10 * clean)
    })
  })

  for (const [name, fault] of Object.entries(OUTAGES))
    it(`asks for the same range again after ${name}`, async () => {
      const world = await start(80_000)
      let left = 1
      world.fault = method => (method === 'eth_getLogs' && left-- > 0 ? fault : undefined)
      expect(await world.connect().read()).to.deep.equal(all)
      expect(world.ranges).to.deep.equal(Array(9).fill(10_000))
    })

  it('does not wait for an endpoint that is dead', async () => {
    const world = await start(80_000)
    await stops.pop()?.()
    await failureOf(world.connect({ cache: {} }).read())
    expect(world.nowMs).to.be.at.most(100)
  })

  for (const limit of [1_000, 300])
    it(`asks for long lists in parts, where geth takes ${limit} items`, async () => {
      const world = await start(5_000)
      world.fault = (method, asked) =>
        method === 'eth_getLogs' &&
        [asked.address, ...(asked.topics ?? [])].some(list => Array.isArray(list) && list.length > limit)
          ? invalid('exceed max addresses or topics per search position')
          : undefined
      const ids = [...all.slice(0, 1_001).reverse(), 1_000].map(word)
      const address = Array.from({ length: 1_001 }, (_, n) => addressOf(1_001 - n))
      expect(await world.connect().read({ address, topics: [BOUGHT, ids] })).to.deep.equal(all.slice(0, 1_001))
      expect(new Set(world.ranges)).to.deep.equal(new Set([5_000]))
      if (limit < 1_000) return
      expect(world.ranges).to.have.length(4)
      const plain = createPublicClient({ transport: http(world.url) })
      const query = { address: REGISTRY as Hex, abi, eventName: 'Bought', fromBlock: 1n, strict: true } as const
      const events = await readEvents(plain, { ...query, args: { id: ids.map(BigInt) } })
      expect(events.map(({ args }) => Number(args.id))).to.deep.equal(all.slice(0, 1_001))
    })

  for (const [words, ranges] of [
    [
      'Log response size exceeded. You can make eth_getLogs requests with up to a 2K block range and no limit on the response size, or you can request any block range with a cap of 10K logs in the response. Based on your parameters and the response size limit, this block range should work: [0x0, 0x7d0]',
      [4_000, 2_000, 2_000],
    ],
    ['you can request any block range with a cap of 1,500 logs in the response', [4_000, 2_000, 2_000]],
  ] as const)
    it(`takes no count of logs for a limit of blocks: ${words.slice(0, 40)}`, async () => {
      const world = await start(4_000)
      world.fault = (method, asked) =>
        method === 'eth_getLogs' && Number(asked.toBlock) - Number(asked.fromBlock) >= 2_000
          ? invalid(words)
          : undefined
      expect(await world.connect().read()).to.deep.equal(all)
      expect(world.ranges).to.deep.equal(ranges)
    })
})
