import { causeOf, isRefusal } from './failures.ts'
import { type EventFilter, keepsEventsFrom, matches, type RpcEvent } from './late-events.ts'
import type { Blocks, Pace } from './logs.ts'
import { queues } from './queues.ts'

/** A final block. While the chain has this hash at this number, all earlier blocks are unchanged too. */
interface Anchor {
  number: number
  hash: string
}

/** The events of one filter, as one endpoint gave them. Plain JSON. */
export interface CacheEntry {
  /** No range ends after it. Null while the entry is empty. */
  anchor: Anchor | null
  /** The blocks whose events are all here: first and last of each range, in order. */
  ranges: readonly (readonly [number, number])[]
  events: readonly RpcEvent[]
}

/** Keeps entries between runs. Each entry is whole by itself, so the last writer may win. Both functions may fail. */
export interface EventStore {
  get(key: string): Promise<CacheEntry | undefined>
  set(key: string, entry: CacheEntry): Promise<void>
}

export interface EventCacheOptions {
  /** Left out, entries last as long as the process or page. */
  store?: EventStore | undefined
  /** Contracts whose events are all read in one scan, whichever of them a query asks for. Never a token that others use too. */
  contracts?: readonly string[] | undefined
  /** The block at which the deployment began. Its events show whether the endpoint still has old ones. */
  deployedAtBlock?: number | undefined
  /** The last so many blocks of a query are never cached: for an endpoint whose events may lag behind its head unnoticed. */
  lateBlocks?: bigint | undefined
}

/** One endpoint. */
export interface EventSource {
  /** With its port. Part of each key: what one host said is never used for another. A new API key in the URL keeps the cache. */
  host: string
  pace: Pace
  send(method: string, params: unknown): Promise<unknown>
  /** Reads all events of some blocks, or throws. @param whole the scan that these blocks are a step of */
  scan(filter: EventFilter, blocks: Blocks, whole?: Blocks): Promise<readonly RpcEvent[]>
}

export type ReadCached = (filter: EventFilter, blocks: Blocks) => Promise<readonly RpcEvent[]>

/** Part of each key. Raise it when `CacheEntry` changes. */
const VERSION = 1
/** A long scan is saved after about so many requests, so an interrupted one resumes there. */
const REQUESTS_PER_SAVE = 200n
const EMPTY: CacheEntry = { anchor: null, ranges: [], events: [] }

/**
 * Answers requests for events from a cache, and asks the endpoint only for the blocks that are not in it. Only blocks that the chain
 * calls final are cached. Every answer first compares the entry's anchor with the chain.
 */
export function createEventCache(source: EventSource, options: EventCacheOptions): ReadCached {
  const { store, deployedAtBlock, lateBlocks = 0n } = options
  let contracts = [...new Set(options.contracts?.map(address => address.toLowerCase()))].sort()
  const entries = new Map<string, CacheEntry>()
  const loads = sharing<CacheEntry | undefined>()
  const headers = sharing<Anchor | undefined>()
  const inTurn = queues()
  let widest: { addresses: string[]; from: bigint } | undefined

  /** Undefined where the endpoint does not have the block, or does not know the tag. */
  async function header(block: number | 'finalized'): Promise<Anchor | undefined> {
    const tag = block === 'finalized' ? block : `0x${block.toString(16)}`
    const found = await source.send('eth_getBlockByNumber', [tag, false]).catch(error => {
      if (block !== 'finalized' && !isRefusal(error)) throw error
    })
    const { number, hash } = (found ?? {}) as { number?: unknown; hash?: unknown }
    const isWhole = typeof hash === 'string' && typeof number === 'string' && Number.isSafeInteger(Number(number))
    return isWhole ? { number: Number(number), hash } : undefined
  }

  /** The entry of a key; an empty one if the chain is no longer the one that it was read from. */
  async function load(key: string): Promise<CacheEntry> {
    if (!entries.has(key)) {
      const stored = await loads(key, async () => store?.get(key).catch(() => undefined))
      if (!entries.has(key)) entries.set(key, stored ?? EMPTY)
    }
    const entry = entries.get(key) ?? EMPTY
    const { anchor } = entry
    if (!anchor) return entry
    const now = await headers(`${anchor.number}`, () => header(anchor.number))
    if (now?.hash === anchor.hash) return entry
    if (entries.get(key) === entry) entries.set(key, EMPTY)
    return EMPTY
  }

  /** A node that has pruned its logs may answer with none. Nothing is cached unless it gives some that are as old. */
  async function keepsEvents({ ranges, events }: CacheEntry, gap: Blocks, final: Anchor): Promise<boolean> {
    // On a quiet chain, the search for a block with events takes many requests. The entry may know one.
    const known = events.findLast(event => Number(event.blockNumber) < gap.from)?.blockNumber
    if (known && (await keepsEventsFrom(source, [BigInt(known)], BigInt(known)).catch(() => false))) return true
    const starts = new Set([Number(gap.from), deployedAtBlock === 0 ? 1 : deployedAtBlock, ranges[0]?.[0]])
    const candidates = [...starts].flatMap(start => (start === undefined || start > gap.from ? [] : BigInt(start)))
    return keepsEventsFrom(source, candidates, BigInt(final.number))
  }

  /** Adds the wanted blocks to an entry. @returns an empty entry if the endpoint's answers are not fit to be cached */
  async function extend(key: string, scope: EventFilter, wanted: Blocks, final: Anchor): Promise<CacheEntry> {
    let entry = entries.get(key) ?? EMPTY
    const gaps = gapsIn(entry, wanted)
    if (gaps[0] && !(await keepsEvents(entry, gaps[0], final))) return EMPTY
    for (const gap of gaps)
      for (let from = gap.from; from <= gap.to; ) {
        const step = { from, to: min(gap.to, from + source.pace.blocks * REQUESTS_PER_SAVE - 1n) }
        const events = await source.scan(scope, step, gap)
        // The chain may have been replaced during the scan.
        const anchors = entry.anchor && entry.anchor.hash !== final.hash ? [entry.anchor, final] : [final]
        const now = await Promise.all(anchors.map(({ number }) => header(number)))
        if (anchors.some(({ hash }, n) => now[n]?.hash !== hash)) return EMPTY
        entry = withEvents(entry, step, events, final)
        entries.set(key, entry)
        await store?.set(key, entry).catch(() => undefined) // the next run reads the chain again
        from = step.to + 1n
      }
    return entry
  }

  /** @param scope a filter that matches at least what the query's filter does */
  async function cached(scope: EventFilter, blocks: Blocks): Promise<CacheEntry> {
    const key = JSON.stringify([VERSION, source.host, scope.address, scope.topics]).toLowerCase()
    // A query of one block costs one request: for the anchor where this process has the block already, else for its events.
    if (blocks.from === blocks.to) return gapsIn(entries.get(key) ?? EMPTY, blocks).length === 0 ? load(key) : EMPTY
    const [entry, final] = await Promise.all([load(key), headers('finalized', () => header('finalized'))])
    if (!final) return entry
    const wanted = { from: blocks.from, to: min(blocks.to - lateBlocks, BigInt(final.number)) }
    return gapsIn(entry, wanted).length === 0 ? entry : inTurn(key, () => extend(key, scope, wanted, final))
  }

  /** Once all events of some contracts are cached, as for the directory, they answer narrower queries too. No query waits for such a scan. */
  async function cachedOrWider(filter: EventFilter, blocks: Blocks): Promise<CacheEntry> {
    const addresses = [filter.address ?? []].flat().map(address => address.toLowerCase())
    const isWithin = addresses.length > 0 && addresses.every(address => widest?.addresses.includes(address))
    if (widest && isWithin && widest.from <= blocks.from) return cached({ address: widest.addresses }, blocks)
    const entry = await cached(filter, blocks)
    if (entry.anchor && !filter.topics && addresses.length > 1) widest = { addresses, from: blocks.from }
    return entry
  }

  async function entryFor(filter: EventFilter, blocks: Blocks): Promise<CacheEntry> {
    const addresses = [filter.address ?? []].flat()
    const isShared = addresses.length > 0 && addresses.every(address => contracts.includes(address.toLowerCase()))
    if (!isShared) return cachedOrWider(filter, blocks)
    const pace = { ...source.pace }
    try {
      return await cached({ address: contracts }, blocks)
    } catch (error) {
      if (!causeOf(error, isLogsRefused)) throw error
      // Some endpoints limit the addresses in a filter. The range was not the problem.
      Object.assign(source.pace, pace)
      contracts = []
      return cached(filter, blocks)
    }
  }

  return async (filter, blocks) => {
    const entry = await entryFor(filter, blocks)
    const [from, to] = [Number(blocks.from), Number(blocks.to)]
    const found = entry.events.filter(event => {
      const block = Number(event.blockNumber)
      return from <= block && block <= to && matches(filter, event)
    })
    const rest = await Promise.all(gapsIn(entry, blocks).map(gap => source.scan(filter, gap)))
    return inOrder([...found, ...rest.flat()])
  }
}

const isLogsRefused = (error: Error): error is Error => (error as { code?: unknown }).code === 'logs-refused'
const min = (a: bigint, b: bigint) => (a < b ? a : b)

const inOrder = (events: RpcEvent[]): RpcEvent[] =>
  events.sort((a, b) => Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex))

/** The parts of a range that an entry does not have. */
function gapsIn({ ranges }: CacheEntry, { from, to }: Blocks): Blocks[] {
  const gaps: Blocks[] = []
  let next = from
  for (const [first, last] of ranges) {
    if (first > to) break
    if (first > next) gaps.push({ from: next, to: BigInt(first - 1) })
    if (last >= next) next = BigInt(last + 1)
  }
  return next <= to ? [...gaps, { from: next, to }] : gaps
}

/** @param blocks none of them is in the entry */
function withEvents(entry: CacheEntry, blocks: Blocks, events: readonly RpcEvent[], final: Anchor): CacheEntry {
  const ranges: [number, number][] = []
  const all = [...entry.ranges, [Number(blocks.from), Number(blocks.to)] as const]
  for (const [first, last] of all.sort(([a], [b]) => a - b)) {
    const before = ranges.at(-1)
    if (before?.[1] === first - 1) before[1] = last
    else ranges.push([first, last])
  }
  return {
    anchor: entry.anchor && entry.anchor.number > final.number ? entry.anchor : final,
    ranges,
    events: [...entry.events, ...events],
  }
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
