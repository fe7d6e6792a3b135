import { blobPath } from '@nexus/cover/runs/stores'
import type { PublishConfig } from '@nexus/evidence/relayer/publish/config'
import { type CopierDeps, createCopier, RECHECK_MS } from '@nexus/evidence/relayer/publish/copier'
import type { Hex } from '@nexus/kit/canonical'
import type { Blobs } from './blobs.ts'
import { BLOB_TYPE } from './protocol.ts'

/** Copies an operator's lists to its public store, as its relayer copies the packs. @returns one pass of a loop */
export function createListPublisher(deps: CopierDeps, blobs: Blobs, config: PublishConfig) {
  const { database, clock } = deps
  const toJob = ({ hash }: { hash: Hex }) => ({
    name: blobPath(hash),
    contentType: BLOB_TYPE,
    version: hash,
    read: () => blobs.read(hash),
  })
  return createCopier(deps, config, {
    async list({ destination }) {
      const due = database.all<{ hash: Hex }>(
        `SELECT hash FROM list_blobs LEFT JOIN published ON name = 'lists/' || hash AND destination = ?
         WHERE name IS NULL OR checked_at_ms < ? ORDER BY name IS NOT NULL`,
        destination,
        clock.nowMs() - RECHECK_MS,
      )
      const first = database.all<{ hash: Hex }>('SELECT hash FROM list_blobs ORDER BY hash LIMIT 1')
      return { hourly: first.map(toJob), weekly: due.filter(({ hash }) => hash !== first[0]?.hash).map(toJob) }
    },
  })
}
