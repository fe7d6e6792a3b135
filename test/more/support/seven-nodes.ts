import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { feedIdOf } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { chainEvents } from '@nexus/practice/local/events'
import { runLayout } from '@nexus/practice/local/layout'
import { configureRelayers, ownCopies, prepareOperators } from '@nexus/practice/local/operators'
import { coverPools } from '@nexus/practice/local/pools'
import { localRpc } from '@nexus/practice/local/rpc'
import { type Cover, scenario, seconds, USD } from '@nexus/practice/local/scenario'
import { NEXUS } from '@nexus/practice/local/stack'
import { suite as makeSuite } from '@nexus/practice/local/suite'
import { type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { freePorts } from '@nexus/runtime/http/ports'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { keepRunning } from '@nexus/runtime/process/keep-running'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import { coverContractsOf } from '@nexus/runtime/unpaid/config'
import { expect } from 'chai'
import { keepMining } from '../../e2e/support/reorganise.ts'
import { deployLocally } from '../../support/deployed-chain.ts'
import { nexus } from '../../support/nexus.ts'
import { getJson, until, WITHIN_MS } from '../../support/process.ts'

const DATASET = 'vega-seattle-weather'
const WAD = '1000000000000000000'
const WINDOW = { from: '2012-01-01', to: '2012-01-11' }
const COVERS_A_POOL = 100
const BLOCK_MS = 2_000
/** Two keepers compete for each cover. */
const WITH_KEEPER = [0, 3]
const WITH_OBSERVATORY = 1

/** Asks twice a second, which leaves the processors to the nodes. */
export const seldom = <T>(what: string, ask: () => Promise<T | undefined>) =>
  until(ask, { what, withinMs: WITHIN_MS, everyMs: 500 })

const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'))
const writeJson = (file: string, value: unknown) => writeFileSync(file, JSON.stringify(value))

/** For each feed, a cover that pays in full and one that pays half. It rained 20.3 mm on the wettest of the ten days. */
function coversOf(feeds: number): Cover[] {
  const catalogue = loadCatalogue()
  const { wet } = scenario(catalogue).covers
  return Array.from({ length: feeds }, (_, n) => {
    const params = { days: 1 + (n % 5), maxMissingDays: Math.floor(n / 5) }
    const feed = feedSpecOfDataset(catalogue, DATASET, 'rain-sum-extreme', params)
    return [1n, 2n].map((part): Cover => {
      const share = `${BigInt(WAD) / part}`
      return {
        ...{ ...wet, ...WINDOW, name: `feed-${n}`, feed, feedId: feedIdOf(feed) },
        ...{ coverAssets: 100n * USD, premiumAssets: 5n * USD, expectedPaid: (100n * USD) / part },
        knots: [{ x: '200', below: '0', at: share, above: share }],
      }
    })
  }).flat()
}

/** A chain with covers on it, and seven nodes that read it through an endpoint each. Services keep their default settings. */
export async function startNetwork(folder: string, feeds: number) {
  const life = createLifecycle(silentLog)
  const layout = runLayout(folder)
  async function run(...args: string[]): Promise<string> {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder })
    expect([status, stderr], args.join(' ')).to.deep.equal([0, ''])
    return stdout
  }

  function nodeOf(index: number, port: number, relayerUrl: string) {
    const name = `node-${index}`
    const dir = path.join(folder, name)
    const args = [NEXUS, 'node', 'run', '--dir', dir]
    const kept = keepRunning({ args, logFile: layout.log(name), pauseMs: () => undefined })
    life.add(name, kept.stop)
    const url = `http://127.0.0.1:${port}`
    const [backup, passphrase] = [`${dir}-backup`, path.join(dir, 'relayer', 'passphrase')]
    return {
      ...{ name, dir, relayerUrl, start: kept.start, stop: kept.stop },
      hasKeeper: WITH_KEEPER.includes(index),
      page: async () => (await fetch(url)).text(),
      ready: () => seldom(`${name} to be ready`, () => getJson(`${url}/ready`)),
      backUp: () => run('node', 'backup', '--dir', dir, '--out', backup),
      /** The disk is lost. The operator supplies what a restore leaves out: the passphrase and the current data. */
      async restore() {
        await kept.stop()
        renameSync(passphrase, `${backup}-passphrase`)
        rmSync(dir, { recursive: true })
        await run('node', 'restore', backup, '--dir', dir)
        copyFileSync(`${backup}-passphrase`, passphrase)
        ownCopies(loadCatalogue(), [DATASET], path.join(dir, 'relayer', 'sources'))
        kept.start()
      },
    }
  }

  try {
    const chain = await spawnLocalChain({ journal: layout.journal })
    life.add('chain', () => chain.stop())
    const rpc = localRpc(chain.url)
    const clock = chainClock(rpc.request)
    const manifest = await deployLocally(chain.url, rpc, layout)
    const suite = makeSuite(rpc, manifest)
    const pools = coverPools(rpc, manifest, suite)
    await suite.announceCommittee(await prepareOperators(layout))

    const offered = coversOf(feeds)
    const [holder] = accounts.holders
    const startsAt = seconds('2011-12-10')
    const opened = []
    for (let first = 0; first < offered.length; first += COVERS_A_POOL) {
      const some = offered.slice(first, first + COVERS_A_POOL)
      const pool = await pools.open(some, startsAt)
      await pool.deposit('junior', accounts.depositors[0], 100_000n * USD)
      opened.push(...some.map(cover => ({ pool, cover })))
    }
    await clock.moveTo(startsAt)
    const covers: { coverId: bigint; dueAssets: bigint }[] = []
    for (const { pool, cover } of opened)
      covers.push({ coverId: await pool.buy(cover, holder.address), dueAssets: cover.expectedPaid })

    const catalogue = loadCatalogue()
    const count = accounts.operators.length
    const ports = await freePorts(3 * count)
    const relayerUrls = ports.slice(0, count).map(port => `http://127.0.0.1:${port}`)
    configureRelayers({ layout, catalogue, datasets: [DATASET] }, { rpcUrl: chain.url, manifest, ports })
    const readings = offered.filter((_, n) => n % 2 === 0)
    const { chainId, registry } = manifest
    /** Chain 31337 may stand still for ever unless this says otherwise. */
    const onChain = { chainId, rpcUrls: [chain.url], maxStillMs: 300_000 }
    const endpoints: FaultyEndpoint[] = []
    const nodes: ReturnType<typeof nodeOf>[] = []
    for (const [index, relayerUrl] of relayerUrls.entries()) {
      const [port = 0, otherPort = 0] = [ports[count + index], ports[2 * count + index]]
      const endpoint = await startFaultyEndpoint(passOnTo(chain.url))
      life.add('endpoint', endpoint.close)
      const node = nodeOf(index, port, relayerUrl)
      const at = (...names: string[]) => path.join(node.dir, ...names)
      mkdirSync(node.dir)
      renameSync(layout.operator(index).folder, at('relayer'))
      const { attestation: _, packs: __, transactions: ___, ...relayer } = readJson(at('relayer', 'relayer.json'))
      writeJson(at('relayer', 'relayer.json'), {
        ...relayer,
        chain: { ...onChain, registry, ...coverContractsOf(manifest) },
      })
      await run('node', 'add', 'relayer', '--dir', node.dir, '--config', at('relayer', 'relayer.json'))
      if (WITH_KEEPER.includes(index)) {
        const network = ['--rpc', chain.url, '--manifest', layout.manifest]
        await run('node', 'add', 'keeper', '--dir', node.dir, ...network, '--listen', `${otherPort}`)
        // A thousand covers fall due on one day.
        writeJson(at('keeper', 'keeper.json'), { ...readJson(at('keeper', 'keeper.json')), gas: { maxPerDay: 2e9 } })
        const to = `0x${readJson(at('keeper', 'keystore.json')).address}` as const
        await rpc.walletOf(accounts.deployer).sendTransaction({ to, value: 10n ** 20n })
      }
      if (index === WITH_OBSERVATORY) {
        const window = { from: `${WINDOW.from}T00:00:00Z`, to: `${WINDOW.to}T00:00:00Z` }
        const sources = ownCopies(catalogue, [DATASET], at('observatory', 'sources'))
        writeJson(at('observatory', 'observatory.json'), {
          ...{ chain: { ...onChain, registry }, listen: { port: otherPort }, relayers: relayerUrls, sources },
          ...{ storeDir: 'packs', databaseFile: 'observatory.db' },
          jobs: readings.map(({ name, feed }) => ({ name, feed, window })),
        })
        await run('node', 'add', 'observatory', '--dir', node.dir, '--config', at('observatory', 'observatory.json'))
      }
      const own = { listen: { port }, endpoints: { [chainId]: [endpoint.url] } }
      writeJson(at('node.json'), { ...readJson(at('node.json')), ...own })
      endpoints.push(endpoint)
      nodes.push(node)
    }

    let mining = keepMining(rpc, BLOCK_MS)
    life.add('blocks', () => mining.stop())
    for (const node of nodes) node.start()
    const closed = { ...pools.contract, eventName: 'CoverClosed', fromBlock: 0n, strict: true } as const
    return {
      ...{ nodes, endpoints, covers, clock, stop: life.stop },
      feedIds: readings.map(({ feedId }) => feedId),
      windowEndsAt: seconds(WINDOW.to),
      anchors: chainEvents(rpc, manifest).anchors,
      /** The covers that were settled, once for each time. */
      closings: async () => (await rpc.client.getContractEvents(closed)).map(({ args }) => args.coverId),
      /** The payments to the holder. */
      payments: async () =>
        (await rpc.client.getContractEvents({ ...closed, eventName: 'Collected' })).map(({ args }) => ({
          coverId: args.id,
          dueAssets: args.assets,
        })),
      halt: () => mining.stop(),
      goOn() {
        mining = keepMining(rpc, BLOCK_MS)
      },
    }
  } catch (error) {
    await life.stop()
    throw error
  }
}
export type Network = Awaited<ReturnType<typeof startNetwork>>
