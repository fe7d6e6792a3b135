/** The book's groups and batches. */
import type { ListRoot } from '@nexus/cover/runs/list'
import type { Store } from '@nexus/runtime/database/sqlite'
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

export const findGroup = (store: Store, groupId: string): SaleGroup | undefined =>
  store.get('SELECT * FROM sale_groups WHERE groupId = ?', groupId)

export function addGroup(store: Store, { groupId, cover, holder, initiator, approver, seller }: SaleGroup): void {
  const sql =
    'INSERT OR IGNORE INTO sale_groups (groupId, cover, holder, initiator, approver, seller) VALUES (?, ?, ?, ?, ?, ?)'
  store.run(sql, groupId, cover, holder, initiator, approver, seller)
}

export function addBatch(store: Store, groupId: string, { hash, total }: ListRoot): void {
  store.run('INSERT OR IGNORE INTO sale_batches (groupId, root, assets) VALUES (?, ?, ?)', groupId, hash, `${total}`)
}

/** The total of each batch, by its root. */
export const listBatches = (store: Store, groupId: Hex): Map<string, bigint> =>
  new Map(
    store
      .all<{ root: Hex; assets: string }>('SELECT root, assets FROM sale_batches WHERE groupId = ?', groupId)
      .map(({ root, assets }) => [root, BigInt(assets)]),
  )

/** It has several only if the officers or the seller have changed. */
export const groupsOf = (store: Store, cover: Hex): SaleGroup[] =>
  store.all('SELECT * FROM sale_groups WHERE cover = ?', cover)
