import type { Store } from '@nexus/runtime/database/sqlite'
import { CLOSED_FILE, isClosedFile, ledgerHistory } from './history.ts'
import { recordHandover } from './journal/payments.ts'
import type { Notes } from './notes.ts'

/** What `syncPayments` keeps in place of folders. No table has a name or a number of a person. */
export const handoversMigration = `
  CREATE TABLE handovers (
    import INTEGER NOT NULL, file TEXT NOT NULL, fileId TEXT NOT NULL, connection TEXT NOT NULL, state TEXT NOT NULL,
    PRIMARY KEY (import, file)
  ) STRICT;
  CREATE TABLE connection_notes (
    connection TEXT NOT NULL, name TEXT NOT NULL, note TEXT NOT NULL, import INTEGER, PRIMARY KEY (connection, name)
  ) STRICT;
  CREATE TABLE fetched_answers (
    connection TEXT NOT NULL, name TEXT NOT NULL, source TEXT NOT NULL, fetchedAt INTEGER NOT NULL, PRIMARY KEY (connection, name)
  ) STRICT`

/**
 * - waiting: the provider has nothing of the file.
 * - begun: it may have arrived. The ledger says so before the first request.
 * - taken: the provider has it.
 * - withheld: it never leaves through this connection, because people carry it or because it is closed.
 */
export type HandoverState = 'waiting' | 'begun' | 'taken' | 'withheld'

export interface Handover {
  import: number
  file: string
  fileId: string
  connection: string
  state: HandoverState
}

export const handoversIn = (store: Store, connection: string): Handover[] =>
  store.all<Handover>(
    `SELECT import, file, fileId, connection, state FROM handovers
     WHERE connection = ? AND import IN (SELECT number FROM imports WHERE erasedAt IS NULL) ORDER BY import, rowid`,
    connection,
  )

/** The connection that an import went through, if any. */
export const connectionUsed = (store: Store, number: number): string | undefined =>
  store.get<{ connection: string }>('SELECT connection FROM handovers WHERE import = ?', number)?.connection

export function keepHandover(store: Store, one: Handover): void {
  store.run(
    `INSERT INTO handovers (import, file, fileId, connection, state) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (import, file) DO UPDATE SET state = excluded.state`,
    one.import,
    one.file,
    one.fileId,
    one.connection,
    one.state,
  )
}

/** @returns false if people have taken the file over in the meantime */
export const beginHandover = (store: Store, one: Handover): boolean =>
  store.run(
    "UPDATE handovers SET state = 'begun' WHERE import = ? AND file = ? AND state IN ('waiting', 'begun')",
    one.import,
    one.file,
  ).changes > 0

/**
 * INV-PAY-10, INV-PAY-13: lets people carry a file, unless it must not leave again. From then on, no connection sends it.
 * @returns why they may not have it, or null
 */
export function releaseFile(
  store: Store,
  number: number,
  { name, text }: { name: string; text: string },
): string | null {
  const waiting = store.get<Handover>(
    "SELECT * FROM handovers WHERE import = ? AND file = ? AND state = 'waiting'",
    number,
    name,
  )
  if (waiting) recordHandover(store, waiting.fileId, text)
  if (isClosedFile(ledgerHistory(store), text)) return CLOSED_FILE
  store.run("UPDATE handovers SET state = 'withheld' WHERE import = ? AND file = ? AND state = 'waiting'", number, name)
  const found = store.get<Handover>('SELECT * FROM handovers WHERE import = ? AND file = ?', number, name)
  return found && found.state !== 'withheld'
    ? `not written, because \`nexus pay sync\` sends it to ${found.connection}`
    : null
}

/** @param currentImport whose file is being handed over: its notes are erased with it */
export const ledgerNotes = (store: Store, connection: string, currentImport = (): number | null => null): Notes => ({
  get: key =>
    store.get<{ note: string }>('SELECT note FROM connection_notes WHERE connection = ? AND name = ?', connection, key)
      ?.note,
  async set(key, value) {
    store.run(
      `INSERT INTO connection_notes (connection, name, note, import) VALUES (?, ?, ?, ?)
       ON CONFLICT (connection, name) DO UPDATE SET note = excluded.note`,
      connection,
      key,
      value,
      currentImport(),
    )
  },
})

export interface Fetched {
  name: string
  /** Names its content. */
  source: string
  /** When this content was first read, in milliseconds. */
  fetchedAt: number
}

export const fetchedAnswers = (store: Store, connection: string): Fetched[] =>
  store.all<Fetched>('SELECT name, source, fetchedAt FROM fetched_answers WHERE connection = ?', connection)

export function keepFetched(store: Store, connection: string, { name, source, fetchedAt }: Fetched): void {
  store.run(
    `INSERT INTO fetched_answers (connection, name, source, fetchedAt) VALUES (?, ?, ?, ?)
     ON CONFLICT (connection, name) DO UPDATE SET source = excluded.source, fetchedAt = excluded.fetchedAt`,
    connection,
    name,
    source,
    fetchedAt,
  )
}
