/** The heads and chunks that one operator keeps, in its member's database. */
import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { fullestDisk, requireRoom } from '@nexus/runtime/files/disk'
import type { Clock } from '@nexus/runtime/service/clock'

export const listBlobsMigration = `
  CREATE TABLE list_blobs (
    hash TEXT PRIMARY KEY, publisher TEXT NOT NULL, stored_at_ms INTEGER NOT NULL, size INTEGER NOT NULL, bytes BLOB NOT NULL
  ) STRICT;
  CREATE INDEX list_blobs_by_publisher ON list_blobs (publisher, stored_at_ms, size)`

/** A smaller file takes as much on a disk. */
const MIN_SIZE = 4_096

export type Blobs = ReturnType<typeof openBlobs>

export function openBlobs(store: Store, clock: Pick<Clock, 'nowMs'>, maxMegabytesPerDay = 2_000) {
  /** A damaged blob counts as missing, so that it is sent or fetched again. */
  function read(hash: Hex): Uint8Array | undefined {
    const bytes = store.get<{ bytes: Uint8Array }>('SELECT bytes FROM list_blobs WHERE hash = ?', hash)?.bytes
    return bytes && sha256Hex(bytes) === hash ? bytes : undefined
  }

  function requireQuota(publisher: string, size: number): void {
    const today = store.get<{ size: number | null }>(
      'SELECT sum(size) AS size FROM list_blobs WHERE publisher = ? AND stored_at_ms > ?',
      publisher,
      clock.nowMs() - DAY_MS,
    )
    if (Number(today?.size ?? 0) + size <= maxMegabytesPerDay * 1e6) return
    throw tryAgainError(
      'list-quota',
      `${publisher} may store ${maxMegabytesPerDay} MB in a day: wait, or ask the operator to raise lists.maxMegabytesPerDay`,
    )
  }

  return {
    read,
    /** Durable when it returns. @throws NexusError `list-quota`, `disk-full`, both retryable */
    keep(bytes: Uint8Array, publisher: string): void {
      const hash = sha256Hex(bytes)
      if (read(hash)) return
      const size = Math.max(MIN_SIZE, bytes.length)
      requireQuota(publisher, size)
      const disk = fullestDisk()
      if (disk) requireRoom(disk.folder, disk.minFreeBytes)
      store.run(
        `INSERT INTO list_blobs (hash, publisher, stored_at_ms, size, bytes) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (hash) DO UPDATE SET bytes = excluded.bytes`,
        hash,
        publisher,
        clock.nowMs(),
        size,
        bytes,
      )
    },
  }
}
