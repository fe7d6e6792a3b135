import type { Store, Value } from '@nexus/runtime/database/sqlite'
import { personal } from '../store/encryption/personal.ts'
import { personalColumns } from '../store/encryption/personal-columns.ts'

type Table = 'policies' | 'applications' | 'sales'

/** Amounts become text, and personal values are encrypted. */
const toValues = (store: Store, table: string, fields: object): Value[] =>
  Object.entries(fields).map(([column, value]) => {
    if (personalColumns[table]?.includes(column)) return personal(store, value)
    return typeof value === 'bigint' ? `${value}` : (value ?? null)
  })

export function insertRow(store: Store, table: string, fields: object): void {
  const names = Object.keys(fields)
  const sql = `INSERT INTO ${table} (${names.join(', ')}) VALUES (${names.map(() => '?').join(', ')})`
  store.run(sql, ...toValues(store, table, fields))
}

/** @returns whether a row had these keys */
export function updateRow(store: Store, table: Table, keys: object, change: object): boolean {
  const equal = (fields: object) => Object.keys(fields).map(name => `${name} = ?`)
  const sql = `UPDATE ${table} SET ${equal(change).join(', ')} WHERE ${equal(keys).join(' AND ')}`
  return store.run(sql, ...toValues(store, table, change), ...toValues(store, table, keys)).changes > 0
}
