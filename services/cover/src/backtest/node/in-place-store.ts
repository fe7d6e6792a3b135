import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { verificationError } from '@nexus/kit/errors'
import type { BatchStore } from '../history/station-store.ts'
import { fileStore } from './file-store.ts'

/** So many bytes are compared at once. The first row stands within them. */
const BLOCK = 1_048_576
/** So many bytes of the first batch show where it stands in the file. */
const SOUGHT = 4_096

/** Tables of stations outlive the call that made them, and none of their readers is known to be the last. */
const unused = new FinalizationRegistry<number>(closeSync)

/**
 * Leaves the rows of a table in its own file, for as long as sorting by station changes nothing. From the first batch that differs from
 * the file, it keeps them in a temporary one.
 * @throws NexusError `no-temporary-space`, `history-changed`
 */
export function inPlaceStore(path: string): BatchStore {
  const file = openSync(path, 'r')
  const opened = fstatSync(file)
  const block = Buffer.alloc(BLOCK)
  const readBlock = (position: number, length: number) => block.subarray(0, readSync(file, block, 0, length, position))
  /** Where the first batch stands in the file, and how many bytes have followed it there. */
  let [start, size] = [-1, 0]
  let others: BatchStore | null = null

  function comesNext(bytes: Uint8Array): boolean {
    if (size === 0) start = readBlock(0, BLOCK).indexOf(bytes.subarray(0, SOUGHT))
    for (let at = 0; at < bytes.length; at += BLOCK) {
      const part = bytes.subarray(at, at + BLOCK)
      if (start < 0 || !readBlock(start + size + at, part.length).equals(part)) return false
    }
    return true
  }

  function readInPlace(position: number, length: number): Uint8Array {
    const bytes = new Uint8Array(length)
    const read = readSync(file, bytes, 0, length, start + position)
    const now = fstatSync(file)
    if (read === length && now.size === opened.size && now.mtimeMs === opened.mtimeMs) return bytes
    throw verificationError('history-changed', `${path} has changed while it was read: run the command again`, {
      file: path,
    })
  }

  const store: BatchStore = {
    append(bytes) {
      if (others === null && comesNext(bytes)) {
        size += bytes.length
        return size - bytes.length
      }
      others ??= fileStore()
      return size + others.append(bytes)
    },
    read(extents) {
      const pieces: Uint8Array[] = []
      let n = 0
      for (; (extents[n] ?? size) < size; n += 2) pieces.push(readInPlace(extents[n] ?? 0, extents[n + 1] ?? 0))
      const later = extents.slice(n).map((value, at) => (at % 2 === 0 ? value - size : value))
      return later.length > 0 && others ? [...pieces, ...others.read(later)] : pieces
    },
  }
  unused.register(store, file)
  return store
}
