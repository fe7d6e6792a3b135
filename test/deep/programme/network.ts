/** A network made with the commands of docs/how-to/go-live.md: four relayers with packs in S3, two observatories and two keepers. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { parseUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { NEXUS } from '@nexus/practice/local/stack'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { freePorts } from '@nexus/runtime/http/ports'
import { keepRunning } from '@nexus/runtime/process/keep-running'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { toHex } from 'viem'
import { withMulticall3 } from '../../support/multicall3.ts'
import { nexus } from '../../support/nexus.ts'
import { startPlainNode } from '../../support/plain-node.ts'
import { startSeaweed } from '../../support/seaweedfs.ts'
import { startCountingProxy } from './counting-proxy.ts'
import type { District } from './districts.ts'
import { openLedger } from './ledger.ts'
import { createMeter } from './meter.ts'
import { sellCovers } from './sales.ts'

const OPERATORS = [0, 1, 2, 3]
const REPLICAS = [0, 1]
const BLOCK_SECONDS = 2
/** Enough for all that the services have in flight: anvil can lose transactions that do not fit into a block. */
const BLOCK_GAS = 150_000_000

/** The settings that are not the defaults. All covers fall due at one moment, so waits grow with that backlog. */
const settingsFor = (feeds: number) => ({
  chain: { idleMs: 20_000 },
  transactions: { mostInFlight: 32 },
  gas: { maxPerDay: 2_000_000_000 },
  replica: { takeOverMs: Math.max(30_000, 120 * feeds) },
  /** An observatory builds each waiting pack again after this time. */
  sourceRetryMs: Math.max(10_000, 300 * feeds),
})

export type Network = Awaited<ReturnType<typeof startNetwork>>
export type Service = Network['services'][number]

export async function startNetwork(folder: string, districts: readonly District[]) {
  const life = createLifecycle(silentLog)
  try {
    return { ...(await setUp(folder, districts, life)), stop: life.stop }
  } catch (error) {
    await life.stop()
    throw error
  }
}

async function setUp(folder: string, districts: readonly District[], life: ReturnType<typeof createLifecycle>) {
  const at = (...names: string[]) => path.join(folder, ...names)
  const read = (file: string) => JSON.parse(readFileSync(at(file), 'utf8'))
  const { chain: polling, transactions, gas, replica, sourceRetryMs } = settingsFor(districts.length)
  const meter = createMeter()
  const chain = await startPlainNode({
    rich: [accounts.deployer.address, accounts.underwriter.address],
    blockTime: 0.2, // until the contracts are deployed
    startsAt: parseUtcSeconds('2012-01-01T00:00:00Z'),
    stateBlocks: 128,
  })
  life.add('chain', () => chain.stop())
  meter.watch('chain', () => chain.pid)
  meter.watch('test', () => process.pid)
  const rpc = localRpc(chain.url)
  const passOn = passOnTo(chain.url)
  // Geth estimates on the latest block. Anvil would first run all pending transactions, for each estimate.
  const answer = await withMulticall3(rpc, (method, params) =>
    passOn(method, method === 'eth_estimateGas' && params.length === 1 ? [...params, 'latest'] : params),
  )
  const ports = await freePorts(2 * OPERATORS.length + 2 * REPLICAS.length)

  const env = {
    ...process.env,
    NEXUS_RPC: chain.url,
    NEXUS_MANIFEST: 'manifest.json',
    KEY: accounts.deployer.privateKey,
  }
  async function run(...args: string[]): Promise<void> {
    const { status, stdout, stderr } = await nexus(args, { cwd: folder, env })
    expect(status, `nexus ${args.slice(0, 6).join(' ')}: ${stderr}${stdout}`).to.equal(0)
  }

  /** Gives the account of a service's folder ether. */
  async function fund(name: string): Promise<void> {
    const to = `0x${read(`${name}/keystore.json`).address.replace(/^0x/, '').toLowerCase()}` as const
    await chain.request('anvil_setBalance', to, toHex(10n ** 21n))
  }

  /** Each service reads the chain through an endpoint of its own, which counts its requests. */
  async function serviceOf(role: string, n: number, port: number, settings: object, flags: string[] = []) {
    const name = `${role}-${n}`
    const file = `${name}/${role}.json`
    const endpoint = await startFaultyEndpoint(answer)
    life.add('endpoint', endpoint.close)
    const config = read(file)
    const ownChain = { ...config.chain, ...polling, rpcUrls: [endpoint.url] }
    writeFileSync(at(file), JSON.stringify({ ...config, ...settings, chain: ownChain }))
    const args = [NEXUS, role, '--config', at(file), ...flags]
    const kept = keepRunning({ args, logFile: at(`${name}.log`), pauseMs: () => undefined })
    life.add(name, kept.stop)
    meter.watch(name, () => kept.pid)
    return { name, process: kept, url: `http://127.0.0.1:${port}`, folder: at(name), rpcRequests: endpoint.asked }
  }

  writeFileSync(at('parameters.json'), JSON.stringify({ version: 2, preset: 'testnet' }))
  await run('deploy', '--parameters', 'parameters.json', '--key-env', 'KEY', '--yes')
  const manifest = readManifest(at('manifest.json'))
  for (const n of OPERATORS) {
    mkdirSync(at(`gauges-${n}`))
    for (const { name, csv } of districts) writeFileSync(at(`gauges-${n}`, `${name}.csv`), csv)
    const sources = districts.flatMap(({ name }) => ['--source', `${name}=gauges-${n}/${name}.csv`])
    await run('operator', 'init', '--dir', `relayer-${n}`, '--url', `https://127.0.0.1:${ports.pop()}`, ...sources)
  }
  const registrations = OPERATORS.map(n => `relayer-${n}/operator.json`)
  await run('deploy', 'operators', ...registrations, '--key-env', 'KEY', '--yes')

  await chain.request('evm_setIntervalMining', 0)
  await chain.request('evm_setBlockGasLimit', toHex(BLOCK_GAS))
  const households = new Set(districts.flatMap(district => district.households.map(({ account }) => account)))
  const ledger = openLedger(rpc, manifest, Number(await rpc.client.getBlockNumber()) + 1, households)
  const { poolIds, sales } = await sellCovers(rpc, manifest, districts)

  const store = await startSeaweed(at('store'))
  life.add('store', store.stop)
  meter.watch('store', store.pid)
  const relayers = []
  for (const n of OPERATORS) {
    const config = ['--config', `relayer-${n}/relayer.json`]
    await run('operator', 'peers', ...registrations, ...config)
    await run('operator', 'allow', ...poolIds.flatMap(id => ['--pool', toHex(id, { size: 32 })]), ...config)
    const proxy = await startCountingProxy(store.endpoint)
    life.add('proxy', proxy.close)
    const port = ports.pop() ?? 0
    const settings = {
      probes: { port },
      packs: { s3: store.bucket(`relayer-${n}`, proxy.url) },
      transactions,
    }
    await fund(`relayer-${n}`)
    relayers.push({ ...(await serviceOf('relayer', n, port, settings)), s3Requests: proxy.asked })
  }

  const observatories = []
  const keepers = []
  for (const n of REPLICAS) {
    const flags = ['--replica', `${n}/${REPLICAS.length}`]
    const [port = 0, keeperPort = 0] = ports.splice(0, 2)
    await run('observatory', 'init', '--dir', `observatory-${n}`, '--operator', `relayer-${n}`, '--listen', `${port}`)
    observatories.push(await serviceOf('observatory', n, port, { replica, sourceRetryMs }, flags))
    await run('keeper', 'init', '--dir', `keeper-${n}`, '--listen', `${keeperPort}`)
    for (const { district, list } of sales) writeFileSync(at(`keeper-${n}`, 'lists', `${district.name}.json`), list)
    await fund(`keeper-${n}`)
    keepers.push(await serviceOf('keeper', n, keeperPort, { replica, gas, transactions }, flags))
  }

  await chain.request('evm_setIntervalMining', BLOCK_SECONDS)
  const services = [...relayers, ...observatories, ...keepers]
  return { relayers, observatories, keepers, services, store, sales, ledger, meter, chain }
}
