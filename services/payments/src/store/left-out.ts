/** The people whom a batch left out when it was prepared. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { personal } from './encryption/personal.ts'

export interface LeftOutRow {
  /** Empty if the register does not have her. */
  person: string
  name: string
  why: string
  /** What stays owed in local money, in its smallest unit. */
  amount: bigint
  /** What stays owed besides, in tokens that have no published rate. */
  assets: bigint
}

/** Call it in a transaction. */
export function recordLeftOut(store: Store, number: number, rows: readonly LeftOutRow[]): void {
  for (const [row, { person, name, why, amount, assets }] of rows.entries())
    store.run(
      'INSERT INTO left_out (import, row, person, name, why, amount, assets) VALUES (?, ?, ?, ?, ?, ?, ?)',
      number,
      row,
      ...[person, name, why].map(value => personal(store, value)),
      `${amount}`,
      `${assets}`,
    )
}

export const countLeftOut = (store: Store, number: number): number =>
  store.get<{ count: number }>('SELECT count(*) AS count FROM left_out WHERE import = ?', number)?.count ?? 0

export const readLeftOut = (store: Store, number: number, max = countLeftOut(store, number)): LeftOutRow[] =>
  store
    .all<Record<keyof LeftOutRow, string>>(
      'SELECT person, name, why, amount, assets FROM left_out WHERE import = ? ORDER BY row LIMIT ?',
      number,
      max,
    )
    .map(row => ({ ...row, amount: BigInt(row.amount), assets: BigInt(row.assets) }))
