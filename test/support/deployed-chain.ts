import { createHash } from 'node:crypto'
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import type { DeploymentParameters } from '@nexus/deploy/deploy'
import { parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/practice/local/clock'
import type { RunLayout } from '@nexus/practice/local/layout'
import { deployReleased } from '@nexus/practice/local/released/deployment'
import { localRpc } from '@nexus/practice/local/rpc'
import { type LocalChain, type LocalChainOptions, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { withFirstPools } from './first-pools.ts'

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

export interface DeployedChainOptions<T> extends LocalChainOptions {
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
  const key = createHash('sha256')
    .update(toJson([name, parameters, options.start]))
    .digest('hex')
    .slice(0, 16)
  const file = path.join(kept, `${hashSources()}-${key}.json`)
  if (existsSync(file)) {
    const { journal, deployed } = fromJson(readFileSync(file, 'utf8'))
    writeFileSync(options.journal, journal)
    return { chain: await spawnLocalChain(options), deployed }
  }
  const chain = await spawnLocalChain(options)
  try {
    const deployed = await deploy(chain)
    mkdirSync(kept, { recursive: true })
    for (const old of readdirSync(kept))
      if (!old.startsWith(hashSources())) rmSync(path.join(kept, old), { force: true })
    writeFileSync(`${file}.${process.pid}`, toJson({ journal: readFileSync(options.journal, 'utf8'), deployed }))
    renameSync(`${file}.${process.pid}`, file)
    return { chain, deployed }
  } catch (error) {
    await chain.stop()
    throw error
  }
}

interface LocalSuiteOptions {
  layout: RunLayout
  /** The chain's time after the deployment, RFC 3339: not before December 2011. */
  start?: string | undefined
  /** Beside those that every local chain has. */
  parameters?: DeploymentParameters | undefined
  /** 0: any free port. */
  port?: number
  /** The manifest names pools of the first version, with their products, compensation and bonds. */
  firstPools?: boolean | undefined
}

/** Starts a chain that has what `nexus up` deploys, and writes its manifest. */
export async function startLocalSuite({ layout, start, parameters, port, firstPools }: LocalSuiteOptions) {
  const { chain, deployed } = await startDeployedChain({
    name: 'local suite',
    parameters,
    journal: layout.journal,
    ...(port ? { port } : {}),
    deploy: ({ url }) => deployReleased(url, localRpc(url), layout, parameters),
  })
  const manifest = firstPools ? await withFirstPools(localRpc(chain.url), deployed) : deployed
  writeManifest(layout.manifest, manifest)
  if (start) await chainClock(localRpc(chain.url).request).moveTo(parseUtcSeconds(start))
  return { chain, manifest }
}
