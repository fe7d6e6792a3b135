/** Lets the services of a node catch up with an old chain by the node's own scan, instead of each scanning it. */
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { tryAgainError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import type { ReadCached } from '../events/cache.ts'
import type { EventFilter, RpcEvent } from '../events/late-events.ts'
import { type Blocks, sizeOf } from '../events/logs.ts'
import { packBlocks } from '../events/ranges.ts'
import { readAnchor, type Scanner } from '../events/source.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { NODE_FILE } from '../service/config.ts'
import { type Log, silentLog } from '../service/log.ts'
import { type EventIndex, type Listing, lookUp } from './format.ts'
import { findMismatch } from './join.ts'
import { NEXT_SCAN_FILE, openScanFile } from './scan-file.ts'

/** A service that is so close to the end of the scan asks its endpoint for every block. */
const RECENT_BLOCKS = 10_000
/** A scan that has saved no step for so long has stopped. */
const STALLED_MS = 120_000
/** The node's scan makes up to so many requests for each range. A service that is far enough ahead of it is quicker alone. */
const SCAN_COST = 4
/** A service that scans by itself looks for the node's scan again after so many requests. */
const REQUESTS_PER_LOOK = 20n
const MAX_FILTERS = 1_000
/** The services of a node start together, and a relayer may need so long to save its first step. */
const START_MS = 60_000
/** An endpoint that lacks the end of the scan may only be behind for a moment. */
const MISMATCH_MS = 5_000

export interface CatchUpOptions {
  log?: Log | undefined
  clock?: Clock | undefined
  /** Ends a wait for the node's scan, so that the service can stop. */
  signal?: AbortSignal | undefined
}

function hasRelayer(folder: string): boolean {
  try {
    const { roles } = readJsonFile(path.join(folder, NODE_FILE)) as { roles: Record<string, string[]> } // the node has checked it
    return Object.values(roles).some(([command]) => command === 'relayer')
  } catch {
    return false // the service then scans by itself
  }
}

export function readWithOwnScan(source: Scanner, folder: string, options: CatchUpOptions = {}): ReadCached {
  const { log = silentLog, clock = systemClock, signal } = options
  const files = [openScanFile(folder), openScanFile(folder, NEXT_SCAN_FILE)]
  const startedAtMs = clock.nowMs()
  const isWithin = (ms: number, atMs: number) => Math.abs(clock.nowMs() - atMs) <= ms
  const checks = new WeakMap<EventIndex, { isMatch: boolean; atMs: number }>()
  /** The last block that was read with each filter. */
  const readTo = new Map<string, bigint>()
  let finalAtStart: number | undefined
  let isWaitLogged = false

  async function matchesEndpoint(index: EventIndex): Promise<boolean> {
    const last = checks.get(index)
    if (last && (last.isMatch || isWithin(MISMATCH_MS, last.atMs))) return last.isMatch
    const isMatch = (await findMismatch(source, index)) === undefined
    checks.set(index, { isMatch, atMs: clock.nowMs() })
    return isMatch
  }

  /** Whether a long read should wait for a relayer that has not yet begun or resumed the scan. */
  async function isScanExpected(blocks: Blocks): Promise<boolean> {
    if (!isWithin(START_MS, startedAtMs) || sizeOf(blocks) < source.pace.blocks) return false
    if (files.some(file => (file.read()?.writtenAtMs ?? 0) > startedAtMs) || !hasRelayer(folder)) return false
    finalAtStart ??= (await readAnchor(source, 'finalized'))?.number ?? Number(await source.send('eth_blockNumber', []))
    return finalAtStart - Number(blocks.from) > RECENT_BLOCKS + Number(REQUESTS_PER_LOOK * source.pace.blocks)
  }

  async function look(filter: EventFilter, block: number): Promise<Listing | 'coming' | undefined> {
    for (const kept of files.map(file => file.read())) {
      if (!kept || block >= kept.target - RECENT_BLOCKS) continue
      const { index, target, writtenAtMs } = kept
      const listing = lookUp(index, filter)
      if (!listing || block < listing.from) continue
      if (block <= listing.to) return (await matchesEndpoint(index)) ? listing : undefined
      if (isWithin(STALLED_MS, writtenAtMs) && SCAN_COST * (target - block) >= target - listing.to) return 'coming'
    }
    return undefined
  }

  /** Waits while the scan is on its way to the first block. @returns undefined if the scan cannot answer for that block */
  async function listingAt(filter: EventFilter, blocks: Blocks): Promise<Listing | undefined> {
    for (const block = Number(blocks.from); ; await clock.sleep(1_000, signal)) {
      const found = await look(filter, block)
      if (found !== 'coming' && (found || !(await isScanExpected(blocks)))) return found
      if (signal?.aborted)
        throw tryAgainError('chain-unavailable', "the service stopped while it waited for the node's scan")
      if (!isWaitLogged) log.info({ block }, "waiting for the node's scan of the chain")
      isWaitLogged = true
    }
  }

  async function read(filter: EventFilter, blocks: Blocks): Promise<RpcEvent[]> {
    const found: (readonly RpcEvent[])[] = []
    for (let from = blocks.from; from <= blocks.to;) {
      const listing = await listingAt(filter, { ...blocks, from })
      const end = listing?.to ?? Number(from + REQUESTS_PER_LOOK * source.pace.blocks) - 1
      const to = BigInt(Math.min(end, Number(blocks.to)))
      if (listing) {
        const listed = listing.blocks.filter(block => from <= block && block <= to)
        for (const range of packBlocks(listed, source.pace.blocks)) found.push(await source.scanFinal(filter, range))
        // Empty ranges need no request. Without this pause, a service would not answer its node's pings while it passes them.
        await setImmediate()
      } else found.push(await source.scan(filter, { from, to }, blocks))
      from = to + 1n
    }
    return found.flat()
  }

  return async (filter, blocks) => {
    const key = JSON.stringify(filter)
    // A follower reads a range again when it misses an event. The node's scan may have missed it too.
    if (sizeOf(blocks) <= source.pace.most && blocks.to <= (readTo.get(key) ?? -1n)) return source.scan(filter, blocks)
    const events = await read(filter, blocks)
    if (readTo.size >= MAX_FILTERS) readTo.clear()
    readTo.set(key, blocks.to)
    return events
  }
}
