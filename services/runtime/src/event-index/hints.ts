import type { Manifest } from '@nexus/chain/manifest'
import { readBody } from '@nexus/kit/read-body'
import type { EventFilter } from '../events/late-events.ts'
import type { Blocks } from '../events/logs.ts'
import { EVENT_INDEX_PATH, type EventIndex, MAX_INDEX_BYTES, parseEventIndex } from './format.ts'
import { scopeOf } from './scope.ts'

/** A query that skipped blocks. Its result is complete if one of the trusted indexes is honest. */
export interface HintedRead {
  filter: EventFilter
  blocks: Blocks
  trusted: string[]
}

/** What a reader has relied on so far. An index is named by the base URL of its publisher. */
export interface IndexUse {
  /** Empty if no result depends on anybody's index. */
  trusted: string[]
  ignored: { url: string; reason: string }[]
  /** The latest read of each filter. */
  reads: HintedRead[]
}

export interface PublishedIndex {
  url: string
  index: EventIndex
}

/** The indexes that a network's operators publish. The readers of several endpoints can share them. */
export interface Hints {
  /** Never fails. It returns the same promise until the indexes are due to be downloaded again. */
  load(): Promise<PublishedIndex[]>
  ignore(url: string, reason: string): void
  record(read: HintedRead): void
  use(): IndexUse
}

export interface HintsOptions {
  /** Base URLs to ask before the manifest's `publicStores`. */
  stores?: readonly string[] | undefined
  onIgnored?: ((url: string, reason: string) => void) | undefined
}

const MAX_STORES = 16
const TIMEOUT_MS = 15_000
const RELOAD_MS = 600_000

class NoIndex extends Error {}

/** Downloads nothing until a reader faces a long scan. */
export function createHints(manifest: Manifest, { stores = [], onIgnored }: HintsOptions = {}): Hints {
  const toBase = (url: string) => url.replace(/\/$/, '')
  const operators = (manifest.publicStores ?? []).map(toBase)
  const urls = [...new Set([...stores.map(toBase), ...operators])]
  const trusted = new Set<string>()
  const ignored = new Map<string, string>()
  const reads = new Map<string, HintedRead>()
  let loaded: { atMs: number; indexes: Promise<PublishedIndex[]> } | undefined

  function ignore(url: string, reason: string): void {
    if (ignored.get(url) !== reason) onIgnored?.(url, reason)
    ignored.set(url, reason)
  }

  async function loadOne(url: string, position: number): Promise<PublishedIndex[]> {
    try {
      if (position >= MAX_STORES) throw new Error(`only the first ${MAX_STORES} indexes are read`)
      const index = await download(url, manifest)
      ignored.delete(url)
      return [{ url, index }]
    } catch (error) {
      // A site's URL gives the manifest. Its operators' stores have the indexes, so it needs none itself.
      const isSite = error instanceof NoIndex && operators.length > 0 && !operators.includes(url)
      if (!isSite) ignore(url, error instanceof Error ? error.message : String(error))
      return []
    }
  }

  return {
    load() {
      if (!loaded || Date.now() - loaded.atMs > RELOAD_MS)
        loaded = { atMs: Date.now(), indexes: Promise.all(urls.map(loadOne)).then(lists => lists.flat()) }
      return loaded.indexes
    },
    ignore,
    record(read) {
      for (const url of read.trusted) trusted.add(url)
      reads.set(JSON.stringify(read.filter), read)
    },
    use: () => ({
      trusted: urls.filter(url => trusted.has(url)),
      ignored: [...ignored].map(([url, reason]) => ({ url, reason })),
      reads: [...reads.values()],
    }),
  }
}

async function download(url: string, manifest: Manifest): Promise<EventIndex> {
  const response = await fetch(`${url}/${EVENT_INDEX_PATH}`, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
    cause => {
      throw new Error('the server cannot be reached', { cause })
    },
  )
  if (!response.ok) {
    await response.body?.cancel()
    throw new (response.status === 404 ? NoIndex : Error)(`the server answered HTTP ${response.status}`)
  }
  const index = parseEventIndex(new TextDecoder().decode(await readBody(response, MAX_INDEX_BYTES)))
  if (index.chainId !== manifest.chainId) throw new Error(`the index belongs to chain ${index.chainId}`)
  const scope = scopeOf(manifest)
  // An index from before an upgrade still covers the earlier contracts.
  const isOurs = [manifest, ...(manifest.earlier ?? [])].some(
    ({ registry }) => registry.toLowerCase() === index.registry,
  )
  if (!isOurs) throw new Error(`the index belongs to the registry ${index.registry}`)
  if (index.fromBlock > scope.fromBlock) throw new Error('the index begins after the deployment')
  return index
}
