import path from 'node:path'
import { addressAt, placed } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import { createEndpoints, type Endpoints } from './endpoints.ts'
import type { EventCacheOptions } from './event-cache.ts'
import { openEventTable } from './event-table.ts'
import type { Log } from './log.ts'
import type { LogProgress } from './logs.ts'
import { splitRpcUrls } from './rpc-urls.ts'

const FIRST_TOLD_MS = 2_000
const TOLD_EVERY_MS = 5_000

/** Says on stderr how far events are read, once that takes a while. */
function progressOnStderr(): (progress: LogProgress) => void {
  let toldAtMs = 0
  let startedAtMs = 0
  return ({ host, doneBlocks, allBlocks }) => {
    const now = Date.now()
    if (startedAtMs === 0) startedAtMs = now
    if (doneBlocks === allBlocks) startedAtMs = 0
    else if (now - startedAtMs >= FIRST_TOLD_MS && now - toldAtMs >= TOLD_EVERY_MS) {
      toldAtMs = now
      process.stderr.write(`reading events from ${host}: ${doneBlocks} of ${allBlocks} blocks\n`)
    }
  }
}

const onStderr = (fields: object, message: string) => {
  const { endpoint } = fields as { endpoint?: string }
  process.stderr.write(`${endpoint ?? 'endpoint'}: ${message}\n`)
}
const ignore = () => {}
const commandLog: Log = { debug: ignore, info: ignore, warn: onStderr, error: onStderr }

/** The deployment's own contracts. Tokens, the attestation service and payment orders have the events of many others too. */
function ownContracts(manifest: Manifest): string[] {
  const all = [
    ...placed.flatMap(([, place]) => addressAt(manifest, place) ?? []),
    ...Object.values(manifest.pools),
    ...Object.values(manifest.seasonPools ?? {}).flatMap(pool => [pool.juniorShares, pool.idleCapital]),
  ]
  return all.filter(address => address !== manifest.funding?.attestations && address !== manifest.fiatOrders)
}

/** `NEXUS_EVENT_CACHE` is `off` or a folder. A user without a cache folder gets a cache in memory. */
function cacheOptions(manifest: Manifest | undefined, sharedScan?: readonly string[]): EventCacheOptions | undefined {
  const { NEXUS_EVENT_CACHE: chosen, XDG_CACHE_HOME, HOME, LOCALAPPDATA } = process.env
  if (chosen === 'off') return undefined
  const caches = XDG_CACHE_HOME || (HOME && path.join(HOME, '.cache')) || LOCALAPPDATA
  const folder = chosen || (caches && path.join(caches, 'nexus', 'events'))
  const onUnwritable = ({ message }: Error) =>
    process.stderr.write(
      `cannot write the event cache (${message}): set NEXUS_EVENT_CACHE to another folder or to off\n`,
    )
  return {
    table: folder ? openEventTable(folder, onUnwritable) : undefined,
    contracts: manifest && ownContracts(manifest),
    sharedScan,
    deployedAtBlock: manifest?.deployedAtBlock,
  }
}

/**
 * The endpoints of `--rpc` as commands use them: history in as many requests as it wants, nothing left out without a word, and final blocks from the
 * event cache.
 * @param manifest with it, all queries for events of one of its contracts share one scan of the chain
 * @param chainId what each of several endpoints must serve. The caller checks a single one.
 * @param sharedScan the contracts whose history the command reads: one scan serves them all
 */
export function commandEndpoint(
  url: string,
  manifest?: Manifest,
  chainId = manifest?.chainId,
  sharedScan?: readonly string[],
): Endpoints['transport'] {
  const rpcUrls = splitRpcUrls(url)
  return createEndpoints({
    rpcUrls,
    chainId: rpcUrls.length > 1 ? chainId : undefined,
    timeoutMs: 10_000,
    logBlocks: 10_000,
    log: commandLog,
    checksEvents: true,
    cache: cacheOptions(manifest, sharedScan),
    onProgress: progressOnStderr(),
  }).transport
}
