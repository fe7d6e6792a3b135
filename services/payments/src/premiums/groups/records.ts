/** The book's groups and batches. */
import type { Store } from '@nexus/runtime/sqlite'
import type { Address, Hex } from 'viem'

export interface SaleGroup {
  groupId: Hex
  cover: Hex
  /** The account that holds the cover of all members. */
  holder: Address
  initiator: Address
  approver: Address
  seller: Address
}

export const listGroups = (store: Store): SaleGroup[] => store.all('SELECT * FROM sale_groups ORDER BY groupId')

export const findGroup = (store: Store, groupId: string): SaleGroup | undefined =>
  store.get('SELECT * FROM sale_groups WHERE groupId = ?', groupId)

export function addGroup(store: Store, { groupId, cover, holder, initiator, approver, seller }: SaleGroup): void {
  const sql =
    'INSERT OR IGNORE INTO sale_groups (groupId, cover, holder, initiator, approver, seller) VALUES (?, ?, ?, ?, ?, ?)'
  store.run(sql, groupId, cover, holder, initiator, approver, seller)
}

export interface Batch {
  groupId: Hex
  /** Of its member list. */
  root: Hex
  assets: bigint
  /** Of its purchase. */
  txHash: Hex
  /** `bought` → `enrolled`, or `lapsed` if enrolment ended first. Each is final on chain. */
  state: 'bought' | 'enrolled' | 'lapsed'
}

export const findBatches = (store: Store, where: string, ...values: string[]): Batch[] =>
  store
    .all<Omit<Batch, 'assets'> & { assets: string }>(`SELECT * FROM sale_batches WHERE ${where}`, ...values)
    .map(row => ({ ...row, assets: BigInt(row.assets) }))

export function addBatch(store: Store, { groupId, root, assets, txHash }: Omit<Batch, 'state'>): void {
  const sql = "INSERT OR IGNORE INTO sale_batches (groupId, root, assets, txHash, state) VALUES (?, ?, ?, ?, 'bought')"
  store.run(sql, groupId, root, `${assets}`, txHash)
}

export const boughtAssets = (store: Store, groupId: string): bigint =>
  findBatches(store, 'groupId = ?', groupId).reduce((sum, { assets }) => sum + assets, 0n)
