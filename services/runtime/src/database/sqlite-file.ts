import type { DatabaseSync, DatabaseSyncOptions } from 'node:sqlite'

/** Loads SQLite at its first use. An import would fail on an old Node before the SDK can say which Node it needs. */
export const openSqliteFile = (file: string, options: DatabaseSyncOptions): DatabaseSync =>
  new (process.getBuiltinModule('node:sqlite').DatabaseSync)(file, options)
