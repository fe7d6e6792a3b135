import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import type { State } from '../state.ts'
import { type Bucket, storeFailure } from './client.ts'
import type { BucketLedger } from './ledger.ts'

export interface AuditDeps {
  clock: Pick<Clock, 'nowMs'>
  database: Pick<Store, 'atomically'>
  state: Pick<State, 'cursor' | 'setCursor'>
  bucket: Pick<Bucket, 'list'>
  ledger: BucketLedger
  url: string
  /** Some packs must be read to see whether they are whole. */
  onDoubt(): void
}

const AUDIT_EVERY_MS = 7 * 86_400_000
const PACK_NAME = /^0x[0-9a-f]{64}\.zip$/
/** Sorts after every aepId. */
const END = '0y'

/** Compares the bucket's listing with the ledger once a week, one page per step. It downloads nothing. */
export function createAudit({ clock, database, state, bucket, ledger, url, onDoubt }: AuditDeps) {
  const cursor = `bucket-audit:${url}`
  let after = ''
  let hasDoubts = false
  const isDue = () => {
    const auditedAtMs = state.cursor(cursor) ?? -1
    return auditedAtMs < 0 || clock.nowMs() - auditedAtMs >= AUDIT_EVERY_MS
  }
  return {
    isDue,
    restart(): void {
      after = ''
      state.setCursor(cursor, -1)
    },
    async step(): Promise<void> {
      const { objects, isLast } = await bucket.list('0x', after)
      const last = isLast ? END : (objects.at(-1)?.name ?? '')
      if (last <= after) throw storeFailure('the bucket does not list its objects in order')
      const packs = objects.filter(({ name }) => PACK_NAME.test(name))
      const listed = new Map(packs.map(one => [one.name.replace('.zip', '') as Hex, one])) // it has the pattern
      database.atomically(() => {
        for (const entry of ledger.between(after, last)) {
          const object = listed.get(entry.aepId)
          listed.delete(entry.aepId)
          if (entry.state !== 'whole' || (object?.bytes === entry.bytes && object.etag === entry.etag)) continue
          ledger.record({ ...entry, state: 'unchecked' })
          hasDoubts = true
        }
        // These were copied in, or the database was restored. With an entry they are counted, and pruned in time.
        for (const [aepId, { bytes, etag }] of listed)
          if (!ledger.find(aepId)) ledger.record({ aepId, state: 'unchecked', bytes, etag, sha256: null })
        if (isLast) state.setCursor(cursor, clock.nowMs())
      })
      after = isLast ? '' : last
      if (isLast && hasDoubts) onDoubt()
      if (isLast) hasDoubts = false
    },
  }
}
