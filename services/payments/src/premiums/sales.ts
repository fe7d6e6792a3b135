import type { Store } from '@nexus/runtime/sqlite'
import type { Address, Hex } from 'viem'

/**
 * `new` (priced) → `asked` (the provider may have the request) → `paid` → `buying` (a transaction may be on its way) → `covered`.
 * `new | asked` → `declined`: she paid nothing. `buying` → `paid` once the transaction can never succeed.
 * `asked | paid | declined` → `refunding` ↔ `refunded`. Nothing leads from `buying` or `covered` to `refunding`, or back (INV-PREM-1).
 * `unclear`: a person must look, and then marks it `closed`. Neither moves money.
 */
export const saleStates = [
  'new',
  'asked',
  'paid',
  'buying',
  'covered',
  'declined',
  'refunding',
  'refunded',
  'unclear',
  'closed',
] as const
export type SaleState = (typeof saleStates)[number]

/** It names nobody: her ID and number are in the vault. Amounts are in the currency's smallest unit, assets in the token's. */
export interface Sale {
  id: string
  cover: Hex
  /** The person's account of FiatOrders. */
  holder: Address
  recipientId: Hex
  /** Counts the sales of this cover to this holder, from 0. */
  attempt: number
  /** The entry in the vault. */
  payee: Hex
  /** A hash of the number, keyed with the vault's key. */
  phoneKey: Hex
  /** The provider's code of the phone company. */
  network: string
  name: string
  currency: string
  asset: Address
  sumAmount: bigint
  sumAssets: bigint
  priceAmount: bigint
  priceAssets: bigint
  /** What the provider collected. */
  paidAmount: bigint
  state: SaleState
  /** Why it ended, or what it waits for. */
  reason: string
  sinceMs: number
  /** When to look at it again; null for never. While `buying`: until when its transaction may be signed. */
  dueMs: number | null
  /** The provider's last report, until a second one confirms it. */
  heard: string
  /** The key of its call. */
  purchase: string
  failedPurchases: number
  failedRefunds: number
  /** The state of which she was told. */
  told: string
  /** Who paid the seller for her. Her phone is then not asked, and gets no refund: `new` → `paid` → `buying | declined`. */
  payer?: string
}

export { prepaidMigration, salesMigration } from '../book/bridge-tables.ts'

type Amount = 'sumAmount' | 'sumAssets' | 'priceAmount' | 'priceAssets' | 'paidAmount'
type SaleRow = Omit<Sale, Amount> & Record<Amount, string>

const toSale = (row: SaleRow): Sale => ({
  ...row,
  sumAmount: BigInt(row.sumAmount),
  sumAssets: BigInt(row.sumAssets),
  priceAmount: BigInt(row.priceAmount),
  priceAssets: BigInt(row.priceAssets),
  paidAmount: BigInt(row.paidAmount),
})
const toValue = (value: Sale[keyof Sale]) => (typeof value === 'bigint' ? `${value}` : (value ?? null))

/** @param where SQL, which may end with an order and a limit */
export const findSales = (store: Store, where: string, ...values: (string | number)[]): Sale[] =>
  store.all<SaleRow>(`SELECT * FROM sales WHERE ${where}`, ...values).map(toSale)

export function addSale(store: Store, sale: Sale): void {
  const names = Object.keys(sale)
  store.run(
    `INSERT INTO sales (${names.join(', ')}) VALUES (${names.map(() => '?').join(', ')})`,
    ...Object.values(sale).map(toValue),
  )
}

export type Change = Partial<Sale>

/** Changes a sale, unless it has left the state in which it was read. A new state is due at once. */
export function changeSale(store: Store, sale: Sale, change: Change, nowMs: number): boolean {
  const isMoved = change.state !== undefined && change.state !== sale.state
  const all: Change = isMoved ? { reason: '', sinceMs: nowMs, dueMs: nowMs, heard: '', ...change } : change
  const columns = Object.keys(all).map(name => `${name} = ?`)
  const values = Object.values(all).map(toValue)
  const sql = `UPDATE sales SET ${columns.join(', ')} WHERE id = ? AND state = ?`
  return store.run(sql, ...values, sale.id, sale.state).changes === 1
}

/** She has neither a cover nor a claim, so she may be asked again. */
export const isEnded = ({ state }: Sale): boolean => state === 'declined' || state === 'refunded'

export const total = (sales: readonly Sale[], field: Amount): bigint =>
  sales.reduce((sum, sale) => sum + sale[field], 0n)

export function countSales(store: Store): Record<SaleState, number> {
  const rows = store.all<{ state: SaleState; count: number }>(
    'SELECT state, count(*) AS count FROM sales GROUP BY state',
  )
  const countIn = (state: SaleState) => Number(rows.find(row => row.state === state)?.count ?? 0)
  return Object.fromEntries(saleStates.map(state => [state, countIn(state)])) as Record<SaleState, number> // it has each
}
