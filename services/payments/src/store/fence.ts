import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import { FENCE, fenceIn, type Store } from '@nexus/runtime/database/sqlite'

/** The releases before the book know one fence at most. */
const BOOK_FENCE = 2 * FENCE

const readVersion = (store: Store, place: string): number =>
  Number(
    store.get(
      isPostgresUrl(place) ? 'SELECT max(done) AS user_version FROM nexus_migrations' : 'PRAGMA user_version',
    )?.['user_version'],
  )

export const isFenced = (store: Store, place: string): boolean => fenceIn(readVersion(store, place)) >= BOOK_FENCE

/** Shuts the releases before the book out of a database. */
export function fence(store: Store, place: string): void {
  const version = readVersion(store, place)
  const missing = BOOK_FENCE - fenceIn(version)
  if (missing <= 0) return
  if (isPostgresUrl(place)) store.run('UPDATE nexus_migrations SET done = done - ?', missing)
  else store.run(`PRAGMA user_version = ${version - missing}`)
}
