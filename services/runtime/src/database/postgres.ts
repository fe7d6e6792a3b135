import { tryAgainError } from '@nexus/kit/errors'
import { placeText } from './postgres-connection.ts'
import { openSession, type Session } from './postgres-session.ts'
import { toPostgres } from './postgres-sql.ts'
import { fenceIn, type Row, type Store, type Value } from './sqlite.ts'

export { isPostgresUrl, placeText } from './postgres-connection.ts'

export interface PostgresOptions {
  /** No other process may use the schema at the same time. */
  isAlone?: boolean
  /** For one answer. */
  maxWaitMs?: number
  /** Called when another process has used the schema while this one, which is to have it alone, had no connection. What this one remembers may be outdated. */
  onTakenOver?: (message: string) => void
}

/** The thread stands still while it connects, so it does not try again at each question. */
const RECONNECT_MS = 1_000

/**
 * The same store as `openStore` gives, in a schema of a PostgreSQL database. Statements and migrations are those for SQLite.
 * Several processes can use it at once: their transactions run one after the other, as with SQLite, so each sees what the one before it left.
 * A store that lost its connection gets a new one. The transaction that was under way throws, and may have happened: look before you repeat it.
 * @throws NexusError `database-unreachable`, `store-in-use` (both retryable)
 */
export function openPostgres(
  url: string,
  schema: string,
  migrations: readonly string[],
  options: PostgresOptions = {},
): Store {
  let connection = openSession(url, schema, options)
  let depth = 0
  let hasClaims = false
  let connectAtMs = 0
  let opening: unknown

  const ask: Session['ask'] = (sql, values) => {
    if (connection.isLost() && depth === 0) reconnect()
    if (depth > 0 || !connection.isPooled) return connection.ask(sql, values)
    // A successor starts with that lock, so no statement of this process can follow its start.
    return transact(() => connection.ask(sql, values), options.isAlone ? lockOf('transaction') : undefined)
  }

  function transact<T>(work: () => T, lock: string | undefined): T {
    if (connection.isLost() && depth === 0) reconnect()
    const [end, undo] = depth === 0 ? ['COMMIT', 'ROLLBACK'] : ['RELEASE nested', 'ROLLBACK TO nested; RELEASE nested']
    if (depth === 0) connection.begin(lock)
    else ask('SAVEPOINT nested')
    depth++
    try {
      const result = work()
      ask(end)
      return result
    } catch (error) {
      if (!connection.isLost()) ask(undo)
      throw error
    } finally {
      depth--
    }
  }

  const lockOf = (name: string) => `hashtextextended('${`${schema} ${name}`.replaceAll("'", "''")}', 0)`
  const isLocked = (name: string) => connection.tryLock(lockOf(name))
  const start = () => {
    if (options.isAlone && !isLocked('alone'))
      throw tryAgainError('store-in-use', `another process uses ${schema} in ${placeText(url)}: stop it first`, {
        schema,
      })
  }

  function reconnect(): void {
    // A piece of work that was claimed may have another owner by now.
    if (hasClaims || Date.now() < connectAtMs) return
    const before = connection
    try {
      connection = openSession(url, schema, options)
      start()
      if (options.isAlone && lastOpening() !== opening) {
        const message = `another process has used ${schema} in ${placeText(url)} in the meantime: start this one again`
        options.onTakenOver?.(message)
        throw tryAgainError('store-in-use', message, { schema })
      }
    } catch (error) {
      connection.close()
      connection = before
      connectAtMs = Date.now() + RECONNECT_MS
      throw error
    }
  }

  const lastOpening = () => ask('SELECT max(opening) AS last FROM nexus_openings').rows[0]?.['last']

  let total = 0
  const query = (sql: string, values: readonly Value[]) =>
    ask(toPostgres(sql.replace('total_changes()', `${total}`), values), values)
  const store: Store = {
    run(sql, ...values) {
      const { changes } = query(sql, values)
      total += changes
      return { changes }
    },
    all<T = Row>(sql: string, ...values: Value[]) {
      const { rows } = query(sql, values)
      for (const row of rows) delete row['rowid'] // SQLite has one too, and does not show it
      return rows as T[] // rows have the shape of the query
    },
    get: <T = Row>(sql: string, ...values: Value[]) => store.all<T>(sql, ...values)[0],
    atomically: work => transact(work, lockOf('transaction')),
    claim(work) {
      hasClaims = true
      return isLocked(`work ${work}`)
    },
    close: () => connection.close(),
  }
  try {
    start()
    migrate(connection.ask, store, schema, migrations)
    if (options.isAlone) {
      store.atomically(() => {
        ask('CREATE TABLE IF NOT EXISTS nexus_openings (opening BIGINT NOT NULL)')
        opening = Number(lastOpening() ?? 0) + 1
        ask(`DELETE FROM nexus_openings; INSERT INTO nexus_openings VALUES (${opening})`)
      })
    }
  } catch (error) {
    store.close()
    throw error
  }
  return store
}

function migrate(ask: (sql: string) => { rows: Row[] }, store: Store, schema: string, migrations: readonly string[]) {
  store.atomically(() => {
    ask(`CREATE SCHEMA IF NOT EXISTS "${schema}"; CREATE TABLE IF NOT EXISTS nexus_migrations (done BIGINT NOT NULL)`)
    const version = Number(ask('SELECT coalesce(max(done), 0) AS done FROM nexus_migrations').rows[0]?.['done'])
    const done = version + fenceIn(version)
    for (const sql of migrations.slice(done)) ask(toPostgres(sql))
    if (done < migrations.length) ask(`INSERT INTO nexus_migrations VALUES (${migrations.length - fenceIn(version)})`)
  })
}
