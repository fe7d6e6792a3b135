import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { type EventClient, readEvents } from '@nexus/runtime/events/read'
import { createEndpoints } from '@nexus/runtime/rpc/endpoints'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { type Address, createPublicClient, erc20Abi, http } from 'viem'
import { openEventTable } from '../../../services/runtime/src/events/table.ts'
import { eventFiles } from './event-files.ts'
import { account, type ModelChain, modelChain } from './support/model-chain.ts'

const [POOL, BOOK, TOKEN] = [account(0xa1), account(0xa2), account(0xa3)]
const [ALICE, BOB] = [account(1), account(2)]

interface Query {
  address: Address
  to?: Address
  fromBlock?: number
  toBlock?: number
}

const valuesOf = async (client: EventClient, { address, to, fromBlock = 1, toBlock }: Query) => {
  const events = await readEvents(client, {
    address,
    abi: erc20Abi,
    eventName: 'Transfer',
    args: { to },
    fromBlock: BigInt(fromBlock),
    toBlock: toBlock === undefined ? undefined : BigInt(toBlock),
    strict: true,
  })
  return events.map(({ args }) => Number(args.value))
}

describe('events', () => {
  let chain: ModelChain
  let endpoint: FaultyEndpoint
  let folder: string
  let warnings: Error[]

  beforeEach(async () => {
    chain = modelChain()
    // In each tenth block, from block 1 on, each contract pays the block's number to Alice and Bob in turn.
    chain.mine(1_000, block =>
      block % 10 === 1
        ? [POOL, BOOK, TOKEN].map(address => ({ address, to: block % 20 === 1 ? ALICE : BOB, value: block }))
        : [],
    )
    chain.finalized = 900
    endpoint = await startFaultyEndpoint((method, params) => chain.answer(method, params))
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-events-'))
    warnings = []
  })
  afterEach(async () => {
    await endpoint.close()
    rmSync(folder, { recursive: true, force: true })
  })

  /** A client as a command has it. Each stands for a new process. */
  function command({
    url = endpoint.url,
    cacheFolder = folder,
    logBlocks = 100,
    kept = 'table',
    sharedScan = [] as Address[],
  } = {}) {
    const warn = (error: Error) => void warnings.push(error)
    const { transport } = createEndpoints({
      rpcUrls: [url],
      timeoutMs: 60_000,
      logBlocks,
      checksEvents: true,
      cache: {
        ...(kept === 'table' ? { table: openEventTable(cacheFolder, warn) } : { store: eventFiles(cacheFolder) }),
        contracts: [POOL, BOOK],
        sharedScan,
        deployedAtBlock: 0,
      },
    })
    return createPublicClient({ transport, cacheTime: 0 })
  }
  const expectRight = async (client: EventClient, query: Query) =>
    expect(await valuesOf(client, query)).to.deep.equal(chain.values(query))
  const codeOf = (read: Promise<unknown>) =>
    read.then(
      () => 'no error',
      error => (explainFailure(error) as { code: string }).code,
    )
  /** The first and last block of all scans since the last call. */
  function scanned(): number[] {
    const blocks = chain.scans.splice(0).flatMap(({ from, to }) => [from, to])
    return blocks.length === 0 ? [] : [Math.min(...blocks), Math.max(...blocks)]
  }

  it('are read by a plain viem client from an endpoint that limits ranges', async () => {
    endpoint.fault = { kind: 'few-blocks', most: 70 }
    await expectRight(createPublicClient({ transport: http(endpoint.url) }), { address: POOL, to: BOB })
    expect(chain.scans).to.have.length(15)
  })

  it('are read by a client that has only getContractEvents', async () => {
    const { getContractEvents } = createPublicClient({ transport: http(endpoint.url) })
    await expectRight({ getContractEvents }, { address: POOL })
  })

  it('of a contract come from one scan of it alone, and a second process reads only what is not final', async () => {
    const queries = [{ address: POOL, to: BOB }, { address: POOL }, { address: POOL, to: ALICE, fromBlock: 500 }]
    const first = command()
    await Promise.all(queries.map(query => expectRight(first, { ...query, toBlock: 900 })))
    expect(chain.scans.splice(0).flatMap(({ values }) => values)).to.have.members(
      chain.values({ address: POOL, toBlock: 900 }),
    )

    await expectRight(command(), { address: POOL })
    expect(scanned()).to.deep.equal([901, 1_000])
    chain.mine(100, block => [{ address: POOL, to: BOB, value: block }])
    chain.finalized = 1_100
    await expectRight(command(), { address: POOL, to: ALICE })
    expect(scanned()).to.deep.equal([901, 1_100])
    await expectRight(command(), { address: POOL })
    expect(scanned()).to.deep.equal([])
  })

  it("of a token are read with the query's own filter only, and cached too", async () => {
    const query = { address: TOKEN, to: BOB, toBlock: 900 }
    await expectRight(command(), query)
    expect(chain.scans.splice(0).flatMap(({ values }) => values)).to.have.members(chain.values(query))
    await expectRight(command(), query)
    expect(scanned()).to.deep.equal([])
    await expectRight(command(), { ...query, to: ALICE })
  })

  it('are looked for among the first blocks once, however many contracts a command reads', async () => {
    const client = command()
    const countHeaders = () => endpoint.asked.get('eth_getBlockByNumber') ?? 0
    await expectRight(client, { address: POOL, fromBlock: 2, toBlock: 900 })
    const before = countHeaders()
    await expectRight(client, { address: BOOK, fromBlock: 2, toBlock: 900 })
    expect(countHeaders() - before, 'the final block before and after the scan').to.equal(2)
  })

  it('of one block cost one request', async () => {
    await expectRight(command(), { address: POOL, fromBlock: 501, toBlock: 501 })
    expect([...endpoint.asked]).to.deep.equal([['eth_getLogs', 1]])
  })

  for (const finalized of ['refused', 'null'] as const)
    it(`are not cached while the answer about finality is ${finalized}`, async () => {
      chain.finalized = finalized
      await expectRight(command(), { address: POOL })
      expect(readdirSync(folder)).to.deep.equal([])
    })

  for (const kept of ['table', 'store'])
    it(`in a ${kept} equal those of the chain after any blocks, reorgs, reverts and restarts`, async () => {
      const block = fc.integer({ min: 1, max: 1_000 })
      const step = fc.record({
        // Also below the final block, as when a local chain goes back to a snapshot.
        backTo: fc.option(block, { freq: 2 }),
        mined: fc.nat(200),
        depth: fc.nat(50),
        restarts: fc.boolean(),
        queries: fc.array(
          fc.record({
            address: fc.constantFrom(POOL, BOOK, TOKEN),
            to: fc.constantFrom(ALICE, BOB),
            fromBlock: block,
            blocks: fc.nat(1_000),
          }),
          { minLength: 1, maxLength: 3 },
        ),
      })
      let client = command({ logBlocks: 1_000, kept })
      const other = command({ logBlocks: 1_000, kept })
      const sharing = command({ logBlocks: 1_000, kept, sharedScan: [POOL, BOOK] })
      for (const [n, { backTo, mined, depth, restarts, queries }] of (await fc.sample(step, 30)).entries()) {
        if (backTo !== null) chain.revert(backTo)
        chain.mine(mined, number =>
          number % 7 === 0
            ? [POOL, BOOK, TOKEN].map(address => ({ address, to: BOB, value: n * 10_000 + number }))
            : [],
        )
        chain.finalized = Math.max(0, chain.head() - depth)
        if (restarts) client = command({ logBlocks: 1_000, kept })
        await Promise.all(
          queries.map(({ address, to, fromBlock: start, blocks }, index) => {
            const fromBlock = Math.min(start, chain.head())
            return expectRight(index === 1 ? other : client, {
              address,
              to,
              fromBlock,
              toBlock: Math.min(chain.head(), fromBlock + blocks),
            })
          }),
        )
        await expectRight(sharing, { address: n % 2 === 0 ? POOL : BOOK })
      }
    })

  it('of a chain that is replaced during the scan are not cached', async () => {
    chain.onScan = ({ to }) => {
      if (to !== 900) return
      chain.onScan = undefined
      chain.revert(5)
      chain.mine(995, block => (block % 10 === 0 ? [{ address: POOL, to: BOB, value: 2_000 + block }] : []))
    }
    await expectRight(command(), { address: POOL })
    expect(readdirSync(folder)).to.deep.equal([])
  })

  it('of a scan that fails are kept up to the last whole step, and the next process resumes there', async () => {
    chain.onScan = ({ to }) => {
      if (to > 500) throw Object.assign(new Error('the method does not exist'), { code: -32601 })
    }
    expect(await codeOf(valuesOf(command({ logBlocks: 2 }), { address: TOKEN }))).to.equal('logs-refused')
    chain.onScan = undefined
    scanned()
    await expectRight(command(), { address: TOKEN })
    expect(scanned()).to.deep.equal([401, 1_000])
  })

  it('are kept in short steps also where only the endpoint tells how narrow its ranges are', async () => {
    endpoint.fault = { kind: 'few-blocks', most: 1 }
    chain.onScan = ({ to }) => {
      if (to > 250 && to < 800) throw Object.assign(new Error('the method does not exist'), { code: -32601 })
    }
    expect(await codeOf(valuesOf(command({ logBlocks: 1_000_000 }), { address: TOKEN }))).to.equal('logs-refused')
    chain.onScan = undefined
    endpoint.fault = { kind: 'none' }
    scanned()
    await expectRight(command(), { address: TOKEN })
    expect(scanned()).to.deep.equal([201, 1_000])
  })

  it('that a node has pruned are not cached as none, also where the new range begins with empty blocks', async () => {
    await expectRight(command(), { address: POOL })
    chain.mine(300, block => (block === 1_100 || block === 1_290 ? [{ address: POOL, to: BOB, value: block }] : []))
    chain.finalized = 1_050
    await expectRight(command(), { address: POOL })

    chain.finalized = 1_300
    endpoint.fault = { kind: 'events-pruned', before: 1_200 }
    expect(await codeOf(valuesOf(command(), { address: POOL }))).to.equal('events-missing')
    endpoint.fault = { kind: 'none' }
    await expectRight(command(), { address: POOL })
  })

  it('that an endpoint gives late are cached whole', async () => {
    chain.finalized = 1_000
    endpoint.fault = { kind: 'events-late', blocks: 35 }
    await expectRight(command(), { address: POOL })
    scanned()
    await expectRight(command(), { address: POOL, to: BOB })
    expect(scanned()).to.deep.equal([])
  })

  it('are refused when the answer is not a list of events', async () => {
    const broken = await startFaultyEndpoint(async (method, params) => {
      const isScan = method === 'eth_getLogs' && 'address' in (params[0] as object)
      return isScan ? { length: 0, filter: null } : chain.answer(method, params)
    })
    const code = await codeOf(valuesOf(command({ url: broken.url }), { address: POOL })).finally(broken.close)
    expect([code, readdirSync(folder)]).to.deep.equal(['bad-answer', []])
  })

  it('from a lying endpoint are not used for another one', async () => {
    const liar = await startFaultyEndpoint(async (method, params) => {
      const isScan = method === 'eth_getLogs' && 'address' in (params[0] as object)
      return isScan ? [] : chain.answer(method, params)
    })
    expect(await valuesOf(command({ url: liar.url }), { address: POOL }).finally(liar.close)).to.deep.equal([])
    expect(readdirSync(folder)).to.have.length(1)
    await expectRight(command(), { address: POOL })
  })

  it('are read contract by contract from an endpoint that refuses many addresses', async () => {
    chain.onScan = ({ addresses }) => {
      if (addresses > 1) throw Object.assign(new Error('too many addresses'), { code: -32602 })
    }
    const client = command()
    await Promise.all([POOL, BOOK].map(address => expectRight(client, { address })))
    expect(chain.scans).to.have.length(20)
  })

  it('of contracts that are asked about at once come from one scan', async () => {
    const client = command()
    await Promise.all([POOL, BOOK].map(address => expectRight(client, { address, toBlock: 900 })))
    await expectRight(command(), { address: BOOK, to: BOB, toBlock: 900 })
    expect(chain.scans).to.have.length(9)
  })

  it('of the contracts that a command names come from one scan, which leaves out all others', async () => {
    const client = command({ sharedScan: [POOL, BOOK] })
    for (const address of [POOL, BOOK]) await expectRight(client, { address, to: BOB, toBlock: 900 })
    expect(chain.scans.map(({ addresses }) => addresses)).to.deep.equal(Array(9).fill(2))
    await expectRight(client, { address: TOKEN })
  })

  it('of named contracts are cached one by one where the endpoint refuses many addresses', async () => {
    chain.onScan = ({ addresses }) => {
      if (addresses > 1) throw Object.assign(new Error('too many addresses'), { code: -32602 })
    }
    const client = command({ sharedScan: [POOL, BOOK] })
    for (const address of [POOL, BOOK, POOL]) await expectRight(client, { address, toBlock: 900 })
    expect(chain.scans).to.have.length(18)
  })

  it('that a node prunes while a process runs are not cached as none', async () => {
    const client = command()
    await expectRight(client, { address: POOL })
    chain.finalized = 950
    endpoint.fault = { kind: 'events-pruned', before: 500 }
    await codeOf(valuesOf(client, { address: BOOK }))
    endpoint.fault = { kind: 'none' }
    await expectRight(command(), { address: BOOK })
  })

  it('are read from the chain when the file is damaged, and the file is repaired', async () => {
    await expectRight(command(), { address: POOL })
    const file = path.join(folder, readdirSync(folder)[0] ?? '')
    const whole = readFileSync(file)
    const inValue = whole.lastIndexOf('","blockNumber"') - 1
    const flipped = whole.map((byte, n) => (n === inValue ? byte ^ 1 : byte))
    for (const damaged of [flipped, whole.subarray(0, whole.length / 2), Buffer.alloc(0), Buffer.from('{}')]) {
      writeFileSync(file, damaged)
      scanned()
      await expectRight(command(), { address: POOL })
      expect(scanned()).to.deep.equal([1, 1_000])
    }
    await expectRight(command(), { address: POOL })
    expect(scanned()).to.deep.equal([901, 1_000])
  })

  it('are read with one warning when the cache cannot be written', async () => {
    writeFileSync(path.join(folder, 'file'), '')
    const client = command({ cacheFolder: path.join(folder, 'file', 'events') })
    await expectRight(client, { address: POOL })
    await expectRight(client, { address: TOKEN })
    expect(warnings).to.have.length(1)
  })

  it('are right for processes that write the same entry at once', async () => {
    const queries = [200, 400, 600].map(fromBlock => ({ address: POOL, fromBlock, toBlock: fromBlock + 250 }))
    await Promise.all(queries.map(query => expectRight(command(), query)))
    expect(readdirSync(folder)).to.have.length(1)
    await expectRight(command(), { address: POOL })
  })

  it('are right when the folder is deleted during a scan', async () => {
    chain.onScan = ({ to }) => void (to === 500 && rmSync(folder, { recursive: true, force: true }))
    await expectRight(command({ logBlocks: 2 }), { address: POOL })
    chain.onScan = undefined
    await expectRight(command(), { address: POOL })
  })

  it('of two processes that saw different chains are not mixed', async () => {
    const table = openEventTable(folder, error => warnings.push(error))
    const event = (block: number) => ({ address: POOL, topics: [], blockNumber: `${block}`, logIndex: '0' })
    const [mine, theirs, all] = [await table('key'), await table('key'), { from: 1n, to: 9n }]
    const first = await theirs.add({ from: 1n, to: 4n }, [event(2)], { number: 4, hash: 'old' })
    expect(await mine.add(all, [event(3)], { number: 9, hash: 'new' })).to.equal(undefined)
    await first?.add({ from: 5n, to: 6n }, [event(5)], { number: 6, hash: 'later' })
    expect(first?.find({}, all), 'only of the ranges that it knows').to.deep.equal([event(2)])
    const second = await (await table('key')).clear().add(all, [event(3)], { number: 9, hash: 'new' })
    expect([first?.find({}, all), second?.find({}, all)]).to.deep.equal([undefined, [event(3)]])
  })

  it('of a process that is killed while it writes them leave no trace', async () => {
    await expectRight(command(), { address: POOL, toBlock: 500 })
    const db = new DatabaseSync(path.join(folder, readdirSync(folder)[0] ?? ''))
    const key = db.prepare('SELECT key FROM scopes').get()?.key
    db.close()
    // More than SQLite's page cache holds, so that the file has changed before the kill.
    const script = `
      import { openEventTable } from '${import.meta.resolve('../../../services/runtime/src/events/table.ts')}'
      const event = { address: '${POOL}', topics: [], blockNumber: '600', data: '0'.repeat(10_000) }
      const events = [...Array(1_000).fill(event), { ...event, toJSON: () => process.kill(process.pid, 'SIGKILL') }]
      const entry = await openEventTable(process.argv[1], console.error)(process.argv[2])
      await entry.add({ from: 501n, to: 900n }, events, entry.anchor)`
    expect(spawnSync(process.execPath, ['--input-type=module', '-e', script, folder, `${key}`]).signal).to.equal(
      'SIGKILL',
    )
    scanned()
    await expectRight(command(), { address: POOL })
    expect(scanned()).to.deep.equal([501, 1_000])
  })

  it('that nobody has updated for months are deleted, and the files of earlier releases are ignored', async () => {
    await expectRight(command(), { address: TOKEN })
    const db = new DatabaseSync(path.join(folder, readdirSync(folder)[0] ?? ''))
    db.exec('UPDATE scopes SET writtenAtMs = 0')
    await expectRight(command({ kept: 'store' }), { address: POOL })
    await expectRight(command(), { address: POOL })
    expect(db.prepare('SELECT * FROM events').all()).to.have.length(90)
    db.close()
  })

  it('are read from a node without the blocks before the deployment, and refused without later ones', async () => {
    chain.firstBlock = 1
    await expectRight(command(), { address: POOL, fromBlock: 0 })
    chain.firstBlock = 995 // the search for the newest block with events goes further back
    await expectRight(command(), { address: TOKEN, fromBlock: 995 })
    expect(await codeOf(valuesOf(command(), { address: TOKEN }))).to.equal('logs-refused')
  })
})
