/** Which group a sale belongs to. It asks the chain nothing. */
import { accountOf, coverGroupId } from '@nexus/cover/runs/groups'
import { inputError } from '@nexus/kit/errors'
import { getAddress, type Hex, isAddressEqual } from 'viem'
import { recipientIdOf } from '../../../formats/orders/order.ts'
import type { SellerDeps } from '../deps.ts'
import type { Sale } from '../sale-types.ts'
import { findGroup, groupsOf, type SaleGroup } from './records.ts'

/** @throws NexusError `bad-config` */
export function requireRuns({ runs }: Pick<SellerDeps, 'runs'>) {
  if (runs) return runs
  throw inputError('bad-config', 'this offer is sold in groups: put "payoutRuns" back into "chain" of the bridge')
}

function deriveGroup(
  deps: Pick<SellerDeps, 'account' | 'runs'>,
  cover: Hex,
  { initiator, approver }: Pick<SaleGroup, 'initiator' | 'approver'>,
): SaleGroup {
  const recipient = { initiator, approver, id: coverGroupId(deps.account, cover) }
  const holder = getAddress(accountOf(requireRuns(deps).address, recipient))
  return { groupId: recipientIdOf(recipient), cover, holder, initiator, approver, seller: deps.account }
}

/** The group of an offer's new sales, or undefined to sell one by one. An offer is finished as it was begun. */
export function chooseGroup(deps: SellerDeps, cover: Hex): SaleGroup | undefined {
  const { store, runs, config } = deps
  if (store.get("SELECT cover FROM sales WHERE cover = ? AND groupId = '' LIMIT 1", cover)) return undefined
  return runs || groupsOf(store, cover).length > 0 ? deriveGroup(deps, cover, config) : undefined
}

/** INV-PAYEE-3: others can write the book, so the officers count only if they give the sale's sealed group ID. */
export function verifyGroup(deps: SellerDeps, { groupId = '', cover }: Sale): SaleGroup | undefined {
  return [deps.config, findGroup(deps.store, groupId) ?? deps.config]
    .map(officers => deriveGroup(deps, cover, officers))
    .find(group => group.groupId === groupId)
}

/** Whether the sale began under an earlier key of this seller. Only that key could enrol it. */
export function isOfFormerKey(deps: SellerDeps, { groupId = '', cover }: Sale): boolean {
  const group = findGroup(deps.store, groupId)
  if (!group || isAddressEqual(group.seller, deps.account)) return false
  return deriveGroup({ ...deps, account: group.seller }, cover, group).groupId === groupId
}
