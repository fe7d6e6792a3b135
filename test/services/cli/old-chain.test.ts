import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Manifest, readManifest, writeManifest } from '@nexus/chain/manifest'
import { type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { toHex, zeroHash } from 'viem'
import { releaseNamed } from '../../releases/releases.ts'
import { layRunFolder } from '../../releases/run-folder.ts'
import { nexus } from '../../support/nexus.ts'

/** Empty blocks after the demo: 44 requests for a scan. */
const BLOCKS = 432_000
const REPORT = ['report', 'donor', '--from', '2010-01-01', '--to', '2100-01-01']

describe('commands on an old chain', () => {
  let folder: string
  let chain: Awaited<ReturnType<typeof spawnLocalChain>>
  let endpoint: FaultyEndpoint
  let manifest: Manifest
  /** Empty blocks follow the last real one, up to the head. */
  let lastReal: number
  let head: number
  let firstBlock = 0
  /** The first block of each request for the events of some contracts. */
  let scans: number[] = []
  const ask = (method: string, ...params: unknown[]) => passOnTo(chain.url)(method, params)

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-old-chain-'))
    await layRunFolder(releaseNamed('v3'), folder)
    manifest = { ...readManifest(path.join(folder, 'manifest.json')), publicStores: [] } // nobody has an index
    chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
    lastReal = Number(await ask('eth_blockNumber'))
    head = lastReal + BLOCKS
    endpoint = await startFaultyEndpoint(answer, { kind: 'few-blocks', most: 10_000 })
  })
  beforeEach(() => {
    firstBlock = 0
  })
  after(async () => {
    await endpoint?.close()
    await chain?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  function numberOf(tag: unknown): number {
    const block = tag === 'latest' || tag === 'finalized' ? head : Number(tag)
    if (block < firstBlock) throw Object.assign(new Error('pruned history unavailable'), { code: 4444 })
    return block
  }
  const real = (tag: unknown) => toHex(Math.min(lastReal, numberOf(tag)))

  async function answer(method: string, params: unknown[]): Promise<unknown> {
    const [first, second] = params
    if (method === 'eth_blockNumber') return toHex(head)
    if (method === 'eth_call' || method === 'eth_getCode') return ask(method, first, real(second))
    if (method === 'eth_getBlockByNumber') {
      const [number, block] = [numberOf(first), (await ask(method, real(first), second)) as object]
      if (number <= lastReal) return block
      return { ...block, number: toHex(number), hash: toHex(number, { size: 32 }), logsBloom: '0x00', transactions: [] }
    }
    if (method !== 'eth_getLogs') return ask(method, ...params)
    const filter = first as { address?: unknown; fromBlock: string; toBlock: string }
    const from = numberOf(filter.fromBlock)
    if (filter.address) scans.push(from)
    return from > lastReal ? [] : ask(method, { ...filter, toBlock: real(filter.toBlock) })
  }

  function run(args: string[], cache: string, changes: Partial<Manifest> = {}) {
    const file = path.join(folder, 'changed-manifest.json')
    writeManifest(file, { ...manifest, ...changes })
    scans = []
    const env = { ...process.env, XDG_CACHE_HOME: path.join(folder, 'cache'), NEXUS_EVENT_CACHE: cache }
    return nexus([...args, '--rpc', endpoint.url, '--manifest', file, '--json'], { env })
  }
  async function outputOf(args: string[], cache: string): Promise<unknown> {
    const { status, stdout, stderr } = await run(args, cache)
    expect(status, stderr).to.equal(0)
    return JSON.parse(stdout)
  }

  it('make the same report with the cache, and a second one reads only new blocks', async () => {
    const uncached = await outputOf(REPORT, 'off')
    const withoutCache = scans.length
    expect(await outputOf(REPORT, '')).to.deep.equal(uncached)
    console.log(`      requests for events: ${withoutCache} without the cache, ${scans.length} with an empty one`)
    // One scan for the deployment's contracts, and two for the lists of households and their tokens.
    expect(scans.length).to.equal(3 * 44)
    expect(withoutCache).to.be.above(4 * scans.length)
    expect(await outputOf(REPORT, '')).to.deep.equal(uncached)
    expect(scans).to.deep.equal([])

    const next = head + 1
    head += 100
    await outputOf(REPORT, '')
    expect(scans).to.deep.equal([next, next, next])
  })

  it('work on a node without block 0', async () => {
    for (const command of [['pool', 'audit'], REPORT]) {
      firstBlock = 0
      const whole = await outputOf(command, path.join(folder, 'whole'))
      firstBlock = 1
      expect(await outputOf(command, path.join(folder, 'pruned'))).to.deep.equal(whole)
    }
  })

  it('refuse another chain, with and without block 0', async () => {
    const codeWith = async (changes: Partial<Manifest>) => {
      const { status, stderr } = await run(['registry', 'list'], '', changes)
      return status === 0 ? 'accepted' : JSON.parse(stderr).code
    }
    const { hash } = (await ask('eth_getBlockByNumber', '0x5', false)) as { hash: `0x${string}` }
    expect(await codeWith({ genesis: zeroHash })).to.equal('wrong-chain')
    expect(await codeWith({ genesis: hash, checkpoint: { number: 5, hash } }), 'deployed without block 0').to.equal(
      'accepted',
    )
    firstBlock = 1
    expect(await codeWith({ chainId: 1 })).to.equal('wrong-chain')
    expect(await codeWith({ checkpoint: { number: 5, hash } })).to.equal('accepted')
    expect(await codeWith({ checkpoint: { number: 6, hash } })).to.equal('wrong-chain')
    expect(await codeWith({ registry: `0x${'11'.repeat(20)}` }), 'no such contract').to.equal('wrong-chain')
  })
})
