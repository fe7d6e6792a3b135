/** The one reader of events below `eth_getLogs`, for commands, pages and the SDK. It runs in browsers too. */

import type { Manifest } from '@nexus/chain/manifest'
import { min } from '@nexus/kit/bigint'
import { createPublicClient, createTransport, type EIP1193RequestFn, type PublicClient, type Transport } from 'viem'
import { checkedAgainstState, withConfirmedRuns } from '../event-index/completeness.ts'
import type { EventIndex } from '../event-index/format.ts'
import type { Hints, IndexUse } from '../event-index/hints.ts'
import { createIndexedReader } from '../event-index/read.ts'
import { scopeOf } from '../event-index/scope.ts'
import { queues } from '../service/queues.ts'
import { type EventCacheOptions, type EventSource, openEventCache, type ReadCached } from './cache.ts'
import type { EventFilter } from './late-events.ts'
import { type Blocks, blocksOf, type LogRange, sizeOf } from './logs.ts'
import { eventsInMemory } from './memory.ts'
import { inOrder, withForgetting } from './ranges.ts'
import { createScanner, type ScannerOptions } from './source.ts'

export interface EventReaderOptions extends EventCacheOptions, ScannerOptions {
  /** With it, one long scan serves all contracts that it names. Indexes need it too. */
  manifest?: Manifest | undefined
  /** The operators' indexes. Left out, the reader trusts nobody. */
  hints?: Hints | undefined
  /** Gives the index that the user's own node has built. */
  ownScan?: (() => EventIndex | undefined) | undefined
  /** For pages: while a scan is short, it downloads only the events that were asked for. */
  isNarrow?: boolean | undefined
  /** Keeps no scan, not even in memory. */
  isUncached?: boolean | undefined
}

/** A scan of so few requests is not worth trusting anybody. */
const SHORT_SCAN_REQUESTS = 4n
/** Nearly every endpoint gives so many blocks at once. */
const SHORT_SCAN_BLOCKS = 2_000n
/** For a page, one request for fewer blocks is quicker than the round trips that check the cache. */
const MIN_CACHED_BLOCKS = 10_000n

/**
 * Reads events from one endpoint. It takes what the kept scan has, then the blocks that indexes list, and scans the rest in the widest
 * ranges that the endpoint allows.
 */
export function createEventReader(
  endpoint: Pick<EventSource, 'host' | 'send'>,
  options: EventReaderOptions,
): ReadCached {
  const { manifest, hints, ownScan, isNarrow, isUncached } = options
  const { table, forget } = withForgetting(options.table ?? eventsInMemory(options.store))
  const source = createScanner(endpoint, options)
  const { pace } = source
  const scope = manifest && scopeOf(manifest)
  const deployedAtBlock = options.deployedAtBlock ?? manifest?.deployedAtBlock
  const narrow = openEventCache(source, { ...options, table, deployedAtBlock })
  const wide = scope && openEventCache(source, { ...options, table, deployedAtBlock, sharedScan: scope.contracts })
  const readIndexed =
    scope &&
    wide &&
    (hints || ownScan) &&
    createIndexedReader(source, { scope, table, hints, ownScan, scan: (filter, blocks) => scan(wide, filter, blocks) })
  const inTurn = queues()
  /** The widest range that the endpoint has answered in a trial. */
  let accepted = 0n

  const isShort = (blocks: Blocks) => sizeOf(blocks) <= min(SHORT_SCAN_BLOCKS, SHORT_SCAN_REQUESTS * pace.blocks)

  /** Only a trial shows how wide a range the endpoint allows. */
  async function needsManyRequests(filter: EventFilter, blocks: Blocks): Promise<boolean> {
    if (isShort(blocks)) return false
    while (accepted < pace.blocks && SHORT_SCAN_REQUESTS * accepted < sizeOf(blocks)) {
      const trial = { from: blocks.from, to: min(blocks.to, blocks.from + pace.blocks - 1n) }
      if (await source.tryOnce(filter, trial, pace)) accepted = sizeOf(trial)
    }
    return sizeOf(blocks) > SHORT_SCAN_REQUESTS * pace.blocks
  }

  async function scan(cache: typeof narrow, filter: EventFilter, blocks: Blocks) {
    if (blocks.from > blocks.to) return []
    const isDirect = isUncached || (isNarrow && sizeOf(blocks) <= min(MIN_CACHED_BLOCKS, pace.blocks))
    return isDirect ? source.scan(filter, blocks) : cache.read(filter, blocks)
  }

  const read: ReadCached = async (filter, blocks) => {
    if (!wide) return scan(narrow, filter, blocks)
    if (isShort(blocks))
      return scan(isNarrow || (await wide.findUnread(filter, blocks)) ? narrow : wide, filter, blocks)
    if (!readIndexed && !isNarrow) return scan(wide, filter, blocks)
    const findLongGap = async (cache: typeof narrow) => {
      const gap = await cache.findUnread(filter, blocks)
      return gap && (await inTurn('', () => needsManyRequests(filter, gap))) ? gap : undefined
    }
    if (isNarrow && !(await findLongGap(narrow))) return scan(narrow, filter, blocks)
    const gap = await findLongGap(wide)
    const indexed = gap && (await readIndexed?.(filter, gap))
    if (!indexed) return scan(wide, filter, blocks)
    const [before, after] = await Promise.all([
      scan(wide, filter, { from: blocks.from, to: indexed.from - 1n }),
      scan(wide, filter, { from: indexed.to + 1n, to: blocks.to }),
    ])
    return inOrder([...before, ...indexed.events, ...after])
  }
  const openFullScan = () => createEventReader(endpoint, { ...options, table, hints: undefined })
  if (!manifest) return read
  const { host, send } = endpoint
  return withConfirmedRuns(manifest, {
    host,
    send,
    forget,
    read: hints ? checkedAgainstState({ send, manifest, hints, read, openFullScan }) : read,
    scan: (filter, blocks) => scan(wide ?? narrow, filter, blocks),
  })
}

/** What a transport with this reader tells of itself. */
export interface ReaderTransport {
  hints?: Hints | undefined
  ownScan?: EventReaderOptions['ownScan']
  /** The same endpoints without the operators' indexes. */
  fullScan?: Transport | undefined
}

const readerOf = (client: object): ReaderTransport => (client as { transport?: ReaderTransport }).transport ?? {} // any client

/** Says whose indexes the results of a client have relied on so far. */
export const indexUseOf = (client: object): IndexUse =>
  readerOf(client).hints?.use() ?? { trusted: [], ignored: [], reads: [] }

/** Gives a client of the same endpoints that uses no operator's index. */
export function withFullScan(client: PublicClient): PublicClient {
  const { hints, fullScan } = readerOf(client)
  return hints && fullScan ? withTransport(client, fullScan) : client
}

type AnyClient = Pick<PublicClient, 'request'> &
  Partial<Pick<PublicClient, 'batch' | 'cacheTime' | 'chain' | 'pollingInterval' | 'transport'>>

const withTransport = ({ batch, cacheTime, chain, pollingInterval }: AnyClient, transport: Transport): PublicClient =>
  createPublicClient({ batch, cacheTime, chain, pollingInterval, transport })

/** Gives a client that reads events with this reader, and passes all other requests to a client of the user's. */
export function withEventReader(client: AnyClient, options: EventReaderOptions): PublicClient {
  const ask = client.request as (call: { method: string; params?: unknown }) => Promise<unknown> // any method
  const url: string | undefined = client.transport?.['url']
  const host = url && URL.canParse(url) ? new URL(url).host : 'the endpoint'
  const send = (method: string, params: unknown) => ask({ method, params })
  const readHead = async () => BigInt(String(await send('eth_blockNumber', [])))
  const { table = eventsInMemory(options.store) } = options

  function transportWith(value: ReaderTransport): Transport {
    const read = createEventReader({ host, send }, { ...options, table, hints: value.hints })
    const answer: typeof ask = async call => {
      if (call.method !== 'eth_getLogs') return ask(call)
      const [filter] = call.params as [EventFilter & LogRange] // as the method is specified
      const blocks = await blocksOf(filter, readHead)
      // Block 0 has no events, and not every node has it.
      return blocks
        ? read({ address: filter.address, topics: filter.topics }, { ...blocks, from: blocks.from || 1n })
        : ask(call)
    }
    const request = answer as EIP1193RequestFn // the endpoint's answers have the methods' types
    const config = { key: 'events', name: 'Event reader', type: 'events', request, retryCount: 0 }
    return () => createTransport(config, { url, ...value })
  }
  return withTransport(client, transportWith({ hints: options.hints, fullScan: transportWith({}) }))
}
