/**
 * Two packs with one number cost a member its bond, and a database from a backup has forgotten the numbers signed since. No pack that
 * the registry could take had a number above the chain's time. So such a member signs only numbers above the time of its restart.
 */
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { OUTDATED_ID } from '@nexus/runtime/backup/restored'
import type { Store } from '@nexus/runtime/database/sqlite'

/** In place of a feed: every number up to this row's counts as used. */
const ALL_FEEDS = '*'

/** In place of a feed: the row that says where and by which transaction PostgreSQL wrote it. */
const STAMP = 'stamp'

const retire = (store: Store, chainSeconds: number) =>
  store.run("INSERT OR IGNORE INTO signed_answers VALUES (?, ?, '')", ALL_FEEDS, chainSeconds)

/** Call it before a member signs anything. @returns whether its database had come from a backup */
export function retireForgottenSequences(store: Store, chainSeconds: number, isPostgres = false): boolean {
  if (isPostgres) return retireInPostgres(store, chainSeconds)
  if (store.get('PRAGMA application_id')?.['application_id'] !== OUTDATED_ID) return false
  retire(store, chainSeconds)
  store.run('PRAGMA application_id = 0')
  return true
}

/** A recovery to a point in time, or a promoted standby, starts a new timeline. Empty on a server that does not tell. */
function readTimeline(store: Store): string {
  const sql = "SELECT system_identifier || '/' || timeline_id AS id FROM pg_control_system(), pg_control_checkpoint()"
  try {
    return store.get<{ id: string }>(sql)?.id ?? ''
  } catch (error) {
    if (error instanceof NexusError && error.exitCode === ExitCode.tryAgain) throw error
    return ''
  }
}

/** A dump has the stamp's values, but the row's `xmin` is then that of the transaction that loaded it. */
function retireInPostgres(store: Store, chainSeconds: number): boolean {
  const timeline = readTimeline(store)
  const stamp = store.get<{ sequence: number; writer: string; aep_id: string }>(
    'SELECT sequence, xmin::text AS writer, aep_id FROM signed_answers WHERE feed_id = ?',
    STAMP,
  )
  if (stamp?.aep_id === timeline && `${stamp.sequence}` === stamp.writer) return false
  store.atomically(() => {
    if (stamp) retire(store, chainSeconds)
    store.run('DELETE FROM signed_answers WHERE feed_id = ?', STAMP)
    store.run('INSERT INTO signed_answers VALUES (?, txid_current() % 4294967296, ?)', STAMP, timeline) // xmin has 32 bits
  })
  return stamp !== undefined
}

export const isRetiredSequence = (store: Store, sequence: number): boolean =>
  store.get('SELECT sequence FROM signed_answers WHERE feed_id = ? AND sequence >= ?', ALL_FEEDS, sequence) !==
  undefined
