import { blobPath } from '@nexus/cover/runs/stores'
import type { PublishConfig } from '@nexus/evidence/relayer/publish/config'
import { type CopierDeps, createCopier, RECHECK_MS } from '@nexus/evidence/relayer/publish/copier'
import type { Hex } from '@nexus/kit/canonical'
import type { Blobs } from './blobs.ts'
import { BLOB_TYPE } from './protocol.ts'
import type { RateFiles } from './rate-files.ts'

/** Copies an operator's lists and rates to its public store, as its relayer copies the packs. @returns one pass of a loop */
export function createListPublisher(deps: CopierDeps, blobs: Blobs, rates: RateFiles, config: PublishConfig) {
  const { database, clock } = deps
  const toJob = ({ hash }: { hash: Hex }) => ({
    name: blobPath(hash),
    contentType: BLOB_TYPE,
    version: hash,
    read: () => blobs.read(hash),
  })
  const toRateJob = ({ path }: { path: string }) => ({
    name: path,
    contentType: 'application/json',
    version: path,
    read: () => rates.read(path),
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
      const lists = due.filter(({ hash }) => hash !== first[0]?.hash).map(toJob)
      const dueRates = database.all<{ path: string }>(
        'SELECT path FROM rate_files LEFT JOIN published ON name = path AND destination = ? WHERE name IS NULL OR checked_at_ms < ?',
        destination,
        clock.nowMs() - RECHECK_MS,
      )
      return { hourly: first.map(toJob), weekly: [...lists, ...dueRates.map(toRateJob)] }
    },
  })
}
