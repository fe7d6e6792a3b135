import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { post } from '@nexus/practice/indexer/json-rpc'
import { findPrograms } from '@nexus/practice/indexer/platform'
import { type Indexer, type IndexerOptions, startIndexer } from '@nexus/practice/indexer/start'
import { until } from '@nexus/practice/local/poll'
import { localRpc } from '@nexus/practice/local/rpc'
import { NEXUS } from '@nexus/practice/local/stack'
import { freePorts } from '@nexus/runtime/http/ports'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { keepRunning } from '@nexus/runtime/process/keep-running'
import { nexus } from '../support/nexus.ts'
import { eventually, getJson, WITHIN_MS } from '../support/process.ts'

/** Followed, and silent: what is indexed is the matter of another test. */
const manifest = {
  registry: '0x00000000000000000000000000000000000000a1',
  termsStore: '0x00000000000000000000000000000000000000a2',
  policyBook: '0x00000000000000000000000000000000000000a3',
  deployedAtBlock: 0,
}

/** Command lines of all processes that were started for a folder or work in it, without this one. */
const processesOf = (folder: string): string[] =>
  readdirSync('/proc')
    .filter(name => /^\d+$/.test(name) && Number(name) !== process.pid)
    .flatMap(pid => {
      try {
        const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
        return `${command} ${readlinkSync(`/proc/${pid}/cwd`)}`.includes(folder) ? [command] : []
      } catch {
        return [] // it has ended meanwhile
      }
    })

describe('the indexer’s processes', () => {
  let folder: string
  let chain: LocalChain
  let options: IndexerOptions

  const noneLeft = () =>
    until(async () => processesOf(options.dataDir).length === 0 || undefined, {
      what: 'all processes to end',
      withinMs: WITHIN_MS,
      everyMs: 100,
    })
  async function start(extra: Partial<IndexerOptions> = {}): Promise<Indexer> {
    const outcome = await startIndexer({ ...options, ...extra })
    assert.equal(outcome.kind, 'started')
    return outcome as Indexer
  }

  /** A parent to be killed. */
  const spawnParent = () =>
    spawn(
      process.execPath,
      [
        '--disable-warning=ExperimentalWarning',
        fileURLToPath(new URL('../subgraph/start-and-wait.ts', import.meta.url)),
        JSON.stringify(options),
      ],
      { stdio: ['ignore', 'pipe', 'inherit'] },
    )

  before(async function () {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-indexer-'))
    chmodSync(folder, 0o711) // where tests run as root, PostgreSQL runs as somebody else
    const programs = findPrograms({ platform: process.platform, arch: process.arch, uid: process.getuid?.() }, folder)
    if (programs.kind === 'unavailable') {
      console.log(`skipped: ${programs.reason}`)
      this.skip()
    }
    chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
    options = { rpcUrl: chain.url, manifest, dataDir: path.join(folder, 'indexer') }
  })

  after(async () => {
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('start although the first endpoint never answers, and end when they are stopped', async () => {
    const silent = createServer(socket => socket.on('error', () => {})).listen(0, '127.0.0.1')
    await once(silent.unref(), 'listening')
    const { port } = silent.address() as { port: number }
    const indexer = await start({ rpcUrl: `http://127.0.0.1:${port}`, otherRpcUrls: [chain.url] })
    silent.close()
    await indexer.syncedTo(0)
    const running = processesOf(options.dataDir).join('\n')
    for (const program of [/indexer\/main\.ts/, /bin\/gnd /, /bin\/postgres /]) assert.match(running, program)
    await indexer.stop()
    assert.deepEqual(processesOf(options.dataDir), [])
  })

  it('end when their parent is killed, and the next start goes on', async () => {
    const parent = spawnParent()
    const [line] = (await once(createInterface({ input: parent.stdout }), 'line')) as [string]
    assert.match(line, /^http:/)
    parent.kill('SIGKILL')
    const indexer = await start() // while the killed one's processes are still ending
    assert.equal(indexer.resumed, true)
    await indexer.stop()
    await noneLeft()
  })

  it('end when their parent is killed before they are ready', async () => {
    const parent = spawnParent()
    const running = (program: RegExp) => async () =>
      processesOf(options.dataDir).some(p => program.test(p)) ? true : undefined
    await until(running(/bin\/gnd /), { what: 'graph-node to be there', withinMs: WITHIN_MS, everyMs: 5 })
    parent.kill('SIGKILL')
    await noneLeft()
  })

  it('end when the process that keeps them is killed', async () => {
    const indexer = await start()
    process.kill(indexer.pid as number, 'SIGKILL')
    await indexer.stopped
    await noneLeft()
  })

  it('are one set at a time in a folder', async () => {
    const indexer = await start()
    const before = processesOf(options.dataDir)
    await assert.rejects(startIndexer(options), { code: 'indexer-busy', exitCode: 75 })
    await until(
      async () => (processesOf(options.dataDir).filter(p => /main\.ts/.test(p)).length === 1 ? true : undefined),
      { what: 'the refused one to end', withinMs: WITHIN_MS, everyMs: 100 },
    )
    assert.deepEqual(
      processesOf(options.dataDir).filter(p => /bin\//.test(p)),
      before.filter(p => /bin\//.test(p)),
    )
    await indexer.syncedTo(0)
    await indexer.stop()
  })

  it('never share a port that somebody else has', async () => {
    const other = createServer().listen(0, '0.0.0.0')
    await once(other, 'listening')
    const { port } = other.address() as { port: number }
    for (const name of ['graphql', 'postgres'])
      await assert.rejects(startIndexer({ ...options, ports: { [name]: port } }), { code: 'port-in-use', exitCode: 75 })
    other.close()
    await noneLeft()
  })

  it('are a service of a node: set up by one command, on its page, started again, and left out of its backup', async () => {
    const dir = path.join(folder, 'node')
    mkdirSync(dir, { mode: 0o711 })
    const { hash: genesis } = await localRpc(chain.url).client.getBlock({ blockNumber: 0n })
    const whole = { ...manifest, chainId: 31_337, genesis, accessManager: manifest.registry, pools: {}, assets: {} }
    writeFileSync(path.join(folder, 'manifest.json'), JSON.stringify(whole))
    const run = async (...args: string[]) => {
      const { status, stderr } = await nexus(['node', ...args], { cwd: folder })
      assert.deepEqual([status, stderr], [0, ''])
    }
    const change = (file: string, fields: object) =>
      writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...fields }))
    await run('add', 'indexer', '--rpc', chain.url, '--manifest', 'manifest.json')
    const [page, port, graphql, index, admin, metrics, postgres] = await freePorts(7)
    change(path.join(dir, 'node.json'), { listen: { port: page } })
    const ports = { graphql, index, admin, metrics, postgres }
    change(path.join(dir, 'indexer', 'indexer.json'), { listen: { port }, ports })

    const node = keepRunning({
      args: [NEXUS, 'node', 'run', '--dir', dir],
      logFile: path.join(folder, 'node.log'),
      pauseMs: () => undefined,
    })
    const readyAfter = (restarts: number) =>
      eventually('the indexer to be ready', async () => {
        const state = await getJson<{ services: { restarts: number }[] }>(`http://127.0.0.1:${page}/ready`)
        return state?.services[0]?.restarts === restarts || undefined
      })
    const query = () => post(`http://127.0.0.1:${graphql}/subgraphs/name/nexus`, { query: '{coverPools{id}}' })
    node.start()
    try {
      await readyAfter(0)
      assert.deepEqual(await query(), { data: { coverPools: [] } })
      await run('backup', '--out', 'copy')
      assert.deepEqual(readdirSync(path.join(folder, 'copy', 'indexer')).sort(), [
        'indexer.json',
        'indexer.json.restored',
        'manifest.json',
      ])
      const { gnd } = JSON.parse(readFileSync(path.join(dir, 'indexer', 'data', 'processes.json'), 'utf8'))
      process.kill(gnd.pid, 'SIGKILL')
      await readyAfter(1)
      assert.deepEqual(await query(), { data: { coverPools: [] } })
    } finally {
      await node.stop()
    }
    await until(async () => processesOf(dir).length === 0 || undefined, {
      what: 'all processes to end',
      withinMs: WITHIN_MS,
      everyMs: 100,
    })
  })

  it('start over on a chain that begins like the last one and goes on differently', async () => {
    const rpc = localRpc(chain.url)
    await rpc.request('evm_mine')
    const indexer = await start()
    await indexer.syncedTo(Number(await rpc.client.getBlockNumber()))
    await indexer.stop()

    const twin = await spawnLocalChain({ journal: path.join(folder, 'twin.jsonl') })
    try {
      const there = localRpc(twin.url)
      const genesis = await rpc.client.getBlock({ blockNumber: 0n })
      assert.equal((await there.client.getBlock({ blockNumber: 0n })).hash, genesis.hash)
      for (const seconds of [1000, 1000]) {
        await there.request('evm_increaseTime', seconds)
        await there.request('evm_mine')
      }
      const next = await start({ rpcUrl: twin.url })
      assert.equal(next.resumed, false)
      await next.syncedTo(2)
      await next.stop()
    } finally {
      await twin.stop()
    }
  })
})
