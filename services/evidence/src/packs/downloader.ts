/** The downloader of commands: it waits, tries again, continues and caches. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { defaultCacheFolder, openDownloadCache } from './download-cache.ts'
import { downloadFile } from './download-file.ts'
import { type Document, type DownloadOptions, download } from './http.ts'
import { MAX_INPUT_BYTES } from './limits.ts'
import { allPages } from './paging.ts'
import { OF_COMMANDS } from './transfer.ts'

export type { Progress } from './transfer.ts'

const MAX_FILE_BYTES = 32 * 2 ** 30

export interface DownloaderOptions
  extends Pick<DownloadOptions, 'rules' | 'login' | 'onProgress' | 'timer' | 'resolve'> {
  fetch?: typeof globalThis.fetch | undefined
  /** Null: no cache. Default: the user's, unless the caller has a `fetch` of its own. */
  cacheFolder?: string | null | undefined
}

export interface GetOptions extends Pick<DownloadOptions, 'range' | 'immutable'> {
  headers?: Readonly<Record<string, string>> | undefined
  maxBytes?: number | undefined
}

/** All throw NexusError `source-refused`, with `details.status`, or `source-unavailable` after the last try. */
export interface Downloader {
  get(url: string, options?: GetOptions): Promise<Document>
  /** Sends JSON. It is sent again only after a 429. */
  post(url: string, json: unknown): Promise<Document>
  /** All pages of an answer; most have one. */
  pages(url: string, options?: Pick<GetOptions, 'headers' | 'maxBytes'>): Promise<readonly Document[]>
  /** @returns the path of a file that the caller must not change */
  file(url: string, options?: Pick<GetOptions, 'immutable' | 'maxBytes'>): Promise<string>
}

const cacheFolderOf = ({ cacheFolder, fetch = globalThis.fetch }: DownloaderOptions): string | null =>
  cacheFolder !== undefined ? cacheFolder : fetch === globalThis.fetch ? defaultCacheFolder() : null

/** How commands download, unlike services. */
export function commandOptions(options: DownloaderOptions) {
  const folder = cacheFolderOf(options)
  const cache = folder === null ? undefined : openDownloadCache(folder)
  return { patience: OF_COMMANDS, isSlowAllowed: true, cache, onProgress: options.onProgress }
}

export function createDownloader(options: DownloaderOptions = {}): Downloader {
  const { fetch = globalThis.fetch, login, rules } = options
  const clock = { nowSeconds: () => Math.floor(Date.now() / 1000) }
  const shared = { ...options, ...commandOptions(options), fetch, clock, timeoutMs: 60_000, bytesBefore: 0 }

  async function get(url: string, own: GetOptions & { body?: string } = {}, bytesBefore = 0): Promise<Document> {
    const { headers = {}, maxBytes = MAX_INPUT_BYTES, range, immutable, body } = own
    const answer = await download({ url, headers }, { ...shared, maxBytes, range, immutable, body, bytesBefore })
    if (answer.kind === 'refused') throw answer.error
    return answer
  }

  return {
    get: (url, own) => get(url, own),
    post: (url, json) => get(url, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(json) }),
    async pages(url, own) {
      let bytes = 0
      const page = async (address: string) => {
        const document = await get(address, own, bytes)
        bytes += document.bytes.length
        return document
      }
      return allPages(await page(url), page, rules?.paging)
    },
    file(url, { immutable = false, maxBytes = MAX_FILE_BYTES } = {}) {
      const folder = (login ? null : cacheFolderOf(options)) ?? temporaryFolder()
      return downloadFile(url, folder, { ...shared, maxBytes, immutable })
    },
  }
}

let temporary: string | undefined

/** For files that are not cached. They last as long as the process. */
function temporaryFolder(): string {
  if (temporary !== undefined) return temporary
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-downloads-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  temporary = folder
  return folder
}
