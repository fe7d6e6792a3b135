import type { CacheEntry, EventStore } from './cache-types.ts'
import { matches } from './late-events.ts'
import { type CachedEvents, type EventTable, withBlocks } from './ranges.ts'

const EMPTY: CacheEntry = { anchor: null, ranges: [], events: [] }

/** Keeps each filter's events in memory, and saves them whole. For pages, whose filters are narrow. */
export function eventsInMemory(store?: EventStore): EventTable {
  const entries = new Map<string, CachedEvents>()

  function keep(key: string, entry: CacheEntry): CachedEvents {
    const cached: CachedEvents = {
      anchor: entry.anchor,
      ranges: entry.ranges,
      find: (filter, { from, to }) =>
        entry.events.filter(event => {
          const block = Number(event.blockNumber)
          return from <= block && block <= to && matches(filter, event)
        }),
      findBlockBefore(block) {
        const found = entry.events.findLast(event => Number(event.blockNumber) < block)
        return found && BigInt(found.blockNumber)
      },
      async add(blocks, events, final) {
        const grown = { ...withBlocks(entry, blocks, final), events: [...entry.events, ...events] }
        await store?.set(key, grown).catch(() => undefined) // the next run reads the chain again
        return keep(key, grown)
      },
      clear: () => keep(key, EMPTY),
    }
    entries.set(key, cached)
    return cached
  }

  return async key => {
    const stored = entries.has(key) ? undefined : await store?.get(key).catch(() => undefined)
    return entries.get(key) ?? keep(key, stored ?? EMPTY)
  }
}
