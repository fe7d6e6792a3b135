import { createHash } from 'node:crypto'
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type Manifest, writeManifest } from '@nexus/chain/manifest'
import type { DeploymentParameters } from '@nexus/deploy/deploy'
import { localSuiteModule } from '@nexus/deploy/modules/local'
import { parseUtcSeconds } from '@nexus/kit/time'
import { deployLocal } from '@nexus/practice/local/deployment'
import type { RunLayout } from '@nexus/practice/local/layout'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type LocalChain, type LocalChainOptions, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { spawnAnvil } from './anvil.ts'

const root = path.resolve(import.meta.dirname, '../..')
const kept = path.join(root, '.nexus', 'test-chains')

let sources: string | undefined
/** Changes with every file that can decide what is deployed. */
function hashSources(): string {
  if (sources) return sources
  const hash = createHash('sha256')
  const exclude = (name: string) => name === 'node_modules' || name.endsWith('.test.ts')
  for (const file of globSync('{deploy,oracles,services,test}/**/*.{ts,json}', { cwd: root, exclude }).sort())
    hash.update(`${file}\n`).update(readFileSync(path.join(root, file)))
  sources = hash.digest('hex').slice(0, 16)
  return sources
}

const toJson = (value: unknown) => JSON.stringify(value, (_, v) => (typeof v === 'bigint' ? { bigint: `${v}` } : v))
const fromJson = (text: string) => JSON.parse(text, (_, v) => (typeof v?.bigint === 'string' ? BigInt(v.bigint) : v))

export interface TestChainOptions extends Omit<LocalChainOptions, 'journal'> {
  /** For a test that reads this file, or starts the chain again from it. The chain is then that of `nexus up`, which is slower than Anvil. */
  journal?: string | undefined
}

/** Starts an empty chain with the accounts and rules of `nexus up`. Every block is final at once. */
export async function startEmptyChain({
  journal,
  port = 0,
  start = '2011-12-01T00:00:00Z',
}: TestChainOptions = {}): Promise<LocalChain> {
  if (journal) return spawnLocalChain({ journal, port, start })
  const rules =
    '--accounts 20 --hardfork osaka --enable-tx-gas-limit --gas-limit 60000000 --slots-in-an-epoch 0 --order fifo'
  const chain = await spawnAnvil(`${rules} --port ${port} --timestamp ${parseUtcSeconds(start)}`.split(' '))
  // Otherwise the machine's speed would decide whether two blocks have the same time.
  await localRpc(chain.url).request('anvil_setBlockTimestampInterval', 1)
  return chain
}

interface KeptBlock {
  timestamp: number
  hash: string
  transactions: unknown[]
}

async function readBlocks(url: string): Promise<KeptBlock[]> {
  const { client, request } = localRpc(url)
  const blocks = Array.from({ length: Number(await client.getBlockNumber()) }, async (_, n) => {
    const { timestamp, hash, transactions } = await client.getBlock({ blockNumber: BigInt(n + 1) })
    const raw = await Promise.all(transactions.map(one => request('debug_getRawTransaction', one)))
    return { timestamp: Number(timestamp), hash, transactions: raw }
  })
  return Promise.all(blocks)
}

async function replayBlocks(url: string, blocks: readonly KeptBlock[]): Promise<void> {
  const { client, request } = localRpc(url)
  await request('evm_setAutomine', false)
  for (const { timestamp, transactions } of blocks) {
    for (const raw of transactions) await request('eth_sendRawTransaction', raw)
    await request('evm_mine', timestamp)
  }
  await request('evm_setAutomine', true)
  if ((await client.getBlock()).hash !== blocks.at(-1)?.hash)
    throw new Error('the replayed deployment has other blocks: a deployment may change the chain only by transactions')
}

export interface DeployedChainOptions<T> extends TestChainOptions {
  /** Names the deployment: the same name, parameters and start must give the same chain. */
  name: string
  parameters?: unknown
  /** @returns what the caller needs to know of the deployment: plain data, which may have bigints */
  deploy(chain: LocalChain): Promise<T>
}

/**
 * Starts a chain and deploys to it. The first deployment of its kind is kept until a source changes; later chains replay its
 * transactions, which takes a tenth of the time.
 */
export async function startDeployedChain<T>({
  name,
  parameters,
  deploy,
  ...options
}: DeployedChainOptions<T>): Promise<{ chain: LocalChain; deployed: T }> {
  const { journal } = options
  const key = createHash('sha256')
    .update(toJson([name, parameters, options.start, Boolean(journal)]))
    .digest('hex')
    .slice(0, 16)
  const file = path.join(kept, `${hashSources()}-${key}.json`)
  const known = existsSync(file) ? fromJson(readFileSync(file, 'utf8')) : undefined
  if (known && journal) writeFileSync(journal, known.blocks)
  const chain = await startEmptyChain(options)
  try {
    if (known && !journal) await replayBlocks(chain.url, known.blocks)
    if (known) return { chain, deployed: known.deployed }
    const deployed = await deploy(chain)
    const blocks = journal ? readFileSync(journal, 'utf8') : await readBlocks(chain.url)
    mkdirSync(kept, { recursive: true })
    for (const old of readdirSync(kept))
      if (!old.startsWith(hashSources())) rmSync(path.join(kept, old), { force: true })
    writeFileSync(`${file}.${process.pid}`, toJson({ blocks, deployed }))
    renameSync(`${file}.${process.pid}`, file)
    return { chain, deployed }
  } catch (error) {
    await chain.stop()
    throw error
  }
}

export interface LocalSuiteOptions {
  layout: RunLayout
  /** The chain's time after the deployment, RFC 3339: not before December 2011. */
  start?: string | undefined
  /** Beside those that every local chain has. */
  parameters?: DeploymentParameters | undefined
  /** 0: any free port. */
  port?: number
  /** The chain keeps the layout's journal. */
  isDurable?: boolean
}

/** Deploys today's contracts on a fresh chain, and writes their manifest. */
export async function deployLocally(
  rpcUrl: string,
  rpc: LocalRpc,
  layout: RunLayout,
  more: DeploymentParameters = {},
): Promise<Manifest> {
  const { manifest } = await deployLocal(localSuiteModule, rpcUrl, rpc, layout, more)
  writeManifest(layout.manifest, manifest)
  return manifest
}

/** Starts a chain with the contracts of `deploy`, and writes its manifest. @param name tells its kept chains from others */
export async function startSuite(name: string, deploy: typeof deployLocally, options: LocalSuiteOptions) {
  const { layout, start, parameters, port, isDurable } = options
  const { chain, deployed: manifest } = await startDeployedChain({
    name,
    parameters,
    journal: isDurable ? layout.journal : undefined,
    ...(port ? { port } : {}),
    deploy: ({ url }) => deploy(url, localRpc(url), layout, parameters),
  })
  writeManifest(layout.manifest, manifest)
  if (start) await chainClock(localRpc(chain.url).request).moveTo(parseUtcSeconds(start))
  return { chain, manifest }
}

/** Starts a chain that has the contracts of `nexus up`, and writes its manifest. For the frozen ones, see `frozen/chain.ts`. */
export const startLocalSuite = (options: LocalSuiteOptions) => startSuite('local suite', deployLocally, options)
