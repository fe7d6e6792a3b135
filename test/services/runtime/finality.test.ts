import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { permanentBlock, permanentState } from '@nexus/runtime/chain/finality'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { numberToHex } from 'viem'

const BASE = 8_453
/** No profile names it. */
const OTHER = 777_777
const BLOCK_SECONDS = 2

/** What one endpoint says. */
interface Node {
  finalized: number | 'refused' | 'null'
  /** Blocks that it lacks. */
  behind?: number
  /** Nodes on different forks have different hashes. */
  fork?: number
}

const blockOf = (number: number, fork = 0) => ({
  number: numberToHex(number),
  hash: numberToHex(number * 10 + fork, { size: 32 }),
  timestamp: numberToHex(number * BLOCK_SECONDS),
  transactions: [],
})

const alarms = () => listAlarms().filter(({ code }) => code.startsWith('finality-'))
const codes = () => alarms().map(({ code }) => code)

describe('which blocks are final', () => {
  let endpoints: FaultyEndpoint[] = []
  const clearAlarms = () => alarms().map(({ code, subject }) => clearAlarm(code, subject))
  beforeEach(clearAlarms)
  afterEach(async () => {
    await Promise.all(endpoints.map(endpoint => endpoint.close()))
    endpoints = []
    clearAlarms()
  })

  async function open(chainId: number, nodes: readonly Node[], settings: object = {}) {
    let latest = 0
    const serve = (node: Node) =>
      startFaultyEndpoint(async (method, [tag]) => {
        const own = latest - (node.behind ?? 0)
        if (method === 'eth_chainId') return numberToHex(chainId)
        if (method === 'eth_blockNumber') return numberToHex(own)
        if (tag !== 'finalized') return blockOf(tag === 'latest' ? own : Number(tag), node.fork)
        if (node.finalized === 'refused') throw Object.assign(new Error('unknown block'), { code: -39_001 })
        return node.finalized === 'null' ? null : blockOf(node.finalized, node.fork)
      })
    const started = await Promise.all(nodes.map(serve))
    endpoints.push(...started)
    const chain = connectChain(chainSchema.parse({ chainId, rpcUrls: started.map(({ url }) => url), ...settings }))
    /** The final block, while the chain is at block `head` and the caller last saw `seen`. */
    return async (head: number, { seen = head, read = permanentBlock } = {}) => {
      latest = head
      const { hash } = blockOf(seen)
      return Number(
        await read(chain, { number: BigInt(seen), hash, timestamp: seen * BLOCK_SECONDS, baseFeePerGas: 0n }),
      )
    }
  }

  for (const answer of ['refused', 'null'] as const)
    it(`none while the answer is ${answer}, with an alarm until the next good answer`, async () => {
      const node: Node = { finalized: answer }
      const finalAt = await open(BASE, [node])
      for (const head of [10_000, 10_010]) {
        node.finalized = answer
        expect([await finalAt(head), codes()]).to.deep.equal([-1, ['finality-unknown']])
        expect(alarms()[0]?.message).not.to.include('finalityDepth')
        node.finalized = 4_000
        expect([await finalAt(head), codes()]).to.deep.equal([4_000, []])
      }
    })

  it('never one with too few confirmations', async () => {
    expect(await (await open(OTHER, [{ finalized: 100 }]))(100)).to.equal(98)
  })

  it('none on another chain without the tag, until the setting that the alarm names is there', async () => {
    expect(await (await open(OTHER, [{ finalized: 'refused' }]))(1_000)).to.equal(-1)
    expect(alarms()[0]?.message).to.include('set chain.finalityDepth')
    const finalAt = await open(OTHER, [{ finalized: 'refused' }], { finalityDepth: 200 })
    expect([await finalAt(150), await finalAt(1_000)]).to.deep.equal([-1, 801])
  })

  it('only those of the tag on a chain that is known to have it, whatever depth is set', async () => {
    expect(await (await open(BASE, [{ finalized: 'refused' }], { finalityDepth: 5 }))(1_000)).to.equal(-1)
  })

  for (const [name, chainId] of Object.entries({ Hardhat: 31_337, Sonic: 146, Sei: 1_329, Berachain: 80_094 }))
    it(`those with their confirmations on ${name}, unless its endpoint has the tag`, async () => {
      const node: Node = { finalized: 'refused' }
      const finalAt = await open(chainId, [node])
      expect([await finalAt(100), codes()]).to.deep.equal([98, []])
      node.finalized = 100
      expect(await finalAt(200)).to.equal(100)
      node.finalized = 'refused'
      expect(await finalAt(300)).to.equal(-1)
    })

  it('none while the tag is ahead of the head, unless the chain has moved on', async () => {
    const node: Node = { finalized: 5_000 }
    const finalAt = await open(OTHER, [node])
    expect([await finalAt(1_000), codes()]).to.deep.equal([-1, ['finality-unknown']])
    node.finalized = 1_001
    expect([await finalAt(1_001, { seen: 1_000 }), codes()]).to.deep.equal([998, []])
  })

  it('none while the tag has gone back, with an alarm if that lasts', async () => {
    const node: Node = { finalized: 4_000 }
    const finalAt = await open(BASE, [node])
    await finalAt(5_000)
    node.finalized = 3_900
    expect([await finalAt(5_001), codes()]).to.deep.equal([-1, []])
    expect([await finalAt(5_500), codes()]).to.deep.equal([-1, ['finality-unknown']])
    node.finalized = 4_100
    expect([await finalAt(5_501), codes()]).to.deep.equal([4_100, []])
  })

  it('no new ones while the tag stands still, with an alarm after two hours', async () => {
    const node: Node = { finalized: 4_000 }
    const finalAt = await open(BASE, [node])
    await finalAt(5_000)
    expect([await finalAt(8_599), codes()]).to.deep.equal([4_000, []])
    expect([await finalAt(8_600), codes()]).to.deep.equal([4_000, ['finality-stalled']])
    node.finalized = 8_000
    expect([await finalAt(8_601), codes()]).to.deep.equal([8_000, []])
  })

  it('for a reader of state, the oldest that a full node keeps while none is known', async () => {
    const finalAt = await open(BASE, [{ finalized: 'null' }])
    expect(await finalAt(10_000, { read: permanentState })).to.equal(9_880)
  })

  describe('with several endpoints', () => {
    it('those that two of them call final, with an alarm if they keep disagreeing', async () => {
      const [first, second]: [Node, Node] = [{ finalized: 10_000 }, { finalized: 4_000 }]
      const finalAt = await open(BASE, [first, second])
      expect([await finalAt(10_000), codes()]).to.deep.equal([4_000, []])
      expect([await finalAt(10_500), codes()]).to.deep.equal([4_000, ['finality-disputed']])
      second.finalized = 10_000
      expect([await finalAt(10_501), codes()]).to.deep.equal([10_000, []])
    })

    it('without an alarm while one is always a little later', async () => {
      const [first, second]: [Node, Node] = [{ finalized: 0 }, { finalized: 0 }]
      const finalAt = await open(BASE, [first, second])
      for (let head = 10_000; head <= 11_000; head += 200) {
        first.finalized = head - 600
        second.finalized = head - 650
        expect([await finalAt(head), codes()]).to.deep.equal([head - 650, []])
      }
    })

    it('none where they have different blocks', async () => {
      const finalAt = await open(BASE, [{ finalized: 4_000 }, { finalized: 4_100, fork: 1 }])
      expect(await finalAt(10_000)).to.equal(-1)
    })

    it('by the word of another, if the one in use does not say', async () => {
      const finalAt = await open(BASE, [{ finalized: 'null' }, { finalized: 4_000 }])
      expect([await finalAt(10_000), codes()]).to.deep.equal([4_000, []])
    })

    it('not by the word of another that has different blocks', async () => {
      const finalAt = await open(BASE, [{ finalized: 'null' }, { finalized: 4_000, fork: 1 }])
      expect([await finalAt(10_000), codes()]).to.deep.equal([-1, ['finality-unknown']])
    })

    it('though a third one is stuck', async () => {
      const finalAt = await open(BASE, [{ finalized: 4_000 }, { finalized: 7 }, { finalized: 4_000 }])
      expect(await finalAt(10_000)).to.equal(4_000)
    })

    it('though the other one is down, out of sync or without the tag', async () => {
      const others: Node[] = [{ finalized: 7 }, { finalized: 7, behind: 9_000 }, { finalized: 'refused' }]
      const finalAt = await open(BASE, [{ finalized: 4_000 }, ...others])
      Object.assign(endpoints[1] ?? {}, { fault: { kind: 'down' } })
      expect(await finalAt(10_000)).to.equal(4_000)
    })
  })
})
