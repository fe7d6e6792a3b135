import { DatabaseSync } from 'node:sqlite'
import { pathToFileURL } from 'node:url'
import type { Fact, Facts } from './fact.ts'
import { fileOf, importerIn, load } from './resolve.ts'

/** The database of each program: the module that has its migrations, and their name there. */
const databases = {
  relayer: ['@nexus/evidence/relayer/state', 'migrations'],
  observatory: ['@nexus/evidence/observatory/state', 'migrations'],
  keeper: ['@nexus/payout/keeper/keeper', 'migrations'],
  'fund-watch': ['@nexus/funding/legacy/watch/watcher', 'migrations'],
  'edge-bridge': ['@nexus/edge-bridge/schema', 'schema'],
  'fiat-bridge': ['@nexus/payments/bridge/migrations', 'bridgeMigrations'],
  'fiat-member': ['@nexus/payments/bridge/member', 'memberMigrations'],
  payments: ['@nexus/payments/store/ledger', 'migrations'],
  sms: ['@nexus/payments/store/outbox', 'outboxMigrations'],
  'gas-payer': ['@nexus/payments/payouts/passkeys/gas-payer', 'migrations'],
} as const
export type DatabaseName = keyof typeof databases

/** The migrations that a checkout applies to a database, in order; none where it has no such program. */
export async function migrationsOf(root: string, database: DatabaseName): Promise<readonly string[]> {
  const [specifier, name] = databases[database]
  const module = await load<Record<string, readonly string[]>>(root, specifier)
  if (module && !module[name] && database === 'gas-payer') {
    // Releases did not export their list. Its other tables are those of the keeper.
    const budget = new URL('budget.ts', pathToFileURL(fileOf(importerIn(root), specifier) ?? ''))
    return [(await import(budget.href)).budgetMigration]
  }
  return module?.[name] ?? []
}

/** The tables of a database and their columns. */
export function tablesIn(db: DatabaseSync): Record<string, Record<string, string>> {
  const tables = db.prepare(`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'`).all()
  return Object.fromEntries(
    tables.map(({ name }) => {
      const columns = db.prepare('SELECT name, type FROM pragma_table_info(?)').all(`${name}`)
      return [`${name}`, Object.fromEntries(columns.map(column => [`${column['name']}`, `${column['type']}`]))]
    }),
  )
}

/** Every table and column of new databases. */
export async function databasesOf(root: string): Promise<Facts> {
  const found: Record<string, Fact> = {}
  for (const name of Object.keys(databases) as DatabaseName[]) {
    const migrations = await migrationsOf(root, name)
    if (migrations.length === 0) continue
    found[`${name}.db`] = { is: 'database' }
    const db = new DatabaseSync(':memory:')
    for (const migration of migrations) db.exec(migration)
    for (const [table, columns] of Object.entries(tablesIn(db))) {
      found[`${name}.db ${table}`] = { is: 'table' }
      for (const [column, type] of Object.entries(columns)) found[`${name}.db ${table}.${column}`] = { is: type }
    }
    db.close()
  }
  return found
}
