import path from 'node:path'
import type { DatabaseSync } from 'node:sqlite'
import { makeFolder } from '@nexus/kit/durable'
import { watchDisk } from '../files/disk.ts'
import { SQLITE_CORRUPT, storeProblem } from './sqlite-errors.ts'
import { openSqliteFile } from './sqlite-file.ts'
import { createClaims, hasWal, share } from './sqlite-shared.ts'
import type { Store, Value } from './store.ts'

export type { Row, Store, Value } from './store.ts'

/**
 * Subtracted from a database's count of migrations to shut out releases that would misread it. They do not know the fence, start again with the first
 * migration, and fail before they read or change anything.
 */
export const FENCE = 1_000_000
export const fenceIn = (version: number): number => (version < 0 ? Math.ceil(-version / FENCE) * FENCE : 0)

export interface StoreOptions {
  /**
   * `start` lets other processes of this computer use the database too, and `keep` does if it is shared already. Their transactions run one after
   * the other. It is opened often, so not checked for damage each time.
   */
  sharing?: 'start' | 'keep'
  /** Leaves out the check for damage, which reads the whole file. */
  skipsCheck?: boolean
}

/**
 * Opens a database whose every commit is on the disk when it returns (synchronous=FULL) and which this process alone holds:
 * two relayers with one operator's database could sign two roots for one sequence. A rollback journal rather than a WAL: there are
 * no concurrent readers to gain from one, and the state is a single file between transactions.
 * @param migrations applied in order, each once; never edit one that was released
 * @throws NexusError `store-in-use` (retryable) when another process has it open, `store-damaged` when it is no whole database,
 * `store-unusable` when the file cannot be opened or written, `disk-full` (retryable)
 */
export function openStore(
  file: string,
  migrations: readonly string[],
  { sharing, skipsCheck }: StoreOptions = {},
): Store {
  let depth = 0
  /** SQLite gives up a whole transaction on a full disk. What comes after it in the same transaction must fail too. */
  let lost: unknown
  const saying = <T>(work: () => T): T => {
    if (lost !== undefined) throw lost
    try {
      return work()
    } catch (cause) {
      const problem = storeProblem(file, cause)
      if (depth > 0 && !db.isTransaction) lost = problem
      throw problem
    }
  }
  const db = saying(() => {
    if (file !== ':memory:') makeFolder(path.dirname(file))
    return openSqliteFile(file, { timeout: 2_000 })
  })
  let isShared: boolean
  try {
    isShared = sharing === 'start' || (sharing === 'keep' && saying(() => hasWal(db)))
    saying(() => (isShared ? share(db) : take(db)))
    if (!isShared && !skipsCheck) saying(() => requireWhole(db))
  } catch (error) {
    db.close()
    throw error
  }
  const unwatch = file === ':memory:' ? () => {} : watchDisk(path.dirname(file))
  const claims = createClaims(file)
  const statements = new Map<string, ReturnType<DatabaseSync['prepare']>>()
  const prepared = (sql: string) => {
    const known = statements.get(sql)
    if (known) return known
    const statement = db.prepare(sql)
    statements.set(sql, statement)
    return statement
  }
  const store: Store = {
    run: (sql, ...values) => saying(() => ({ changes: Number(prepared(sql).run(...values).changes) })),
    all: <T>(sql: string, ...values: Value[]) => saying(() => prepared(sql).all(...values) as T[]), // rows have the shape of the query
    get: <T>(sql: string, ...values: Value[]) => saying(() => prepared(sql).get(...values) as T | undefined),
    atomically(work) {
      const [begin, end, undo] =
        depth === 0
          ? ['BEGIN IMMEDIATE', 'COMMIT', 'ROLLBACK']
          : ['SAVEPOINT nested', 'RELEASE nested', 'ROLLBACK TO nested; RELEASE nested']
      saying(() => db.exec(begin))
      depth++
      try {
        const result = work()
        saying(() => db.exec(end))
        return result
      } catch (error) {
        if (db.isTransaction) db.exec(undo)
        throw error
      } finally {
        depth--
        if (depth === 0) lost = undefined
      }
    },
    claim: work => !isShared || saying(() => claims.claim(work)),
    close() {
      unwatch()
      claims.release()
      db.close()
    },
  }
  const readVersion = () => store.get<{ user_version: number }>('PRAGMA user_version')?.user_version ?? 0
  const pending = (version: number) => migrations.slice(version + fenceIn(version))
  if (pending(readVersion()).length > 0)
    store.atomically(() => {
      const version = readVersion() // another process may have been first
      if (pending(version).length === 0) return
      for (const sql of pending(version)) saying(() => db.exec(sql))
      saying(() => db.exec(`PRAGMA user_version = ${migrations.length - fenceIn(version)}`))
    })
  return store
}

/** Locks the database for this process. */
function take(db: DatabaseSync): void {
  db.exec(`PRAGMA locking_mode=EXCLUSIVE; PRAGMA journal_mode=DELETE; PRAGMA synchronous=FULL; PRAGMA foreign_keys=ON;
    PRAGMA temp_store=MEMORY; BEGIN EXCLUSIVE; COMMIT`)
}

function requireWhole(db: DatabaseSync): void {
  const found = db.prepare('PRAGMA quick_check(1)').get()?.['quick_check']
  if (found !== 'ok') throw Object.assign(new Error(String(found)), { errcode: SQLITE_CORRUPT })
}
