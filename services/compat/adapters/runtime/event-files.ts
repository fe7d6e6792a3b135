import { createHash } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import { gunzip, gzip } from 'node:zlib'
import { temporaryName } from '@nexus/kit/durable'
import type { CacheEntry, EventStore } from '@nexus/runtime/event-cache'

/** Entries of endpoints and filters that nobody uses any more are deleted after this time. */
const MAX_UNUSED_MS = 90 * 86_400_000
/** Entries, and what a killed process left of one. The folder may have other files too. */
const OWN_FILE = /^\.?[0-9a-f]{64}\.json\.gz(\.[0-9a-f]+\.tmp)?$/

/**
 * Keeps each entry of the event cache in a file. A file is replaced by a rename, so processes need no lock, and gzip's checksum
 * reveals a damaged one.
 * @param onUnwritable called at the first write that fails
 */
export function eventFiles(folder: string, onUnwritable: (error: Error) => void): EventStore {
  const fileOf = (key: string) => path.join(folder, `${createHash('sha256').update(key).digest('hex')}.json.gz`)
  let hasFailed = false
  let eviction: Promise<void> | undefined
  return {
    async get(key) {
      const file = fileOf(key)
      const text = await promisify(gunzip)(await readFile(file))
      const now = new Date()
      await utimes(file, now, now).catch(() => undefined) // a read-only cache is still of use
      return JSON.parse(text.toString()) as CacheEntry // the checksum shows that `set` wrote it
    },
    async set(key, entry) {
      const file = fileOf(key)
      const temporary = temporaryName(file)
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 })
        await writeFile(temporary, await promisify(gzip)(JSON.stringify(entry), { level: 1 }), { mode: 0o600 })
        await rename(temporary, file)
      } catch (error) {
        if (!hasFailed) onUnwritable(error as Error)
        hasFailed = true
        await rm(temporary, { force: true })
        throw error
      }
      eviction ??= evict(folder)
      await eviction
    },
  }
}

async function evict(folder: string): Promise<void> {
  const names = (await readdir(folder)).filter(name => OWN_FILE.test(name))
  await Promise.allSettled(
    names.map(async name => {
      const file = path.join(folder, name)
      if (Date.now() - (await stat(file)).mtimeMs > MAX_UNUSED_MS) await rm(file)
    }),
  )
}
