/** What a keeper remembers of its mirrors. The two chains decide what is due, so losing it only resets the day's budget. */
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'

/** For the keeper's own database, after `tasksMigration`. Times are those of the keeper's own chain, in unix seconds. */
export const mirrorsMigration = `
  CREATE TABLE bridge_fees (key TEXT PRIMARY KEY, outbox TEXT NOT NULL, wei TEXT NOT NULL, at INTEGER NOT NULL) STRICT;
  -- Verified signatures only. They outlive the store of an operator that has left.
  CREATE TABLE witnesses (
    digest TEXT NOT NULL, operator TEXT NOT NULL, signature TEXT NOT NULL, PRIMARY KEY (digest, operator)
  ) STRICT;
  CREATE TABLE mirrors (outbox TEXT PRIMARY KEY, accepted INTEGER NOT NULL) STRICT;
`

/** Returns the bridge's fee that a call pays, or undefined for other calls. */
export function bridgeFeeOf(store: Store, key: string): bigint | undefined {
  const row = store.get<{ wei: string }>('SELECT wei FROM bridge_fees WHERE key = ?', key)
  return row && BigInt(row.wei)
}

/** Notes the fee of a call before it is queued. It counts as spent while the call is under way, and if it succeeds. */
export function noteBridgeFee(store: Store, fee: { key: string; outbox: Hex; wei: bigint; at: number }): void {
  store.run('INSERT OR REPLACE INTO bridge_fees VALUES (?, ?, ?, ?)', fee.key, fee.outbox, `${fee.wei}`, fee.at)
  store.run(
    `DELETE FROM bridge_fees WHERE at <= ? AND key NOT IN (SELECT key FROM steps)
       AND key NOT IN (SELECT key FROM calls WHERE state IN ('queued', 'sent', 'mined'))`,
    fee.at - DAY,
  )
}

/** Sums the fees of the last 24 hours, with those of calls that are under way. */
export const sumBridgeFees = (store: Store, outbox: Hex, now: number): bigint =>
  store
    .all<{ wei: string }>(
      `SELECT wei FROM bridge_fees JOIN calls USING (key)
       WHERE outbox = ? AND (state IN ('queued', 'sent') OR (success = 1 AND at > ?))`,
      outbox,
      now - DAY,
    )
    .reduce((sum, { wei }) => sum + BigInt(wei), 0n)

/** Returns how many entries the mirror had accepted when its chain was last read. */
export const acceptedOf = (store: Store, outbox: Hex): number =>
  store.get<{ accepted: number }>('SELECT accepted FROM mirrors WHERE outbox = ?', outbox)?.accepted ?? 0

export const noteAccepted = (store: Store, outbox: Hex, accepted: number): void =>
  void store.run('INSERT OR REPLACE INTO mirrors VALUES (?, ?)', outbox, accepted)
