import { systemClock } from '@nexus/runtime/clock'
import type { CacheEntry, EventStore, ReadCached } from '@nexus/runtime/event-cache'
import type { EventFilter, RpcEvent } from '@nexus/runtime/late-events'
import { askForLogs, type Blocks, newPace, readLogs } from '@nexus/runtime/logs'

export interface RpcRequest {
  method: string
  params?: unknown
}
export type Ask = (request: RpcRequest) => Promise<unknown>

/**
 * Blocks in the first request for events. A page asks for few events of a long time, which many endpoints answer at once; one that
 * refuses so many blocks is asked for fewer.
 */
const LOG_BLOCKS = 5_000_000
/** One request for fewer blocks is quicker than the round trips that check the cache. */
const MIN_CACHED_BLOCKS = 10_000n
/** An endpoint may give the events of its last blocks late. */
const LATE_BLOCKS = 64n
const CACHE_NAME = 'nexus-events'

/** Node loads this module too, to write the summaries of payouts, and has no types for the browser's Cache API. */
declare const caches: {
  open(
    name: string,
  ): Promise<{ match(url: string): Promise<Response | undefined>; put(url: string, body: Response): Promise<void> }>
}
const urlOf = (key: string) => `events/${encodeURIComponent(key)}`

/** In the browser's storage for this site. Where there is none, as over plain http, both functions fail and the cache stays in memory. */
const store: EventStore = {
  async get(key) {
    const stored = await (await caches.open(CACHE_NAME)).match(urlOf(key))
    return stored?.json() as Promise<CacheEntry> | undefined // as `set` wrote it
  },
  set: async (key, entry) => (await caches.open(CACHE_NAME)).put(urlOf(key), new Response(JSON.stringify(entry))),
}

/**
 * Lets one endpoint answer for events of any number of blocks, with the event cache. Each filter is cached by itself: a phone should not
 * download events that no page shows.
 */
export function withEvents(ask: Ask, url: string, deployedAtBlock: number | undefined): Ask {
  const { host } = new URL(url)
  const pace = newPace(LOG_BLOCKS)
  const send = (method: string, params: unknown) => ask({ method, params })
  const scan = (filter: EventFilter, blocks: Blocks) =>
    readLogs(blocks, {
      host,
      clock: systemClock,
      pace,
      ask: piece => askForLogs<RpcEvent>(send, filter, piece),
      isThere: () => ask({ method: 'eth_chainId' }).then(Boolean, () => false),
    })
  let cache: ReadCached | undefined

  return async request => {
    if (request.method !== 'eth_getLogs') return ask(request)
    const [{ fromBlock = '0x0', toBlock = 'latest', blockHash, ...filter }] = request.params as [LogFilter]
    // The zero address has no events: with it, a caller tries whether the endpoint limits ranges.
    if (blockHash || /^0x0+$/.test(`${filter.address}`)) return ask(request)
    const to = toBlock === 'latest' ? ((await ask({ method: 'eth_blockNumber' })) as string) : toBlock
    const blocks = { from: BigInt(fromBlock) || 1n, to: BigInt(to) } // block 0 has no events, and not every node has it
    const size = blocks.to - blocks.from
    if (size < MIN_CACHED_BLOCKS && size < pace.blocks) return scan(filter, blocks)
    const { createEventCache } = await import('@nexus/runtime/event-cache')
    cache ??= createEventCache({ host, pace, send, scan }, { store, deployedAtBlock, lateBlocks: LATE_BLOCKS })
    return cache(filter, blocks)
  }
}

/** As viem sends it for the pages, which name blocks by number. */
interface LogFilter extends EventFilter {
  fromBlock?: string
  toBlock?: string
  blockHash?: string
}
