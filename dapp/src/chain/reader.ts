/** Gives the event reader a browser's storage, and tells the page what it does. It loads with the first read of many blocks. */

import { createHints, type Hints } from '@nexus/runtime/event-index/hints'
import type { CacheEntry, EventSource, EventStore, ReadCached } from '@nexus/runtime/events/cache'
import type { LogProgress } from '@nexus/runtime/events/logs'
import { createEventReader } from '@nexus/runtime/events/reader'
import type { History } from './history.ts'

/** A shorter scan ends before anybody could read of it. */
const MIN_SHOWN_BLOCKS = 50_000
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

export function openHints(history: History): Hints | undefined {
  const { manifest, stores } = history
  if (!stores) return undefined
  history.hints ??= createHints(manifest, { stores })
  return history.hints
}

export function openReader(endpoint: Pick<EventSource, 'host' | 'send'>, history: History): ReadCached {
  /** Of several scans, the longest is shown. */
  let shown: LogProgress | undefined
  let running = 0

  function show(progress: LogProgress | undefined): void {
    shown = progress
    history.progress.scanned = progress && Math.floor((100 * progress.doneBlocks) / progress.allBlocks) / 100
    for (const listener of history.progress.listeners) listener()
  }

  function onProgress(progress: LogProgress): void {
    const { doneBlocks, allBlocks } = progress
    if (allBlocks >= (shown?.allBlocks ?? MIN_SHOWN_BLOCKS)) show(doneBlocks < allBlocks ? progress : undefined)
  }

  const read = createEventReader(endpoint, {
    manifest: history.manifest,
    hints: openHints(history),
    store,
    isNarrow: true,
    lateBlocks: LATE_BLOCKS,
    onProgress,
  })
  return (filter, blocks) => {
    running++
    return read(filter, blocks).finally(() => show(--running > 0 ? shown : undefined))
  }
}
