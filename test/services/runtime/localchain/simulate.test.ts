import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { createPublicClient, type Hex, http, pad } from 'viem'
import { type PlainNode, startPlainNode } from '../../../support/plain-node.ts'

const FROM = '0x00000000000000000000000000000000000000a1'
const COUNTER = '0x00000000000000000000000000000000000000a2'
const CALLER = '0x00000000000000000000000000000000000000a3'
const REVERTER = '0x00000000000000000000000000000000000000a4'
/** Flips slot 0 between 0 and 1, logs it with the time as topic, and returns it. */
const COUNTING = '0x5f5415805f555f524260205fa160205ff3'
/** Logs, calls REVERTER, sends 1 wei to COUNTER, and logs again. */
const CALLING = '0x60015f5fa15f5f5f5f5f60a45af1505f5f5f5f600160a25af15060025f5fa100'
/** Logs, and reverts with one word. */
const REVERTING = '0x5f5fa060075f5260205ffd'

describe('eth_simulateV1 of the local chain (long)', () => {
  let folder: string
  let chain: LocalChain
  let anvil: PlainNode
  const clientOf = (url: string) => createPublicClient({ transport: http(url), cacheTime: 0 })
  const start = () => spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })

  async function simulate(url: string) {
    const stateOverrides = [
      { address: FROM, balance: 10n },
      { address: COUNTER, code: COUNTING, stateDiff: [{ slot: pad('0x0'), value: pad('0x1') }] },
      { address: CALLER, code: CALLING },
      { address: REVERTER, code: REVERTING },
    ] as const
    const call = (to: Hex, value = 0n) => ({ from: FROM, to, value }) as const
    const calls = [call(COUNTER), call(CALLER, 5n), call(REVERTER), call(COUNTER)]
    const [block] = await clientOf(url).simulateBlocks({
      blocks: [{ blockOverrides: { time: 4_000_000_000n }, stateOverrides: stateOverrides as never, calls }], // readonly
      traceTransfers: true,
    })
    return block?.calls.map(({ status, data, logs = [] }) => ({
      status,
      data,
      logs: status === 'success' ? logs.map(log => [log.address.toLowerCase(), log.topics, log.data]) : [],
    }))
  }

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-simulate-'))
    chain = await start()
    anvil = await startPlainNode({ rich: [], blockTime: 3600 })
  })
  after(async () => {
    await chain?.stop()
    await anvil?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('gives the results and logs that Anvil gives', async () => {
    const [ours, theirs] = [await simulate(chain.url), await simulate(anvil.url)]
    expect(ours?.map(({ logs }) => logs.length)).to.deep.equal([1, 5, 0, 1])
    // Anvil keeps the log of the inner call that reverted; no receipt would have it.
    for (const call of theirs ?? []) call.logs = call.logs.filter(([address]) => address !== REVERTER)
    expect(ours).to.deep.equal(theirs)
  })

  it('leaves no state, no time and no log, and the journal gives the same next block', async () => {
    const client = clientOf(chain.url)
    const filter = await client.createEventFilter()
    await simulate(chain.url)
    expect(await client.getFilterChanges({ filter })).to.deep.equal([])
    expect(await client.getCode({ address: COUNTER })).to.equal(undefined)
    await client.request({ method: 'evm_mine' } as never) // not a public method
    const { number, timestamp, hash } = await client.getBlock()
    expect([number, timestamp < 4_000_000_000n]).to.deep.equal([1n, true])
    await chain.stop()
    chain = await start()
    expect((await clientOf(chain.url).getBlock()).hash).to.equal(hash)
  })

  it('refuses what it cannot simulate', async () => {
    const blocks = [{ calls: [] }, { calls: [] }]
    const answer = clientOf(chain.url).simulateBlocks({ blocks })
    expect(await answer.then(String, ({ details }) => details)).to.include('simulates one block')
  })
})
