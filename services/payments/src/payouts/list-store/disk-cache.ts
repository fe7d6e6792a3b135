import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { BlobCache } from '@nexus/cover/runs/stores'

/** The reader checks each hash, so a file that was cut off or cannot be written costs only a download. */
export const openDiskCache = (folder: string): BlobCache => ({
  get(hash) {
    try {
      return new Uint8Array(readFileSync(path.join(folder, hash)))
    } catch {
      return undefined
    }
  },
  set(hash, bytes) {
    try {
      mkdirSync(folder, { recursive: true })
      writeFileSync(path.join(folder, hash), bytes)
    } catch {
      // It is fetched again.
    }
  },
})
