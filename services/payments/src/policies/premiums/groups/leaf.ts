import { MEMBERS } from '@nexus/cover/runs/formats'
import { loadList, proveRecord, recordsOf } from '@nexus/cover/runs/list'
import type { SellerDeps } from '../deps.ts'
import type { Sale } from '../sale-types.ts'
import type { ShopLeaf } from '../shop-api.ts'
import { requireRuns } from './group.ts'
import { findGroup } from './records.ts'

/** Undefined unless the sale is covered in a group. @throws NexusError `list-unread`, retryable */
export async function proveLeaf(
  deps: SellerDeps,
  { state, groupId = '', member, batch }: Sale,
): Promise<ShopLeaf | undefined> {
  const group = findGroup(deps.store, groupId)
  if (state !== 'covered' || !group || !batch) return undefined
  const { lists } = requireRuns(deps)
  const list = await loadList(lists, batch)
  const number = [...recordsOf(MEMBERS, list)].findIndex(one => one.member === member)
  const { record, proof } = await proveRecord(lists, MEMBERS, list.root, number)
  const { initiator, approver, seller } = group
  return {
    group: { initiator, approver, seller },
    member: record.member,
    assets: `${record.assets}`,
    siblings: proof.siblings.map(node => ({ ...node, total: `${node.total}` })),
    path: `${proof.path}`,
    tail: proof.tail,
  }
}
