/** Fetches the heads and chunks of lists from the operators' stores. Nothing that a store serves is trusted. */
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { readBody } from '@nexus/kit/read-body'
import { sha256Of } from './bytes.ts'
import { lruCache } from './cache.ts'
import { type ListSource, MAX_BLOB_BYTES } from './list.ts'

/** The path of a head or chunk below a store's URL. */
export const blobPath = (hash: Hex): string => `lists/${hash}`

export const DOWNLOAD_TIMEOUT_MS = 20_000
const MAX_CACHED_BYTES = 32 * 2 ** 20

export interface BlobCache {
  get(hash: Hex): Uint8Array | undefined
  set(hash: Hex, bytes: Uint8Array): void
}

export interface ListReaderOptions {
  /** Undefined if the store says that it has no such file. By default, `fetch`. */
  download?(url: string): Promise<Uint8Array | undefined>
  /** By default, the latest 32 MB stay in memory. */
  cache?: BlobCache | undefined
}

/**
 * Asks the stores in turn. `get` gives undefined if all say that they lack the blob. It throws the retryable `list-unread` if none has it,
 * and one was down or served other bytes.
 */
export function readLists(
  { publicStores = [] }: { publicStores?: readonly string[] | undefined },
  { download = fetchBlob, cache = createMemoryCache() }: ListReaderOptions = {},
): ListSource {
  let stores = [...new Set(publicStores.map(url => url.replace(/\/+$/, '')))]
  return {
    async get(hash) {
      const cached = cache.get(hash)
      if (cached && sha256Of(cached) === hash) return cached
      const failures: string[] = []
      for (const store of stores)
        try {
          const bytes = await download(`${store}/${blobPath(hash)}`)
          if (!bytes) continue
          if (sha256Of(bytes) !== hash) throw new Error('it serves other bytes')
          stores = [...new Set([store, ...stores])] // it probably has the next chunk too
          cache.set(hash, bytes)
          return bytes
        } catch (error) {
          failures.push(`${store}: ${error instanceof Error ? error.message : error}`)
        }
      if (failures.length === 0) return undefined
      throw tryAgainError('list-unread', `no store gave ${blobPath(hash)} (${failures.join('; ')})`, {
        hash,
      })
    },
  }
}

/** Where a stranger reads a network's lists: its public stores, unless it brings its own source. */
export const publicLists = (network: {
  manifest: Parameters<typeof readLists>[0]
  listSource?: ListSource
}): ListSource => network.listSource ?? readLists(network.manifest)

export async function fetchBlob(url: string): Promise<Uint8Array | undefined> {
  const response = await fetch(url, { signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) })
  if (response.ok) return readBody(response, MAX_BLOB_BYTES)
  await response.body?.cancel()
  if (response.status === 404) return undefined
  throw new Error(`HTTP ${response.status}`)
}

function createMemoryCache(): BlobCache {
  const { get, set } = lruCache<Uint8Array>(MAX_CACHED_BYTES)
  return { get, set: (hash, bytes) => set(hash, bytes, bytes.length) }
}
