import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'

/** `sha256` is of the bytes last written or verified, and NULL for an object that was only listed. */
export const bucketPacksMigration = `
  CREATE TABLE bucket_packs (
    bucket TEXT NOT NULL, aep_id TEXT NOT NULL, state TEXT NOT NULL, bytes INTEGER NOT NULL, etag TEXT NOT NULL, sha256 TEXT,
    PRIMARY KEY (bucket, aep_id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX bucket_packs_discarded ON bucket_packs (bucket) WHERE state = 'discarded';
`

export interface BucketEntry {
  aepId: Hex
  /** An `unchecked` object is read before it counts as whole. A `discarded` one waits for its deletion. */
  state: 'whole' | 'unchecked' | 'discarded'
  bytes: number
  etag: string
  sha256: Hex | null
}

const COLUMNS = 'aep_id AS aepId, state, bytes, etag, sha256'

export type BucketLedger = ReturnType<typeof openBucketLedger>

/** What the relayer knows of its bucket, so that it need not ask. The bucket stays the truth: a lost entry costs one download. */
export function openBucketLedger(database: Store, bucket: string) {
  return {
    find: (aepId: Hex) =>
      database.get<BucketEntry>(`SELECT ${COLUMNS} FROM bucket_packs WHERE bucket = ? AND aep_id = ?`, bucket, aepId),
    /** Entries after one ID, up to and with another. */
    between: (after: string, upTo: string) =>
      database.all<BucketEntry>(
        `SELECT ${COLUMNS} FROM bucket_packs WHERE bucket = ? AND aep_id > ? AND aep_id <= ?`,
        bucket,
        after,
        upTo,
      ),
    discarded: (after: string, limit: number) =>
      database.all<BucketEntry>(
        `SELECT ${COLUMNS} FROM bucket_packs INDEXED BY bucket_packs_discarded
         WHERE bucket = ? AND state = 'discarded' AND aep_id > ? ORDER BY aep_id LIMIT ?`,
        bucket,
        after,
        limit,
      ),
    record({ aepId, state, bytes, etag, sha256 }: BucketEntry): void {
      database.run(
        'INSERT OR REPLACE INTO bucket_packs VALUES (?, ?, ?, ?, ?, ?)',
        bucket,
        aepId,
        state,
        bytes,
        etag,
        sha256,
      )
    },
    remove(aepId: Hex): void {
      database.run('DELETE FROM bucket_packs WHERE bucket = ? AND aep_id = ?', bucket, aepId)
    },
    totals: () =>
      database.get<{ packs: number; packBytes: number }>(
        `SELECT count(*) AS packs, coalesce(sum(bytes), 0) AS packBytes FROM bucket_packs WHERE bucket = ? AND bytes > 0`,
        bucket,
      ) ?? { packs: 0, packBytes: 0 },
  }
}
