/**
 * Two packs with one number cost a member its bond, and a database from a backup has forgotten the numbers signed since. No pack that
 * the registry could take had a number above the chain's time. So such a member signs only numbers above the time of its restart.
 */
import { OUTDATED_ID } from '@nexus/runtime/backup/restored'
import type { Store } from '@nexus/runtime/sqlite'

/** In place of a feed: every number up to this row's counts as used. */
const ALL_FEEDS = '*'

/** Call it before a member on SQLite signs anything. @returns whether its database had come from a backup */
export function retireForgottenSequences(store: Store, chainSeconds: number): boolean {
  if (store.get('PRAGMA application_id')?.['application_id'] !== OUTDATED_ID) return false
  store.run("INSERT OR IGNORE INTO signed_answers VALUES (?, ?, '')", ALL_FEEDS, chainSeconds)
  store.run('PRAGMA application_id = 0')
  return true
}

export const isRetiredSequence = (store: Store, sequence: number): boolean =>
  store.get('SELECT sequence FROM signed_answers WHERE feed_id = ? AND sequence >= ?', ALL_FEEDS, sequence) !==
  undefined
