import { min } from '@nexus/kit/bigint'
import { causeOf } from '../rpc/failures.ts'
import { queues } from '../service/queues.ts'
import { type EventSource, type EventStore, REQUESTS_PER_SAVE, StepTooLong } from './cache-types.ts'
import { type EventFilter, keepsEventsFrom, type RpcEvent } from './late-events.ts'
import { type Blocks, newPace } from './logs.ts'
import { eventsInMemory } from './memory.ts'
import { type Anchor, type CachedEvents, type EventTable, gapsIn, inOrder } from './ranges.ts'
import { batchScans, isLogsRefused } from './scans.ts'
import { readAnchor, readCachedAnchor } from './source.ts'

export type { CacheEntry, EventSource, EventStore } from './cache-types.ts'

export interface EventCacheOptions {
  /** Left out, events are kept in memory. */
  table?: EventTable | undefined
  /** Saves what is kept in memory. Left out, that lasts as long as the process or page. */
  store?: EventStore | undefined
  /** The first query about one of these contracts reads all its events. Never a contract with many events of strangers, such as a token. */
  contracts?: readonly string[] | undefined
  /** The first query about one of these contracts reads the events of all of them, in one scan. */
  sharedScan?: readonly string[] | undefined
  /** The block at which the deployment began. Its events show whether the endpoint still has old ones. */
  deployedAtBlock?: number | undefined
  /** The last so many blocks of a query are never cached: for an endpoint whose events may lag behind its head unnoticed. */
  lateBlocks?: bigint | undefined
}

export type ReadCached = (filter: EventFilter, blocks: Blocks) => Promise<readonly RpcEvent[]>

/** Part of each key. Raise it when `CacheEntry` changes. */
const VERSION = 1
const FIRST_STEP_BLOCKS = 2_000_000n

export interface EventCache {
  read: ReadCached
  /** Estimates, without a request, from which block to which `read` would scan. */
  findUnread(filter: EventFilter, blocks: Blocks): Promise<Blocks | undefined>
}

export function openEventCache(source: EventSource, options: EventCacheOptions): EventCache {
  const { store, table = eventsInMemory(store), deployedAtBlock, lateBlocks = 0n } = options
  const contracts = new Set(options.contracts?.map(address => address.toLowerCase()))
  const opened = sharing<CachedEvents>()
  const headers = sharing<Anchor | undefined>()
  const checks = sharing<boolean>()
  const firsts = new Map<bigint, bigint>()
  const scan = batchScans(source)
  const inTurn = queues()
  let widest: { addresses: string[]; from: bigint } | undefined
  let shared = [...new Set(options.sharedScan?.map(address => address.toLowerCase()))].sort()
  /** The last successful check for pruning. Nodes prune as the chain grows, so it holds only until another block is final. */
  let unpruned: { from: bigint; finalHash: string } | undefined

  const header = (block: number | 'finalized') => readAnchor(source, block)
  const keyOf = ({ address, topics }: EventFilter) =>
    JSON.stringify([VERSION, source.host, address, topics]).toLowerCase()

  /** Clears an entry if the chain is no longer the one that it was read from. */
  async function verify(entry: CachedEvents): Promise<CachedEvents> {
    const { anchor } = entry
    if (!anchor) return entry
    const now = await headers(`${anchor.number}`, () => readCachedAnchor(source, anchor.number))
    return now?.hash === anchor.hash ? entry : entry.clear()
  }

  /** A node that has pruned its logs may answer with none. Nothing is cached unless it gives some that are as old. */
  async function keepsEvents({ ranges, findBlockBefore }: CachedEvents, gap: Blocks, final: Anchor): Promise<boolean> {
    // On a quiet chain, the search for a block with events takes many requests. The entry may know one.
    const known = findBlockBefore(gap.from)
    if (known && (await keepsEventsFrom(source, [known], known).catch(() => false))) return true
    const starts = new Set([Number(gap.from), deployedAtBlock === 0 ? 1 : deployedAtBlock, ranges[0]?.[0]])
    const candidates = [...starts].flatMap(start => (start === undefined || start > gap.from ? [] : BigInt(start)))
    return checks(`${candidates} ${final.number}`, () =>
      keepsEventsFrom(source, candidates, BigInt(final.number), firsts),
    )
  }

  /** Adds the wanted blocks to an entry. @returns undefined if the endpoint's answers cannot be cached */
  async function extend(key: string, scope: EventFilter, wanted: Blocks, final: Anchor) {
    let entry = await table(key)
    const gaps = gapsIn(entry, wanted)
    // Another query or process was quicker.
    if (!gaps[0]) return entry.anchor?.hash === final.hash ? entry : verify(entry)
    if (unpruned?.finalHash !== final.hash || gaps[0].from < unpruned.from) {
      if (!(await keepsEvents(entry, gaps[0], final))) return undefined
      unpruned = { from: gaps[0].from, finalHash: final.hash }
    }
    for (const gap of gaps)
      for (let from = gap.from; from <= gap.to;) {
        // Until the endpoint has refused a range, the pace says nothing about how long the scan will take.
        const size = source.pace.blocks * REQUESTS_PER_SAVE
        const step = { from, to: min(gap.to, from + (from === gap.from ? min(size, FIRST_STEP_BLOCKS) : size) - 1n) }
        const events = await scan(scope, step, gap).catch(error => {
          if (!(error instanceof StepTooLong)) throw error
        })
        if (!events) continue
        // The chain may have been replaced during the scan.
        const anchors = entry.anchor && entry.anchor.hash !== final.hash ? [entry.anchor, final] : [final]
        const now = await Promise.all(anchors.map(({ number }) => header(number)))
        if (anchors.some(({ hash }, n) => now[n]?.hash !== hash)) return undefined
        const grown = await entry.add(step, events, final)
        if (!grown) return entry
        entry = grown
        from = step.to + 1n
      }
    return entry
  }

  /** @param scope a filter that matches at least what the query's filter does */
  async function cached(scope: EventFilter, blocks: Blocks): Promise<CachedEvents | undefined> {
    const key = keyOf(scope)
    const stored = await opened(key, () => table(key))
    // A query of one block costs one request: for the anchor if the block is cached, else for its events.
    if (blocks.from === blocks.to) return gapsIn(stored, blocks).length === 0 ? verify(stored) : undefined
    const [entry, final] = await Promise.all([verify(stored), headers('finalized', () => header('finalized'))])
    if (!final) return entry
    const wanted = { from: blocks.from, to: min(blocks.to - lateBlocks, BigInt(final.number)) }
    return gapsIn(entry, wanted).length === 0 ? entry : inTurn(key, () => extend(key, scope, wanted, final))
  }

  /** Once all events of some contracts are cached, as for the directory, they answer narrower queries too. No query waits for such a scan. */
  async function entryFor(filter: EventFilter, blocks: Blocks): Promise<CachedEvents | undefined> {
    const addresses = [filter.address ?? []].flat().map(address => address.toLowerCase())
    if (addresses.length > 0 && addresses.every(address => shared.includes(address))) {
      try {
        return await cached({ address: shared }, blocks)
      } catch (error) {
        if (!causeOf(error, isLogsRefused)) throw error
        // Some endpoints limit the addresses in a filter. The range was not the problem.
        Object.assign(source.pace, newPace(Number(source.pace.most)))
        shared = []
      }
    }
    const isWithin = addresses.length > 0 && addresses.every(address => widest?.addresses.includes(address))
    if (widest && isWithin && widest.from <= blocks.from) return cached({ address: widest.addresses }, blocks)
    const isOwn = addresses.length > 0 && addresses.every(address => contracts.has(address))
    const scope: EventFilter = isOwn ? { address: addresses.sort() } : filter
    const entry = await cached(scope, blocks)
    if (entry?.anchor && !filter.topics && addresses.length > 1) widest = { addresses, from: blocks.from }
    return entry
  }

  async function findUnread(filter: EventFilter, blocks: Blocks): Promise<Blocks | undefined> {
    const addresses = [filter.address ?? []].flat().map(address => address.toLowerCase())
    const isShared = addresses.length > 0 && addresses.every(address => shared.includes(address))
    const gaps = gapsIn(await table(keyOf(isShared ? { address: shared } : filter)), blocks)
    const [first, last] = [gaps[0], gaps.at(-1)]
    return first && last && { from: first.from, to: last.to }
  }

  const read: ReadCached = async (filter, blocks) => {
    if (blocks.from > blocks.to) return []
    const entry = await entryFor(filter, blocks)
    const found = entry?.find(filter, blocks)
    if (!entry || !found) return inOrder([...(await source.scan(filter, blocks))])
    const rest = await Promise.all(gapsIn(entry, blocks).map(gap => source.scan(filter, gap)))
    return inOrder([...found, ...rest.flat()])
  }
  return { read, findUnread }
}

/** Callers that ask for a key while its work runs get the same result. */
function sharing<T>(): (key: string, work: () => Promise<T>) => Promise<T> {
  const running = new Map<string, Promise<T>>()
  return (key, work) => {
    const result = running.get(key) ?? work().finally(() => running.delete(key))
    running.set(key, result)
    return result
  }
}
