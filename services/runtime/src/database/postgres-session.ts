/** A schema and its advisory locks, on a direct connection or behind a pooler such as PgBouncer. */
import { type Connection, connect } from './postgres-connection.ts'

export interface Session extends Connection {
  /** Then each statement needs a transaction, since the next one may go to another server process. */
  isPooled: boolean
  /** @param lock what the transaction waits for, as an SQL expression */
  begin(lock?: string): void
  /** Holds a lock until the session ends. */
  tryLock(lock: string): boolean
}

/** PostgreSQL drops a client that vanished within a minute, so that another one can take its place. */
const KEEPALIVE = 'SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3'

const waitFor = (lock: string | undefined) => (lock ? `SELECT pg_advisory_xact_lock(${lock})` : '')
const isTrue = (connection: Connection, call: string) =>
  Boolean(connection.ask(`SELECT ${call} AS got`).rows[0]?.['got'])

/** @throws NexusError `database-unreachable` (retryable) */
export function openSession(url: string, schema: string, options: { maxWaitMs?: number }): Session {
  const connection = connect(url, options)
  const { rows, announcedPid } = connection.ask('SELECT pg_backend_pid() AS pid')
  if (rows[0]?.['pid'] !== announcedPid) return pooled(connection, schema, () => connect(url, options))
  connection.ask(`SET client_min_messages = warning; SET search_path = "${schema}"; ${KEEPALIVE}`)
  return {
    ...connection,
    isPooled: false,
    begin: lock => void connection.ask(`BEGIN; ${waitFor(lock)}`),
    tryLock: lock => isTrue(connection, `pg_try_advisory_lock(${lock})`),
  }
}

/**
 * A pooler may hand a server process, with its settings and session locks, to another client after each transaction. So settings are
 * local, and a second connection holds the locks in a transaction that stays open. That one has no snapshot, and holds up no vacuum.
 */
function pooled(connection: Connection, schema: string, connectAgain: () => Connection): Session {
  let locks: Connection | undefined
  function close(): void {
    connection.close()
    locks?.close()
  }
  /** Without its locks the session is over, and without the session its locks must go. */
  const closingIfLost = <T>(work: () => T): T => {
    try {
      return work()
    } finally {
      if (isLost()) close()
    }
  }
  const isLost = () => connection.isLost() || (locks?.isLost() ?? false)
  const ask: Connection['ask'] = (sql, values) =>
    closingIfLost(() => (locks?.isLost() ? locks : connection).ask(sql, values))
  return {
    isPooled: true,
    ask,
    isLost,
    close,
    begin(lock) {
      ask(`BEGIN; SET LOCAL client_min_messages = warning; SET LOCAL search_path = "${schema}"; ${waitFor(lock)}`)
      closingIfLost(() => locks?.ask('SELECT 1'))
    },
    tryLock: lock =>
      closingIfLost(() => {
        if (isLost()) ask('SELECT 1') // throws the reason
        if (!locks) {
          locks = connectAgain()
          locks.ask('BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL idle_in_transaction_session_timeout = 0')
        }
        return isTrue(locks, `pg_try_advisory_xact_lock(${lock})`)
      }),
  }
}
