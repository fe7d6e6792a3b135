/** Buys a batch's total for its group and enrols its members, in one transaction. */
import { hash } from 'node:crypto'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { enrolCall } from '@nexus/cover/runs/calls'
import { buildMembers } from '@nexus/cover/runs/formats'
import type { List } from '@nexus/cover/runs/list'
import { NexusError } from '@nexus/kit/errors'
import { readChain } from '@nexus/runtime/chain/chain'
import { encodeFunctionData } from 'viem'
import type { SellerDeps } from '../deps.ts'
import type { Sale } from '../sale-types.ts'
import { changeSale, findSales, total } from '../sales.ts'
import { ALTERED, submitPurchase } from '../submit.ts'
import { requireRuns, verifyGroup } from './group.ts'
import { addBatch } from './records.ts'

/**
 * INV-PREM-1: the same sales give the same root, which the contract takes once. A top-up of an equal sum gives another. The order says
 * nothing of who paid when.
 */
function listMembers(sales: readonly Sale[]): List {
  const sorted = sales.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const members = sorted.map(({ member, sumAssets }) => ({ member: member || '0x', assets: sumAssets }))
  return buildMembers(`0x${hash('sha256', sorted.map(({ id }) => id).join())}`, members)
}

/** Nothing is signed yet, so a premium that has waited too long can go back. */
function postpone(deps: SellerDeps, sales: readonly Sale[], reason: string): void {
  const { store, clock, config } = deps
  const nowMs = clock.nowMs()
  store.atomically(() => {
    for (const sale of sales)
      if (nowMs - sale.sinceMs > config.buyMs)
        changeSale(store, sale, { state: sale.payer ? 'declined' : 'refunding', reason }, nowMs)
      else changeSale(store, sale, { reason, dueMs: nowMs + config.confirmMs }, nowMs)
    deps.seals?.noteDeclined(sales)
  })
}

async function buyBatch(deps: SellerDeps, sales: readonly Sale[]): Promise<void> {
  const { store, network, clock } = deps
  const { address, lists } = requireRuns(deps)
  const group = sales[0] && verifyGroup(deps, sales[0])
  if (!group) {
    for (const sale of sales) changeSale(store, sale, { state: 'unclear', reason: ALTERED }, clock.nowMs())
    return
  }
  const list = listMembers(sales)
  try {
    await lists.publish(list)
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return postpone(deps, sales, `the operators have not stored the batch's list: ${error.message}`)
  }
  const call = enrolCall({ payoutRuns: address, coverPools: coverPoolsOf(network.manifest).address }, group, list.root)
  store.atomically(() => {
    // If an officer has cancelled one meanwhile, the next pass makes a list without her.
    if (sales.every(({ id }) => store.get("SELECT id FROM sales WHERE id = ? AND state = 'paid'", id)))
      submitPurchase(deps, sales, encodeFunctionData(call), { batch: list.root.hash })
  })
}

/** A quorum of operators has each list before its purchase is signed. @param sales paid, checked, and of one cover */
export async function buyBatches(deps: SellerDeps, sales: readonly Sale[]): Promise<void> {
  const { batchMembers } = deps.config
  for (const members of Map.groupBy(sales, sale => sale.groupId).values())
    for (let n = 0; n < members.length; n += batchMembers) await buyBatch(deps, members.slice(n, n + batchMembers))
}

function readBatch({ store }: SellerDeps, { purchase, groupId, batch }: Sale) {
  const sales = findSales(store, 'purchase = ?', purchase)
  const root = { hash: batch || '0x', total: total(sales, 'sumAssets'), count: sales.length }
  return { sales, root, groupId: groupId || '0x' }
}

export function isBatchEnrolled(deps: SellerDeps, sale: Sale, blockNumber: bigint): Promise<boolean> {
  const { groupId, root } = readBatch(deps, sale)
  const { address } = requireRuns(deps)
  return readChain(() =>
    deps.chain.client.readContract({
      address,
      abi: payoutRunsAbi,
      functionName: 'isEnrolled',
      args: [groupId, root],
      blockNumber,
    }),
  )
}

/** Call it once a sale's purchase is final. A batch with a sale that is not covered is left to `recoverBatches`. */
export function keepBatch(deps: SellerDeps, sale: Sale): void {
  const { sales, groupId, root } = readBatch(deps, sale)
  if (sales.every(({ state }) => state === 'covered')) addBatch(deps.store, groupId, root)
}
