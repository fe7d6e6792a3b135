import type { Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf, feedSpecSchema } from '@nexus/kit/feed'
import type { Store } from '@nexus/runtime/database/sqlite'
import { contractsMigration } from './contracts.ts'
import type { Drift } from './drift.ts'

export const disputesMigration = `
  -- A reorg can anchor the same root with another report, so the whole report is the key.
  CREATE TABLE anchor_checks (
    aep_id TEXT NOT NULL, feed_id TEXT NOT NULL, header TEXT NOT NULL, contradiction TEXT, PRIMARY KEY (aep_id, feed_id, header)
  ) STRICT;
  CREATE TABLE feed_specs (feed_id TEXT PRIMARY KEY, spec TEXT NOT NULL) STRICT;
  ${contractsMigration};
`

export const gapsMigration = `
  CREATE TABLE gap_snapshots (
    feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, side TEXT NOT NULL, snapshot TEXT NOT NULL,
    PRIMARY KEY (to_s, feed_id, from_s, side)
  ) STRICT;
`

/** What this operator's data said against an anchor. */
export interface Contradiction {
  reason: string
  /** The time of the first data that contradicted it, in unix seconds. */
  dataAt: number
  /** When this operator first saw that. */
  sinceMs: number
  /**
   * `suspected`: our source may be lagging. `revised`, `filled`: the publisher may have changed its data, or filled a gap, after the
   * anchor. `overrated`: the value is ours, but its level is higher.
   */
  verdict: 'suspected' | 'false' | 'revised' | 'filled' | 'overrated'
  /** Our own level, if the anchor is overrated. */
  eql?: number
  /** Our own value, scaled, if the anchor may be revised and differs in nothing else. */
  value?: string | undefined
  /** For a repeating feed that this operator first read more than an hour after the anchor. */
  drift?: Drift | undefined
  /** Whether the signers' pack is here, or this operator is still waiting for it. Only set with `drift`. */
  isPackShown?: boolean | undefined
  /** Its window is no period of its repeating feed, and no cover is sold on it. Its value was not compared. */
  isOffPeriod?: boolean | undefined
}

/** The results of comparisons. They outlast a restart: what a source said before a revision cannot be asked again. */
export function openLedger(store: Store) {
  const save = (aepId: Hex, contradiction: string | null) =>
    void store.run(
      'INSERT OR REPLACE INTO anchor_checks SELECT aep_id, feed_id, header, ? FROM anchors WHERE aep_id = ?',
      contradiction,
      aepId,
    )
  return {
    /** The anchors that this operator has not agreed with, oldest first. */
    unconfirmed: (): Hex[] =>
      store
        .all<{ aep_id: Hex }>(
          `SELECT aep_id FROM anchors LEFT JOIN anchor_checks AS checks USING (aep_id, feed_id, header)
           WHERE checks.rowid IS NULL OR contradiction IS NOT NULL ORDER BY block_number, sequence`,
        )
        .map(({ aep_id }) => aep_id),
    agree: (aepId: Hex) => save(aepId, null),
    contradict: (aepId: Hex, contradiction: Contradiction) => save(aepId, JSON.stringify(contradiction)),
    /** The anchor is then neither confirmed nor contradicted. */
    withdraw: (aepId: Hex) => void store.run('DELETE FROM anchor_checks WHERE aep_id = ?', aepId),
    contradiction(aepId: Hex): Contradiction | undefined {
      const row = store.get<{ contradiction: string | null }>(
        'SELECT contradiction FROM anchors JOIN anchor_checks USING (aep_id, feed_id, header) WHERE aep_id = ?',
        aepId,
      )
      return row?.contradiction ? JSON.parse(row.contradiction) : undefined
    },
    feed(feedId: Hex): FeedSpec | undefined {
      const row = store.get<{ spec: string }>('SELECT spec FROM feed_specs WHERE feed_id = ?', feedId)
      return row && feedSpecSchema.parse(JSON.parse(row.spec))
    },
    /** A refused pack is deleted, and others may still anchor it. Its feed is kept as long as the record of the refusal. */
    rememberFeed: (feed: FeedSpec) =>
      store.atomically(() => {
        store.run('INSERT OR IGNORE INTO feed_specs VALUES (?, ?)', feedIdOf(feed), JSON.stringify(feed))
        store.run('DELETE FROM feed_specs WHERE feed_id NOT IN (SELECT feed_id FROM packs)')
      }),
  }
}
