import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { createCompletion } from '@nexus/runtime/events/late-events'
import { newPace } from '@nexus/runtime/events/logs'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { createWatchdog } from '@nexus/runtime/service/watchdog'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { createPublicClient, custom, RpcRequestError } from 'viem'
import { extendIndex } from '../../../services/runtime/src/event-index/build.ts'
import { readWithOwnScan } from '../../../services/runtime/src/event-index/catch-up.ts'
import {
  type EventIndex,
  lookUp,
  parseEventIndex,
  subjectKey,
} from '../../../services/runtime/src/event-index/format.ts'
import { createHints } from '../../../services/runtime/src/event-index/hints.ts'
import { openOwnScan } from '../../../services/runtime/src/event-index/own-scan.ts'
import { openScanFile } from '../../../services/runtime/src/event-index/scan-file.ts'
import { eventsInMemory } from '../../../services/runtime/src/events/memory.ts'
import {
  createEventReader,
  type EventReaderOptions,
  indexUseOf,
  withEventReader,
  withFullScan,
} from '../../../services/runtime/src/events/reader.ts'
import { createScanner } from '../../../services/runtime/src/events/source.ts'
import { openEventTable } from '../../../services/runtime/src/events/table.ts'
import {
  addressOf,
  EAS,
  type Filter,
  manifest,
  REGISTRY,
  ROUND,
  roundOpened,
  type SparseChain,
  STRANGER,
  sparseChain,
  TERMS,
  TOKEN,
  TRANSFER,
  word,
} from './support/sparse-chain.ts'

const [ANCHORED, DISPUTED] = [word(1), word(2)]
const disputes = { address: REGISTRY, topics: [DISPUTED] }

/** Three contracts have events on each day, and the third day has a dispute. */
function chainOf(days: number, blocksPerDay: number): SparseChain {
  const daily = Array.from({ length: days }, (_, day) =>
    [REGISTRY, TERMS, ROUND].map((address, n) => ({
      block: day * blocksPerDay + 100 + n * 3_000,
      address,
      topics: [ANCHORED, word(day)],
    })),
  )
  return sparseChain(days * blocksPerDay, [roundOpened(2), ...daily.flat(), { ...disputes, block: 2.5 * blocksPerDay }])
}

const indexOf = (chain: SparseChain, last = chain.head - 64, previous?: EventIndex) =>
  extendIndex(
    async (filter, { from, to }) => chain.expected(filter, Number(from), Number(to)),
    manifest,
    previous,
    chain.anchorAt(last),
  )

const without = (index: EventIndex, topic: string) => ({
  ...index,
  events: index.events.filter(event => event.topic !== topic),
})

describe('the event index', () => {
  const files = new Map<string, string>()
  const server = createServer(({ url = '' }, response) =>
    response.writeHead(files.has(url) ? 200 : 404).end(files.get(url)),
  )
  let folder: string
  before(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  after(() => void server.close().closeAllConnections())
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-index-'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  function publish(index: object | string): string {
    const store = `/${files.size}`
    files.set(`${store}/network/event-index.json`, typeof index === 'string' ? index : JSON.stringify(index))
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}${store}`
  }

  /** Stands for a new process, and counts the chain's requests from now on. */
  function readerOf(chain: SparseChain, publicStores: string[], options: EventReaderOptions = {}) {
    const hints = createHints({ ...manifest, publicStores })
    const reader = createEventReader(chain, {
      manifest,
      hints,
      complete: createCompletion(chain, () => {}),
      ...options,
    })
    const read = (filter: Filter, from = 1, to = chain.head) => reader(filter, { from: BigInt(from), to: BigInt(to) })
    const expectRight = async (filter: Filter, from?: number, to?: number) =>
      expect(await read(filter, from, to)).to.deep.equal(chain.expected(filter, from, to))
    chain.requests = 0
    return { read, expectRight, use: hints.use }
  }

  it('gives the events of a full scan, for any chain, limits, queries, and ages of the indexes', async () => {
    const block = fc.noBias(fc.integer({ min: 2, max: 199_000 }))
    const address = fc.constantFrom(REGISTRY, TERMS, ROUND, TOKEN, TOKEN, STRANGER, EAS)
    const name = fc.constantFrom(TRANSFER, TRANSFER, DISPUTED)
    const subject = fc.constantFrom(REGISTRY, ROUND, STRANGER).map(word)
    const some = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: 1, maxLength: 2 })
    const place = fc.option(some(subject), { freq: 2 })
    const filter = fc.record({ address: some(address), topics: fc.tuple(fc.option(name), place, place) })
    const world = fc.record({
      events: fc.array(fc.record({ block, address, topics: fc.tuple(name, subject, subject) }), { minLength: 40 }),
      openedAt: block,
      indexes: some(fc.uniqueArray(block, { minLength: 1, maxLength: 4 })),
      maxBlocks: fc.constantFrom(3_000, 10_000),
      maxAddresses: fc.constantFrom(2, 4, 1_000),
      maxResults: fc.constantFrom(3, 1_000),
      isNarrow: fc.boolean(),
      commands: some(fc.array(fc.tuple(filter, block, block), { minLength: 6 })),
    })
    let hinted = 0
    const property = fc.property(world, async ({ events, openedAt, indexes, commands, isNarrow, ...limits }) => {
      // A round neither emits nor pays before it exists. It can be paid, though.
      const possible = events.filter(
        one => one.block >= openedAt || (one.address !== ROUND && one.topics[1] !== word(ROUND)),
      )
      const chain = Object.assign(sparseChain(200_000, [roundOpened(openedAt), ...possible]), limits)
      const stores: string[] = []
      for (const steps of indexes) {
        let index: EventIndex | undefined
        for (const last of steps.toSorted((a, b) => a - b)) index = await indexOf(chain, last, index)
        stores.push(publish({ ...index }))
      }
      const table = eventsInMemory()
      for (const queries of commands) {
        const { expectRight, use } = readerOf(chain, stores, { table, isNarrow })
        await Promise.all(
          queries.map(([filter, from, size]) => expectRight(filter, from >> 1, Math.min(chain.head, from + size))),
        )
        expect(use().ignored).to.deep.equal([])
        hinted += use().reads.length
      }
    })
    await fc.assert(property, { numRuns: 40, seed: Number(process.env.NEXUS_FUZZ_SEED ?? 1) })
    expect(hinted).to.be.above(40)
  })

  for (const isNarrow of [false, true])
    it(`costs ${isNarrow ? 'a page' : 'a command'} one request for each range that it needs, whatever the chain's length`, async () => {
      const costs = []
      for (const chain of [chainOf(300, 500_000), chainOf(300, 5_000_000)]) {
        const stores = [publish(await indexOf(chain)), publish(await indexOf(chain, chain.head - 3_000))]
        const table = openEventTable(path.join(folder, `${chain.head}`), error => expect.fail(error.message))
        const costOf = async (filters: Filter[]) => {
          const { expectRight, use } = readerOf(chain, stores, { isNarrow, table })
          for (const filter of filters) await expectRight(filter)
          expect(use().trusted).to.deep.equal(stores)
          return chain.requests
        }
        const all = [REGISTRY, TERMS, ROUND].map(address => ({ address }))
        const subject = await costOf([{ address: REGISTRY, topics: [ANCHORED, word(150)] }])
        costs.push({ subject, all: await costOf(all), again: await costOf(all) })
      }
      console.log(`      requests: ${JSON.stringify(costs[0])}`)
      expect(costs[1]).to.deep.equal(costs[0])
      expect(costs[0]?.subject).to.be.at.most(40)
      expect(costs[0]?.all).to.be.within(300, 350)
      expect(costs[0]?.again).to.be.at.most(40)
    })

  it('is not used where the endpoint gives the whole chain in a few requests', async () => {
    const chain = Object.assign(chainOf(300, 500_000), { maxBlocks: 1e9 })
    const { expectRight, use } = readerOf(chain, [publish(without(await indexOf(chain), DISPUTED))])
    await expectRight(disputes)
    expect(use().trusted).to.deep.equal([])
    expect(chain.requests).to.be.below(30)
  })

  it('that omits an event is named as trusted, and leaves no trace in the kept scan', async () => {
    const [chain, table] = [chainOf(10, 100_000), eventsInMemory()]
    const liar = publish(without(await indexOf(chain), DISPUTED))
    const misled = readerOf(chain, [liar], { table })
    await misled.read({ address: REGISTRY })
    expect([await misled.read(disputes), misled.use().trusted]).to.deep.equal([[], [liar]])

    const scanning = readerOf(chain, [], { table, hints: undefined })
    for (const filter of [disputes, { address: TERMS }]) await scanning.expectRight(filter)
    expect(chain.requests, 'one scan for both contracts').to.be.within(100, 140)
    chain.maxBlocks = 0
    await scanning.expectRight(disputes, 250_000, 250_000)
    chain.maxBlocks = 10_000
    const later = readerOf(chain, [liar], { table })
    await later.expectRight(disputes)
    expect(later.use().trusted).to.deep.equal([])
  })

  it('that omits an event is corrected by an honest one, also by an older or a stale one', async () => {
    const chain = chainOf(10, 100_000)
    for (const [liarTo, honestTo, trusted] of [
      [260_000, 240_000, 2],
      [900_000, 260_000, 1],
    ]) {
      const stores = [without(await indexOf(chain, liarTo), DISPUTED), await indexOf(chain, honestTo)].map(publish)
      const { expectRight, use } = readerOf(chain, stores)
      await expectRight(disputes)
      expect(use().trusted).to.deep.equal(stores.slice(0, trusted))
    }
  })

  it('that alone claims to cover a contract is not believed', async () => {
    const chain = sparseChain(1e6, [{ block: 500, address: STRANGER, topics: [DISPUTED] }])
    const honest = await indexOf(chain)
    const liar = { ...honest, contracts: { ...honest.contracts, [STRANGER]: 1 } }
    await readerOf(chain, [liar, honest].map(publish)).expectRight({ address: STRANGER })
  })

  it('covers a round that was opened after it ended', async () => {
    const chain = sparseChain(1e7, [roundOpened(1e7 - 20), { block: 1e7 - 10, address: ROUND, topics: [DISPUTED] }])
    await readerOf(chain, [publish(await indexOf(chain))]).expectRight({ address: [REGISTRY, ROUND] })
    expect(chain.requests).to.be.below(50)
  })

  it('leaves room for other factories when one is flooded, and a round beyond the quota is scanned from its opening', async () => {
    const flood = Array.from({ length: 900 }, (_, n) => roundOpened(2, addressOf(100 + n)))
    const late = [roundOpened(9_900_000), { ...disputes, address: ROUND, block: 9_900_000 }]
    const chain = sparseChain(1e7, [...flood, ...late, { ...roundOpened(50, addressOf(99)), address: STRANGER }])
    const scan = async (filter: Filter) => chain.expected(filter)
    const both = await extendIndex(scan, { ...manifest, distributions: STRANGER }, undefined, chain.anchorAt(1e7))
    expect(both.contracts).to.have.property(addressOf(99))
    const index = await indexOf(chain, undefined, await indexOf(chain, 10))
    expect(index.contracts).not.to.have.property(ROUND)
    await readerOf(chain, [publish(index)]).expectRight({ address: [REGISTRY, ROUND] })
    expect(chain.requests).to.be.below(70)
  })

  it('that covers less than the others is named, and causes no scan by lacking contracts', async () => {
    const chain = chainOf(10, 100_000)
    const index = await indexOf(chain)
    const stores = [index, { ...index, contracts: {} }, { ...index, tokens: [] }].map(publish)
    const { expectRight, use } = readerOf(chain, stores)
    await expectRight(disputes)
    expect(chain.requests).to.be.below(40)
    expect(use().trusted).to.deep.equal([stores[0], stores[2]])
    await expectRight({ address: TOKEN, topics: [TRANSFER, word(REGISTRY)] })
    expect(use().ignored.map(({ url }) => url)).to.deep.equal(stores.slice(1))
  })

  it("serves a user's own client, which can also scan everything", async () => {
    const chain = chainOf(10, 100_000)
    const stores = [publish(without(await indexOf(chain), DISPUTED))]
    const own = createPublicClient({ transport: custom({ request: call => chain.send(call.method, call.params) }) })
    const client = withEventReader(own, { manifest, hints: createHints(manifest, { stores }) })
    const query = { address: REGISTRY, fromBlock: 0n }
    expect(await client.getLogs(query)).to.have.length(11)
    expect(await withFullScan(client).getLogs(query)).to.have.length(12)
    expect([client, withFullScan(client)].map(one => indexUseOf(one).trusted)).to.deep.equal([stores, []])
  })

  it('is ignored, with the reason, when it is foreign, malformed or missing', async () => {
    const chain = chainOf(10, 100_000)
    const index = without(await indexOf(chain), DISPUTED)
    const withBlocks = (blocks: unknown) => publish({ ...index, events: [{ ...index.events[0], blocks }] })
    const reasons = {
      [publish({ ...index, chainId: 1 })]: 'belongs to chain 1',
      [publish({ ...index, registry: STRANGER })]: 'belongs to the registry',
      [publish({ ...index, anchor: { ...index.anchor, hash: word(1) } })]: 'a chain with another block',
      [publish({ ...index, anchor: chain.anchorAt(2e6) })]: 'does not have block 2000000',
      [publish({ ...index, format: 'nexus-event-index/2' })]: '"format"',
      [publish({ ...index, events: [] })]: 'lists no events',
      [withBlocks([1.5])]: '"events"',
      [withBlocks([2e6])]: '"events"',
      [withBlocks([50])]: 'gives no event of block 50',
      [publish('<html>')]: 'not JSON',
      [publish('null')]: '"format"',
      [publish(' '.repeat(2_000_001))]: 'more than 2000000 bytes',
      [`${publish('')}/nothing`]: 'HTTP 404',
    }
    const { expectRight, use } = readerOf(chain, Object.keys(reasons))
    await expectRight(disputes)
    expect(use().trusted).to.deep.equal([])
    expect(use().ignored.map(({ url }) => url)).to.have.members(Object.keys(reasons))
    for (const { url, reason } of use().ignored) expect(reason).to.include(reasons[url])
  })

  it('does not hide that the endpoint has pruned old events', async () => {
    const chain = Object.assign(chainOf(10, 100_000), { prunedBefore: 500_000 })
    const { read } = readerOf(chain, [publish(await indexOf(chain))])
    expect(await read(disputes).catch(error => error.code)).to.equal('events-missing')
  })

  it("that lists blocks everywhere, and a stranger's busy contract, costs about one scan", async () => {
    const blocks = Array.from({ length: 999 }, (_, n) => 1 + n * 1_000)
    const chain = sparseChain(1e6, [
      ...blocks.map(block => ({ ...disputes, address: STRANGER, block })),
      { ...disputes, block: 998_001 },
    ])
    chain.maxResults = 2
    const index = await indexOf(chain)
    index.contracts[STRANGER] = 1
    index.events = [REGISTRY, TERMS].map(address => ({ address, topic: DISPUTED, blocks, subjects: null }))
    const { expectRight, use } = readerOf(chain, [publish(index)])
    for (const address of [REGISTRY, TERMS]) await expectRight({ address })
    expect(use().trusted).to.have.length(1)
    expect(chain.requests).to.be.within(100, 130)
  })

  it('stays within its limits, and then claims less', async () => {
    const chain = sparseChain(2e8, [
      ...Array.from({ length: 26_000 }, (_, n) => ({
        block: 1e8 + n,
        address: TERMS,
        topics: [ANCHORED, ...Array(3).fill(word(1e9 + n))],
      })),
      ...Array.from({ length: 5_001 }, (_, n) => ({ block: 2 + n, address: EAS, topics: [ANCHORED] })),
      ...Array.from({ length: 900 }, (_, n) => roundOpened(2, addressOf(100 + n))),
    ])
    const text = JSON.stringify(await indexOf(chain))
    expect(text.length).to.be.at.most(2_000_000)
    const index = parseEventIndex(text)
    expect(lookUp(index, { address: TERMS, topics: [ANCHORED, word(1e9)] })?.blocks).to.have.length(26_000)
    const listed = [EAS, addressOf(999), addressOf(100)].map(address => lookUp(index, { address })?.blocks)
    expect(listed).to.deep.equal([undefined, undefined, []])
  })

  it("has the standard's keys for subjects", () => {
    expect([subjectKey(1, word(7)), subjectKey(2, word(2 ** 32))]).to.deep.equal(['1:7', '2:5'])
  })

  describe("of a node's own scan", () => {
    let chain: SparseChain
    let endpoint: FaultyEndpoint
    before(async () => {
      endpoint = await startFaultyEndpoint((method, params) => chain.send(method, params))
    })
    after(() => endpoint.close())
    beforeEach(() => {
      chain = Object.assign(chainOf(3, 40_000), { maxBlocks: 1e6 })
    })
    const open = (options = {}) => openOwnScan({ chain: { rpcUrls: [endpoint.url] }, folder, ...options })
    const expectWhole = async (text: Promise<string | undefined>) =>
      expect(JSON.parse(`${await text}`)).to.deep.equal(await indexOf(chain))
    const serviceOf = (clock = systemClock, signal?: AbortSignal) =>
      readWithOwnScan(createScanner(chain, { pace: newPace(2_000) }), folder, { clock, signal })
    /** Stops at the first report of progress. */
    async function interrupt(wanted = manifest) {
      const stop = new AbortController()
      expect(await open({ log: { ...silentLog, info: () => stop.abort() } }).update(wanted, stop.signal)).to.equal(
        undefined,
      )
    }

    it('resumes after an interruption, and costs little at rest', async () => {
      await interrupt()
      chain.prunedBefore = 5_000 // a scan from the start would fail
      let nowMs = 0
      const scan = open({ clock: { ...systemClock, nowMs: () => nowMs } })
      await expectWhole(scan.update(manifest))
      chain.requests = 0
      for (; nowMs <= 3_600_000; nowMs += 60_000, chain.head += 300) await scan.update(manifest)
      expect(chain.requests, 'in an hour').to.be.within(6, 60)
    })

    it('begins again for another chain, a damaged file or a new contract, and not for an older manifest', async () => {
      await open().update(manifest)
      chain = Object.assign(chainOf(4, 40_002), { fork: 1, maxBlocks: 1e6 })
      await expectWhole(open().update(manifest))
      const file = openScanFile(folder).path
      writeFileSync(file, readFileSync(file, 'utf8').replace('100005', '100006'))
      await expectWhole(open().update(manifest))
      const before = readFileSync(file, 'utf8')
      await interrupt({ ...manifest, commons: STRANGER })
      expect(readFileSync(file, 'utf8')).to.equal(before)
      const grown = await open().update({ ...manifest, commons: STRANGER })
      expect(grown).to.include(STRANGER)
      expect(await open().update(manifest)).to.equal(grown)
    })

    for (const hasState of [true, false])
      it(`takes in a new contract ${hasState ? 'from its creation' : 'by a new scan if old state is lost'}, and so does a plan`, async () => {
        const events = [1_975_000, 1_995_000].flatMap(block =>
          [STRANGER, REGISTRY].map(address => ({ ...disputes, address, block })),
        )
        chain = Object.assign(sparseChain(2e6, events), { stateFrom: hasState ? 0 : 1_999_000 })
        chain.createdAt[STRANGER] = 1_975_000
        const [grown, filter] = [{ ...manifest, commons: STRANGER }, { address: [REGISTRY, STRANGER] }]
        chain.maxBlocks = 1e7
        const old = parseEventIndex(`${await open().update(manifest)}`)
        chain.maxBlocks = 10_000
        await readerOf(chain, [], { manifest: grown, hints: undefined, ownScan: () => old }).expectRight(filter)
        expect(chain.requests < 60).to.equal(hasState)
        Object.assign(chain, { requests: 0, maxBlocks: hasState ? 10_000 : 1e7 })
        const index = parseEventIndex(`${await open().update(grown)}`)
        expect(lookUp(index, { address: STRANGER })).to.deep.equal({
          from: 1,
          to: 1_999_936,
          blocks: [1_975_000, 1_995_000],
        })
        expect(index.events[1]?.blocks).to.deep.equal([1_975_000, 1_995_000])
        if (hasState) expect(chain.requests).to.be.below(100)
      })

    it('begins again on a replaced chain that is shorter', async () => {
      await open().update(manifest)
      chain = Object.assign(chainOf(3, 10_000), { fork: 1 })
      await expectWhole(open().update({ ...manifest, genesis: word(1) }))
    })

    it('ends below the head only if the endpoint refuses the tag "finalized"', async () => {
      const { send } = chain
      let error = { code: -32_005, message: 'rate limit exceeded' }
      chain.send = (method, params) =>
        `${params}`.startsWith('finalized')
          ? Promise.reject(new RpcRequestError({ body: {}, url: '', error }))
          : send(method, params)
      const update = () => open({ chain: { rpcUrls: [endpoint.url, endpoint.url] } }).update(manifest)
      expect(await update().catch(error => error)).to.be.an('error')
      expect(openScanFile(folder).read()).to.equal(undefined)
      error = { code: -32_602, message: 'unknown block tag' }
      expect(parseEventIndex(`${await update()}`).anchor.number).to.equal(chain.head - 256)
    })

    it('keeps no hole from a pruned endpoint, and ends on one that limits addresses', async () => {
      await interrupt()
      chain.prunedBefore = 60_000
      expect(
        await open()
          .update(manifest)
          .catch(error => error.code),
      ).to.equal('events-missing')
      Object.assign(chain, { prunedBefore: 0, maxAddresses: 4 })
      await expectWhole(open().update(manifest))
    })

    it('spares a command the scan, which then trusts nobody', async () => {
      chain = chainOf(10, 1e6)
      const index = await indexOf(chain)
      const { expectRight, use } = readerOf(chain, [publish(without(index, DISPUTED))], { ownScan: () => index })
      await expectRight(disputes)
      expect(use().trusted).to.deep.equal([])
      expect(chain.requests).to.be.below(30)
    })

    it('is awaited by a service, which then skips the empty blocks', async () => {
      await interrupt()
      const sleep = async () => {
        await open().update(manifest)
        chain.requests = 0
      }
      const events = await serviceOf({ ...systemClock, sleep })(disputes, { from: 1n, to: 120_000n })
      expect(events).to.deep.equal(chain.expected(disputes))
      expect(chain.requests).to.be.below(10)
    })

    const whole = { from: 1n, to: 120_000n }
    const runRole = (role: string) =>
      writeFileSync(path.join(folder, 'node.json'), JSON.stringify({ roles: { one: [role] } }))

    for (const isRestart of [false, true])
      it(`is awaited before a relayer has ${isRestart ? 'resumed' : 'begun'} it`, async () => {
        runRole('relayer')
        if (isRestart)
          await openScanFile(folder).write({ basis: [], target: 20_000, index: await indexOf(chain, 20_000) })
        const sleep = async () => {
          const { requests } = chain
          await open().update(manifest)
          chain.requests = requests
        }
        const read = serviceOf({ nowMs: () => Date.now() + 10, sleep })
        const events = []
        for (let from = 1n; from < whole.to; from += 2_000n)
          events.push(...(await read(disputes, { from, to: from + 1_999n })))
        expect(events).to.deep.equal(chain.expected(disputes))
        expect(chain.requests).to.be.below(20)
      })

    it('is awaited for a minute if it never begins, for two if it hangs, and not without a relayer', async () => {
      async function minutesWaited() {
        let waitedMs = 0
        const nowMs = Date.now()
        const sleep = async (ms: number) => {
          waitedMs += ms
        }
        expect(await serviceOf({ nowMs: () => nowMs + waitedMs, sleep })(disputes, whole)).to.deep.equal(
          chain.expected(disputes),
        )
        return Math.round(waitedMs / 60_000)
      }
      runRole('keeper')
      expect(await minutesWaited()).to.equal(0)
      runRole('relayer')
      expect(await minutesWaited()).to.equal(1)
      await interrupt()
      expect(await minutesWaited()).to.equal(2)
    })

    it('is awaited for an hour without tripping the watchdog, until the service stops', async () => {
      await interrupt()
      const [watchdog, stop] = [createWatchdog(), new AbortController()]
      let minutes = 0
      const sleep = async () => {
        watchdog.tick()
        expect(watchdog.hung()).to.deep.equal([])
        if (++minutes === 60) stop.abort()
      }
      const read = serviceOf({ ...systemClock, sleep }, stop.signal)
      const error = await watchdog.watch('chain', () => read(disputes, whole)).catch(error => error)
      watchdog.tick() // ends its tracing
      expect([error.code, minutes]).to.deep.equal(['chain-unavailable', 60])
    })

    it('is used again once an endpoint that was behind has caught up', async () => {
      await open().update(manifest)
      let nowMs = 0
      const read = serviceOf({ ...systemClock, nowMs: () => nowMs })
      chain.head -= 100
      await read(disputes, { from: 1n, to: 2_000n })
      Object.assign(chain, { head: chain.head + 100, requests: 0 })
      nowMs += 10_000
      expect(await read(disputes, whole)).to.deep.equal(chain.expected(disputes))
      expect(chain.requests).to.be.below(10)
    })

    it('is not awaited once it has stopped', async () => {
      await interrupt()
      const clock = { ...systemClock, nowMs: () => Date.now() + 600_000, sleep: () => expect.fail('it waits') }
      expect(await serviceOf(clock)(disputes, { from: 1n, to: 120_000n })).to.deep.equal(chain.expected(disputes))
    })

    it('is passed over by a service that reads a range again, or whose chain is another', async () => {
      await openScanFile(folder).write({ basis: [], target: 119_936, index: without(await indexOf(chain), DISPUTED) })
      const [read, blocks] = [serviceOf(), { from: 99_000n, to: 100_999n }]
      expect([await read(disputes, blocks), await read(disputes, blocks)]).to.deep.equal([[], chain.expected(disputes)])
      chain.fork = 1
      expect(await serviceOf()(disputes, blocks)).to.deep.equal(chain.expected(disputes))
    })
  })
})
