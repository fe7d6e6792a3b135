/** Lists the readings that this machine has left out, because nobody knows their time. `/devices` shows them under `lost`. */
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Gap } from '../spool.ts'

export const droppedMigration = `CREATE TABLE dropped (
  id INTEGER PRIMARY KEY, device TEXT NOT NULL, after INTEGER NOT NULL, -- the last sequence then
  count INTEGER NOT NULL, fromAt INTEGER NOT NULL, toAt INTEGER NOT NULL, reason TEXT NOT NULL
) STRICT;
CREATE INDEX dropped_device ON dropped (device, after)`

/** They have no place in the history, so the range from `first` to `last` is empty. */
export interface Dropped extends Gap {
  /** How many. */
  dropped: number
  /** The times that they had, which may be wrong, in unix seconds. */
  from: number
  to: number
  reason: string
}

/**
 * Those that are dropped for one reason, with no reading in between, make one entry.
 * @param after the last sequence before them
 */
export function recordDropped(
  store: Store,
  device: Hex,
  after: number,
  times: readonly number[],
  reason: string,
): void {
  if (times.length === 0) return
  const range = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))]
  const values = [device, after, times.length, ...range, reason]
  const extend = `UPDATE dropped SET count = count + ?3, fromAt = min(fromAt, ?4), toAt = max(toAt, ?5)
    WHERE device = ?1 AND after = ?2 AND reason = ?6`
  if (store.run(extend, ...values).changes === 0)
    store.run('INSERT INTO dropped VALUES (NULL, ?, ?, ?, ?, ?, ?)', ...values)
}

export const listDropped = (store: Store, device: Hex): Dropped[] =>
  store.all<Dropped>(
    `SELECT after + 1 AS first, after AS last, count AS dropped, fromAt AS "from", toAt AS "to", reason
     FROM dropped WHERE device = ? ORDER BY id`,
    device,
  )
