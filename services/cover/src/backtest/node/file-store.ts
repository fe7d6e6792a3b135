import { randomUUID } from 'node:crypto'
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import type { BatchStore } from '../history/station-store.ts'

/** Tables of stations outlive the call that made them, and none of their readers is known to be the last. */
const unused = new FinalizationRegistry<number>(closeSync)

/**
 * Keeps the rows of a large table in a temporary file. The file has no name, so nothing stays behind, however the process ends.
 * @throws NexusError `no-temporary-space`
 */
export function fileStore(): BatchStore {
  const file = writing(() => {
    const path = join(tmpdir(), `nexus-stations-${randomUUID()}`)
    const opened = openSync(path, 'wx+', 0o600)
    unlinkSync(path)
    return opened
  })
  let size = 0
  const store: BatchStore = {
    append(bytes) {
      const position = size
      writing(() => {
        for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at, bytes.length - at, position + at)
      })
      size += bytes.length
      return position
    },
    read(extents) {
      const bytes = new Uint8Array(extents.reduce((sum, value, n) => sum + (n % 2) * value, 0))
      for (let n = 0, at = 0; n < extents.length; n += 2) {
        const [position = 0, length = 0] = [extents[n], extents[n + 1]]
        if (readSync(file, bytes, at, length, position) < length) throw new Error('the temporary file is too short')
        at += length
      }
      return [bytes]
    },
  }
  unused.register(store, file)
  return store
}

function writing<T>(write: () => T): T {
  try {
    return write()
  } catch (cause) {
    throw inputError(
      'no-temporary-space',
      `cannot sort the table by station in ${tmpdir()}: ${(cause as Error).message}. Set TMPDIR to a folder with room for a copy of the table`,
      { folder: tmpdir() },
      cause,
    )
  }
}
