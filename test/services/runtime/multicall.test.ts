import type { Store } from '@nexus/runtime/database/sqlite'
import { createRegistryCheck } from '@nexus/runtime/evidence-registry/check'
import { readMulticall, tryMulticall } from '@nexus/runtime/rpc/multicall'
import { expect } from 'chai'
import { type Hex, parseAbi } from 'viem'
import { refusingWith, type SimulatedChain, simulatedChain } from './support.ts'

const at = (n: number): Hex => `0x${n.toString(16).padStart(40, '0')}`
const [ECHO, REFUSING, REGISTRY] = [at(0xe0), at(0xe1), at(0xe2)]
const word = (n: number) => n.toString(16).padStart(4, '0')
/** Runtime code that returns its first argument, and zeros after it, in so many bytes. */
const echoing = (bytes: number): Hex => `0x602060045f3761${word(bytes)}5ff3`
/** Knows feeds 1 to `feeds`, each with an anchor, and one configuration: by its arguments alone, it need not tell its functions apart. */
const registryWith = (feeds: number): Hex => `0x6004358061${word(feeds)}10150236600414015f526101205ff3`

const abi = parseAbi([
  'function ninth(uint256 n) view returns (uint256[9])',
  'function text(uint256 offset) view returns (bytes)',
  'error Refused()',
])

describe('many calls in few requests', () => {
  let network: SimulatedChain
  before(async () => {
    network = await simulatedChain()
  })
  after(() => network?.close())
  afterEach(() => network.cut(false))

  const head = async () => {
    await network.mine()
    const { number, hash } = await network.chain.client.getBlock()
    return { number: number as bigint, hash: hash as Hex, timestamp: 0, baseFeePerGas: 0n }
  }
  const put = (address: Hex, code: Hex) => network.rpc('hardhat_setCode', address, code)

  it('answers each of them, however long the answers are together', async () => {
    await put(ECHO, echoing(288))
    const calls = Array.from({ length: 400 }, (_, n) => ({ address: ECHO, abi, functionName: 'ninth', args: [n] }))
    const found = await readMulticall<bigint[]>(network.chain, await head(), calls)
    expect(found.map(answer => answer?.[0])).to.deep.equal(calls.map((_, n) => BigInt(n)))
  })

  it('answers when nobody can tell the length before, and when one answer alone is too long for a contract', async () => {
    for (const [bytes, length] of [
      [3_008, 20],
      [40_000, 2],
    ] as const) {
      await put(ECHO, echoing(bytes))
      const calls = Array.from({ length }, () => ({ address: ECHO, abi, functionName: 'text', args: [32] }))
      expect(await readMulticall(network.chain, await head(), calls)).to.deep.equal(calls.map(() => '0x'))
    }
  })

  it('tells a refusal by a contract from an endpoint that does not answer', async () => {
    await put(REFUSING, refusingWith('0x2e57c0c6'))
    const call = { address: REFUSING, abi, functionName: 'ninth', args: [1] }
    const now = await head()
    expect(await tryMulticall(network.chain, now, [call])).to.deep.equal([{ ok: false, refusal: undefined }])
    network.cut(true)
    const error = await tryMulticall(network.chain, now, [call]).catch(reason => reason)
    expect(error).to.include({ code: 'chain-unavailable' })
  })

  it('finds what is missing of each feed, for any number of feeds', async () => {
    const knowsNothing = { get: () => undefined, all: () => [] } as unknown as Store
    for (const feeds of [1, 59, 300]) {
      await put(REGISTRY, registryWith(feeds))
      const check = createRegistryCheck(network.chain, knowsNothing, REGISTRY)
      const missing = await check(await head())
      expect(check.everyMs()).to.equal(feeds === 1 ? 0 : feeds * 100)
      expect(missing, 'the configuration, and an anchor of each feed').to.have.length(1 + feeds)
    }
  })

  it('compares 100 feeds at a time in turn, and one that lacks an anchor until it has it', async () => {
    const lost = new Set<number>()
    let compared = 0
    const get = (_: string, feedId: Hex) => {
      compared++
      return lost.has(Number(feedId)) ? undefined : {}
    }
    await put(REGISTRY, registryWith(300))
    const store = { get, all: () => [{ version: 1 }] } as unknown as Store
    const check = createRegistryCheck(network.chain, store, REGISTRY)
    const first = await head()
    await check(first)
    lost.add(250)
    const next = async () => {
      compared = 0
      return [(await check(await head())).length, compared]
    }
    expect([await next(), await next(), await next()].join(' ')).to.equal('0,100 0,100 1,100')
    expect([await next(), check.agreedAt()]).to.deep.equal([[1, 101], Number(first.number)])
    lost.clear()
    expect([await next(), await next()].join(' ')).to.equal('0,101 0,100')
  })

  it('does not take a registry that cannot be read for one where nothing is missing', async () => {
    await put(REGISTRY, '0xfe')
    const check = createRegistryCheck(network.chain, {} as Store, REGISTRY)
    expect(await check(await head()).catch(reason => reason)).to.include({ code: 'registry-unreadable' })
  })
})
