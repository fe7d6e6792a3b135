import { readManifest } from '@nexus/chain/manifest'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { connectChain, headOf, requireChainId, standsStill } from '@nexus/runtime/chain/chain'
import { createPoller } from '@nexus/runtime/chain/polling'
import { watchChain } from '@nexus/runtime/chain/problems'
import { watchDisk } from '@nexus/runtime/files/disk'
import { createServer } from '@nexus/runtime/http/server'
import { systemClock } from '@nexus/runtime/service/clock'
import { startService } from '@nexus/runtime/service/frame'
import { runUntilStopped } from '@nexus/runtime/service/lifecycle'
import { createLog, errorFields } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { readIndexerConfig } from './config.ts'
import { type Progress, startIndexer } from './start.ts'

/** graph-node writes in batches, so it is always a little behind a chain with fast blocks. */
const MAX_BLOCKS_BEHIND = 50
const LOOK_POLLS = 5

/** Why the subgraph's answers are not current; undefined if they are. */
export function problemOf({ block, failure }: Progress, head: number): string | undefined {
  if (failure !== undefined) return `the subgraph cannot go on: ${failure}`
  if (block >= 0 && head - block <= MAX_BLOCKS_BEHIND) return undefined
  return `the subgraph is at block ${Math.max(0, block)} of ${head}`
}

/**
 * Runs an indexer until it is told to stop. `onServing` learns where it listens.
 * @throws NexusError `no-indexer` on a machine where it cannot run, `indexer-ended` (75) when graph-node ends by itself
 */
export const runIndexer = (configFile: string, onServing: (indexer: { url: string; graphqlUrl: string }) => void) =>
  runUntilStopped(() => serveIndexer(configFile), onServing)

function serveIndexer(configFile: string) {
  const config = readIndexerConfig(configFile)
  const { dataDir, ports } = config
  const clock = systemClock
  const log = createLog('indexer', config.logLevel)
  return startService({ log }, async ({ life, serve, repeat }) => {
    const chain = connectChain(config.chain, undefined, { log, signal: life.signal })
    await requireChainId(chain)
    const [rpcUrl = '', ...otherRpcUrls] = config.chain.rpcUrls
    const { pollMs, rpcHeadersFile } = config.chain
    const manifest = readManifest(config.manifestFile)
    const tell = (text: string) => log.info({}, text)
    const indexer = await startIndexer({
      rpcUrl,
      otherRpcUrls,
      rpcHeadersFile,
      pollMs,
      logBlocks: config.chain.logBlocks,
      manifest,
      dataDir,
      ports,
      log: tell,
    })
    if (indexer.kind === 'unavailable') throw inputError('no-indexer', indexer.reason)
    life.add('graph-node', () => indexer.stop())
    life.add('disk', watchDisk(dataDir))

    const { graphqlUrl } = indexer
    const metrics = createMetrics('nexus_indexer')
    const behind = metrics.gauge('blocks_behind', 'Blocks of the chain that the subgraph has not read yet.')
    const looks = createPoller(config.chain, clock)
    let problem: string | undefined = 'the subgraph starts'
    const ofChain = watchChain(chain, looks, clock)
    const server = createServer(log, metrics, {
      mostBodyBytes: 1_024,
      requestTimeoutMs: 10_000,
      mostConnections: 64,
      problems: () => [...(problem ? [problem] : []), ...ofChain()],
      readiness: () => ({
        ready: problem === undefined && looks.isCurrent() && !standsStill(chain),
        graphqlUrl,
      }),
    })
    const url = await serve(server, config.listen)
    const step = async () => {
      const head = Number((await looks.look(() => headOf(chain))).number)
      try {
        const progress = await indexer.progress()
        behind.set(Math.max(0, head - progress.block))
        problem = problemOf(progress, head)
      } catch (error) {
        problem = `graph-node does not answer: ${errorFields(error).error}`
      }
      return problem === undefined ? pollMs * LOOK_POLLS : pollMs
    }
    repeat('progress', pollMs, step)
    const failed = indexer.stopped.then(() => {
      throw tryAgainError('indexer-ended', `graph-node or its database has ended: see graph-node.log in ${dataDir}`)
    })
    return { url, graphqlUrl, failed }
  })
}
