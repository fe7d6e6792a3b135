import { openStore } from '@nexus/runtime/database/sqlite'
import { migrations } from './ledger.ts'

/** A table with one of these columns belongs to payouts. The first that it has counts: a row can outlive its payment, but not its purpose. */
const OWNERS = ['purpose', 'payment', 'import'] as const

export interface LedgerTable {
  name: string
  columns: string[]
  /** The column by which its rows are erased with their payout. */
  owner: (typeof OWNERS)[number] | undefined
}

let known: LedgerTable[] | undefined

/** The ledger's tables, taken from its migrations, so that exports and erasures cannot forget a new one. */
export function ledgerTables(): readonly LedgerTable[] {
  if (known) return known
  const store = openStore(':memory:', migrations)
  const names = (sql: string, ...values: string[]) =>
    store.all<{ name: string }>(sql, ...values).map(({ name }) => name)
  known = names("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'").map(name => {
    const columns = names('SELECT name FROM pragma_table_info(?)', name)
    return { name, columns, owner: OWNERS.find(column => columns.includes(column)) }
  })
  store.close()
  return known
}
