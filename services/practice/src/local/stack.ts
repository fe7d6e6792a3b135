import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Manifest } from '@nexus/chain/manifest'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { inputError } from '@nexus/kit/errors'
import { leastQuorum } from '@nexus/kit/report'
import { locate } from '@nexus/runtime/on-demand'
import { createLog } from '@nexus/runtime/service/log'
import { collude } from '../sandbox/collusion.ts'
import { forgeOnce, STRONGER_QUAKE } from '../sandbox/forging-observatory.ts'
import { isReady } from './http.ts'
import type { RunLayout } from './layout.ts'
import { configureRelayers, fastObservatory, localChain, localTransactions, ownCopies } from './operators.ts'
import type { RunPorts } from './ports.ts'
import { localRpc } from './rpc.ts'
import type { ScenarioFeed } from './scenario.ts'
import { type Supervised, supervise } from './supervisor.ts'

/** Entry of the command `nexus`. */
export const NEXUS = fileURLToPath(import.meta.resolve('../../../cli/src/main.ts'))
const CHAIN = fileURLToPath(import.meta.resolve('@nexus/runtime/localchain/main'))
const FORGING_RELAYER = fileURLToPath(import.meta.resolve('@nexus/practice/sandbox/run-forging-relayer'))

type Job = Pick<ScenarioFeed, 'name' | 'feed' | 'from' | 'to'>

/** Everything that runs: the chain, a relayer for each operator, the observatory, the keeper. */
export interface Stack {
  rpcUrl: string
  relayerUrls: readonly string[]
  observatoryUrl: string
  keeperUrl: string
  /** Documents of rails are served there, below `/rails/N/`, while the stack stays up. */
  railsUrl: string
  chain: Supervised
  relayers: readonly Supervised[]
  observatory: Supervised
  keeper: Supervised
  /** Faulty stand-ins. */
  sandbox: {
    /** The last operator's relayer, with that operator's own keys. */
    relayer: Supervised
    /** An observatory that forges one reading, once. */
    forge(reading: ScenarioFeed): Promise<void>
    /** A quorum of operators puts a value on chain that is wrong by so much. */
    collude(reading: Job, by: string): Promise<void>
  }
  stop(): Promise<void>
}

export interface StackOptions {
  layout: RunLayout
  catalogue: Catalogue
  readings: readonly ScenarioFeed[]
  /** Data sets that no operator has a copy of, by name, as configurations have them. */
  sources?: Readonly<Record<string, object>>
}

/** The data sets of the readings that every service has its own copy of. */
export const datasetsOf = ({ readings, sources = {} }: Pick<StackOptions, 'readings' | 'sources'>): string[] =>
  [...new Set(readings.map(({ feed }) => feed.source.dataset))].filter(dataset => !Object.hasOwn(sources, dataset))

const json = (file: string, value: unknown) => {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, `${JSON.stringify(value, null, 2)}\n`)
}

/** The chain's process, with its state in the journal. */
export function chainProcess(layout: RunLayout, port: number): { rpcUrl: string; process: Supervised } {
  locate('hardhat') // may have to fetch it, and says so: output of the chain's process goes into its log
  const rpcUrl = `http://127.0.0.1:${port}`
  const { client } = localRpc(rpcUrl)
  const process = supervise({
    name: 'chain',
    args: [CHAIN, '--journal', layout.journal, '--port', String(port)],
    isReady: () =>
      client.getChainId().then(
        () => true,
        () => false,
      ),
    logFile: layout.log('chain'),
  })
  return { rpcUrl, process }
}

/**
 * The services around a running chain; nothing is started yet. Configurations that exist stay as they are: those of `configureServices`,
 * or of an earlier run. A folder without any, as tests have it, gets a hand-written job for each reading.
 */
export function configureStack(
  { layout, catalogue, readings, sources = {} }: StackOptions,
  { rpcUrl, chain, manifest, ports }: { rpcUrl: string; chain: Supervised; manifest: Manifest; ports: RunPorts },
): Stack {
  const url = (port: number) => `http://127.0.0.1:${port}`
  const relayerUrls = ports.relayers.map(url)
  const [observatoryUrl, keeperUrl] = [url(ports.observatory), url(ports.keeper)]
  const datasets = datasetsOf({ readings, sources })
  const common = {
    chain: { ...localChain(rpcUrl, manifest.chainId), fromBlock: manifest.deployedAtBlock },
  }
  const observatoryConfig = (observed: readonly Job[], folder: string, port = ports.observatory) => ({
    ...fastObservatory,
    chain: { ...common.chain, registry: manifest.registry },
    listen: { port },
    jobs: observed.map(({ name, feed, from, to }) => ({
      name,
      feed,
      window: { from: `${from}T00:00:00Z`, to: `${to}T00:00:00Z` },
    })),
    relayers: relayerUrls,
    sources: { ...ownCopies(catalogue, datasets, path.join(folder, 'sources')), ...sources },
    storeDir: 'packs',
    databaseFile: 'observatory.db',
  })
  if (!existsSync(layout.keeper.config)) {
    configureRelayers({ layout, catalogue, datasets, sources }, { rpcUrl, manifest, ports: ports.relayers })
    json(layout.observatory.config, observatoryConfig(readings, layout.observatory.folder))
    json(layout.keeper.config, {
      account: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' },
      chain: {
        ...common.chain,
        registry: manifest.registry,
        policyBook: manifest.policyBook,
        termsStore: manifest.termsStore,
        covers: manifest.covers,
        coverPools: manifest.contracts?.['CoverPools'],
        sharedLimits: manifest.contracts?.['SharedLimits'],
        seasonPools: Object.keys(manifest.seasonPools ?? {}).map(name => manifest.pools[name]),
      },
      ...(manifest.operatorBonds ? { accuse: { bonds: manifest.operatorBonds, packs: relayerUrls } } : {}),
      listen: { port: ports.keeper },
      databaseFile: 'keeper.db',
      retryMs: 500,
      transactions: localTransactions,
    })
  }

  const service = (name: string, at: string, args: readonly string[]) =>
    supervise({ name, args, isReady: () => isReady(at), logFile: layout.log(name) })
  const relayers = relayerUrls.map((at, index) =>
    service(`relayer-${index + 1}`, at, [NEXUS, 'relayer', '--config', layout.operator(index).config]),
  )
  const observatory = service('observatory', observatoryUrl, [
    NEXUS,
    'observatory',
    '--config',
    layout.observatory.config,
  ])
  const keeper = service('keeper', keeperUrl, [NEXUS, 'keeper', '--config', layout.keeper.config])
  // Observatories for one reading need no process of their own: nobody kills them.
  const observatoryOf = (reading: Job, { config, folder }: RunLayout['observatory'], port?: number) => {
    json(config, observatoryConfig([reading], folder, port))
    return readObservatoryConfig(config)
  }
  const logOf = (name: string) => createLog(name, 'info', layout.log(name))
  const last = relayerUrls.length - 1
  const sandbox = {
    relayer: service('forging-relayer', relayerUrls[last] ?? '', [
      FORGING_RELAYER,
      '--config',
      layout.operator(last).config,
    ]),
    async forge(reading: ScenarioFeed) {
      await forgeOnce(observatoryOf(reading, layout.forgingObservatory), STRONGER_QUAKE, logOf('forging-observatory'))
    },
    async collude(reading: Job, by: string) {
      const liars = relayers.slice(0, leastQuorum(relayers.length))
      const running = liars.filter(({ pid }) => pid !== undefined)
      await Promise.all(running.map(relayer => relayer.stop()))
      await collude({
        by,
        observatory: observatoryOf(reading, layout.forgingObservatory),
        operators: liars.map((_, index) => readRelayerConfig(layout.operator(index).config)),
      })
      await Promise.all(running.map(relayer => relayer.start()))
    },
  }
  return {
    rpcUrl,
    relayerUrls,
    observatoryUrl,
    keeperUrl,
    railsUrl: url(ports.rails),
    chain,
    relayers,
    observatory,
    keeper,
    sandbox,
    async stop() {
      const services = [keeper, observatory, ...relayers, sandbox.relayer]
      await Promise.all(services.map(running => running.stop()))
      await chain.stop()
    },
  }
}

/** Files that leave a folder empty, to its owner. */
const MARKERS = new Set(['.DS_Store', '.gitkeep'])

/** Where a new run moves the one before it, with the seasons that were played and any file that the user added. */
export const previousRunOf = ({ root }: RunLayout): string => `${path.resolve(root)}.previous-run`

/** An empty folder for a new run. @throws NexusError `not-a-run` if it has files, and they are not those of a run */
export function clearRun(layout: RunLayout): void {
  const isRun = existsSync(layout.ports) || path.basename(layout.root) === 'last-run'
  const [other] = isRun || !existsSync(layout.root) ? [] : readdirSync(layout.root).filter(name => !MARKERS.has(name))
  if (other)
    throw inputError(
      'not-a-run',
      `a new run would delete everything in ${layout.root}, such as ${other}: give --dir a new or empty folder`,
      { folder: layout.root },
    )
  if (existsSync(layout.ports)) {
    rmSync(previousRunOf(layout), { recursive: true, force: true })
    renameSync(layout.root, previousRunOf(layout))
  } else rmSync(layout.root, { recursive: true, force: true })
  mkdirSync(layout.root, { recursive: true })
}
