/** What an SQLite database needs when several processes of one computer use it. */
import { hash } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import type { DatabaseSync } from 'node:sqlite'
import { tryAgainError } from '@nexus/kit/errors'
import { isBusy, storeProblem } from './sqlite-errors.ts'
import { openSqliteFile } from './sqlite-file.ts'
import type { Store } from './store.ts'

/** How long a writer waits for another's transaction, such as the import of a long list. */
const BUSY_MS = 60_000
const RETRY_MS = 20
const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS)

export const hasWal = (db: DatabaseSync): boolean => db.prepare('PRAGMA journal_mode').get()?.['journal_mode'] === 'wal'

/** With a write-ahead log, readers wait for nobody. */
export function share(db: DatabaseSync): void {
  db.exec(`PRAGMA busy_timeout=${BUSY_MS}`)
  for (const deadline = performance.now() + BUSY_MS; ;) {
    try {
      db.exec('PRAGMA journal_mode=WAL')
      break
    } catch (error) {
      // SQLite does not wait when two processes change the mode at once.
      if (!isBusy(error) || performance.now() > deadline) throw error
      pause()
    }
  }
  db.exec('PRAGMA synchronous=FULL; PRAGMA foreign_keys=ON; PRAGMA temp_store=MEMORY; PRAGMA secure_delete=ON')
}

/** A claim is the lock on an empty file, so it ends with its process. The file stays: deleting it would let two processes lock one name. */
export function createClaims(file: string) {
  const held = new Map<string, DatabaseSync>()
  return {
    claim(work: string): boolean {
      if (held.has(work)) return true
      mkdirSync(`${file}-claims`, { recursive: true, mode: 0o700 })
      const lock = openSqliteFile(path.join(`${file}-claims`, hash('sha256', work).slice(0, 32)), {
        timeout: RETRY_MS,
      })
      try {
        lock.exec('PRAGMA journal_mode=MEMORY; BEGIN IMMEDIATE')
      } catch (error) {
        lock.close()
        if (isBusy(error)) return false
        throw error
      }
      held.set(work, lock)
      return true
    },
    release(): void {
      for (const lock of held.values()) lock.close()
      held.clear()
    },
  }
}

/** Empties the write-ahead log, which has earlier versions of rows. It cannot run in a transaction. @throws NexusError `store-in-use` */
export function truncateWal(store: Store): void {
  // While another process makes a checkpoint, SQLite does not wait.
  for (const deadline = performance.now() + BUSY_MS; store.get('PRAGMA wal_checkpoint(TRUNCATE)')?.['busy'] === 1;) {
    if (performance.now() > deadline)
      throw tryAgainError(
        'store-in-use',
        'another process keeps reading the database, so erased rows stay in its log: stop all that use it, and start them again',
      )
    pause()
  }
}

/** Copies a shared database as it is at one moment, while others write. */
export function copyShared(file: string, copy: string): void {
  let db: DatabaseSync | undefined
  try {
    db = openSqliteFile(file, { timeout: BUSY_MS })
    db.prepare('VACUUM INTO ?').run(copy)
  } catch (cause) {
    throw storeProblem(file, cause)
  } finally {
    db?.close()
  }
}
