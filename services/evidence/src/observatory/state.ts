import type { Hex } from '@nexus/kit/canonical'
import { alertsMigration } from '@nexus/runtime/alerts/journal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { followMigration } from '@nexus/runtime/events/follow'
import { registryMigration } from '@nexus/runtime/evidence-registry/registry'
import { unpaidMigration } from '@nexus/runtime/unpaid/events'
import type { Job } from './config.ts'

/**
 * `waiting` → `sealed` → `anchored` → `final`. `waiting` → `no-index` → `sealed` when the data come later. `sealed` → `sealed` when the pack was
 * not anchored in time, or its sequence went to another one; `anchored` → `sealed` when a dispute has voided the anchor; `final` → `anchored`
 * when a proof has. `out-of-range` is `no-index` for a value that the feed's decimals cannot carry.
 */
export type JobState = 'waiting' | 'no-index' | 'out-of-range' | 'sealed' | 'anchored' | 'final'

export interface JobRecord {
  state: JobState
  /** Of the sealed pack, or of whoever's pack was anchored. */
  aepId: Hex | null
  sequence: number | null
  sealedAtMs: number | null
  nextAttemptAtMs: number
  /** Why nothing could be sealed at the last attempt, one sentence a reason. */
  waitingFor: readonly string[]
}

/** The state of a pack at one relayer. */
export interface Delivery {
  relayer: string
  state: 'pending' | 'taken' | 'refused'
  detail: string | null
}

export const migrations: readonly string[] = [
  followMigration,
  registryMigration,
  `
  CREATE TABLE jobs (
    feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, state TEXT NOT NULL, aep_id TEXT, sequence INTEGER,
    sealed_at_ms INTEGER, next_attempt_at_ms INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (feed_id, from_s, to_s)
  ) STRICT;
  CREATE TABLE deliveries (
    aep_id TEXT NOT NULL, relayer TEXT NOT NULL, state TEXT NOT NULL, detail TEXT, PRIMARY KEY (aep_id, relayer)
  ) STRICT;
  `,
  `ALTER TABLE jobs ADD COLUMN waiting_for TEXT NOT NULL DEFAULT '[]'`,
  unpaidMigration,
  alertsMigration,
  `
  -- Windows of unlisted covers that were counted against the daily limit.
  CREATE TABLE admitted (
    feed_id TEXT NOT NULL, from_s INTEGER NOT NULL, to_s INTEGER NOT NULL, at_ms INTEGER NOT NULL, PRIMARY KEY (feed_id, from_s, to_s)
  ) STRICT;
  CREATE INDEX admitted_at ON admitted (at_ms);
  `,
  `
  -- The periods whose values are published for charts. "day" is the chain's day of the last attempt.
  CREATE TABLE progress (
    path TEXT PRIMARY KEY, followed TEXT NOT NULL, ends_s INTEGER NOT NULL, day INTEGER NOT NULL DEFAULT 0,
    due_ms INTEGER NOT NULL DEFAULT 0, is_over INTEGER NOT NULL DEFAULT 0, lines TEXT NOT NULL DEFAULT '[]'
  ) STRICT;
  `,
]

type JobKey = Pick<Job, 'feedId' | 'window'>

export interface State {
  job(key: JobKey): JobRecord
  /** Another window's pack of this feed that is sealed and not anchored: its sequence comes first. */
  isFeedBusy(key: JobKey): boolean
  /** The highest sequence this observatory has given to a feed. */
  lastSequence(feedId: Hex): number
  /** The pack is the job's from now on, to be delivered to these relayers; durable together. */
  seal(key: JobKey, pack: { aepId: Hex; sequence: number }, relayers: readonly string[], nowMs: number): void
  /** A job whose window is anchored keeps its state. */
  postpone(
    key: JobKey,
    state: 'waiting' | 'no-index' | 'out-of-range',
    untilMs: number,
    waitingFor?: readonly string[],
  ): void
  /** The sealed pack of a job was compared with the source, and will be again. */
  compareAgain(key: JobKey, atMs: number): void
  /** The window is anchored: no more is to be delivered, and the feed is free for its next window. */
  settle(key: JobKey, state: 'anchored' | 'final', aepId: Hex): void
  /** Jobs whose pack is sealed and not anchored. */
  sealed(): JobKey[]
  /** Gives up a sealed pack, so that the feed is free for other windows. Its sequence is used again if every relayer turned it away. */
  release(key: JobKey, untilMs: number, waitingFor: readonly string[]): void
  deliveries(aepId: Hex): Delivery[]
  setDelivery(aepId: Hex, delivery: Delivery): void
}

interface JobRow {
  state: JobState
  aep_id: Hex | null
  sequence: number | null
  sealed_at_ms: number | null
  next_attempt_at_ms: number
  waiting_for: string
}

export function openState(store: Store): State {
  const keyed = ({ feedId, window }: JobKey) => [feedId, window.from, window.to] as const
  const where = 'feed_id = ? AND from_s = ? AND to_s = ?'
  return {
    job(key) {
      const row = store.get<JobRow>(`SELECT * FROM jobs WHERE ${where}`, ...keyed(key))
      if (!row)
        return { state: 'waiting', aepId: null, sequence: null, sealedAtMs: null, nextAttemptAtMs: 0, waitingFor: [] }
      return {
        state: row.state,
        aepId: row.aep_id,
        sequence: row.sequence,
        sealedAtMs: row.sealed_at_ms,
        nextAttemptAtMs: row.next_attempt_at_ms,
        waitingFor: JSON.parse(row.waiting_for) as string[],
      }
    },
    isFeedBusy: ({ feedId, window }) =>
      store.get(
        `SELECT 1 FROM jobs WHERE feed_id = ? AND state = 'sealed' AND NOT (from_s = ? AND to_s = ?)`,
        feedId,
        window.from,
        window.to,
      ) !== undefined,
    lastSequence: feedId =>
      store.get<{ n: number }>('SELECT coalesce(max(sequence), 0) AS n FROM jobs WHERE feed_id = ?', feedId)?.n ?? 0,
    seal: (key, { aepId, sequence }, relayers, nowMs) =>
      store.atomically(() => {
        store.run(
          `INSERT INTO jobs (feed_id, from_s, to_s, state, aep_id, sequence, sealed_at_ms) VALUES (?, ?, ?, 'sealed', ?, ?, ?)
           ON CONFLICT DO UPDATE SET state = 'sealed', aep_id = excluded.aep_id, sequence = excluded.sequence,
             sealed_at_ms = excluded.sealed_at_ms, next_attempt_at_ms = 0, waiting_for = '[]'`,
          ...keyed(key),
          aepId,
          sequence,
          nowMs,
        )
        for (const relayer of relayers)
          store.run(
            `INSERT INTO deliveries (aep_id, relayer, state) VALUES (?, ?, 'pending') ON CONFLICT DO NOTHING`,
            aepId,
            relayer,
          )
      }),
    postpone: (key, state, untilMs, waitingFor = []) =>
      void store.run(
        `INSERT INTO jobs (feed_id, from_s, to_s, state, next_attempt_at_ms, waiting_for) VALUES (?, ?, ?, ?, ?, ?)
         ON CONFLICT DO UPDATE SET next_attempt_at_ms = excluded.next_attempt_at_ms, waiting_for = excluded.waiting_for,
           state = CASE WHEN jobs.state IN ('anchored', 'final') THEN jobs.state ELSE excluded.state END`,
        ...keyed(key),
        state,
        untilMs,
        JSON.stringify(waitingFor),
      ),
    compareAgain: (key, atMs) =>
      void store.run(`UPDATE jobs SET next_attempt_at_ms = ? WHERE ${where}`, atMs, ...keyed(key)),
    settle: (key, state, aepId) =>
      void store.run(
        `INSERT INTO jobs (feed_id, from_s, to_s, state, aep_id) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT DO UPDATE SET state = excluded.state, aep_id = excluded.aep_id`,
        ...keyed(key),
        state,
        aepId,
      ),
    sealed: () =>
      store
        .all<{ feed_id: Hex; from_s: number; to_s: number }>(`SELECT * FROM jobs WHERE state = 'sealed'`)
        .map(row => ({ feedId: row.feed_id, window: { from: row.from_s, to: row.to_s } })),
    release: (key, untilMs, waitingFor) =>
      store.atomically(() => {
        const aepId = store.get<JobRow>(`SELECT * FROM jobs WHERE ${where}`, ...keyed(key))?.aep_id ?? ''
        const maybeSigned = store.get(`SELECT 1 FROM deliveries WHERE aep_id = ? AND state <> 'refused'`, aepId)
        store.run('DELETE FROM deliveries WHERE aep_id = ?', aepId)
        store.run(
          `UPDATE jobs SET state = 'waiting', aep_id = NULL, sequence = ${maybeSigned ? 'sequence' : 'nullif(sequence - 1, 0)'},
             next_attempt_at_ms = ?, waiting_for = ? WHERE ${where}`,
          untilMs,
          JSON.stringify(waitingFor),
          ...keyed(key),
        )
      }),
    deliveries: aepId =>
      store.all<Delivery & Record<string, never>>(
        'SELECT relayer, state, detail FROM deliveries WHERE aep_id = ? ORDER BY relayer',
        aepId,
      ),
    setDelivery: (aepId, { relayer, state, detail }) =>
      void store.run(
        'UPDATE deliveries SET state = ?, detail = ? WHERE aep_id = ? AND relayer = ?',
        state,
        detail,
        aepId,
        relayer,
      ),
  }
}

/** No retry is planned further ahead, unless the clock was wrong or a source asked for it. */
const MAX_WAIT_MS = 86_400_000

/** After the clock was set back. */
export function correctJobTimes(store: Store, nowMs: number): void {
  store.run('UPDATE jobs SET sealed_at_ms = ?, next_attempt_at_ms = 0 WHERE sealed_at_ms > ?', nowMs, nowMs)
  store.run('UPDATE jobs SET next_attempt_at_ms = ? WHERE next_attempt_at_ms > ?', nowMs, nowMs + MAX_WAIT_MS)
  store.run('UPDATE admitted SET at_ms = ? WHERE at_ms > ?', nowMs, nowMs)
}

/** Ends the pause of each job that waits for its source. */
export const retryJobsNow = (store: Store): void =>
  void store.run("UPDATE jobs SET next_attempt_at_ms = 1 WHERE state <> 'sealed' AND next_attempt_at_ms > 1")
