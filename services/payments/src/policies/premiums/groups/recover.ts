/** INV-PREM-1: a restored book learns its lost batches from the chain and their lists, so that nobody is bought for twice or refunded. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { MEMBERS } from '@nexus/cover/runs/formats'
import { type ListRoot, loadList, recordsOf } from '@nexus/cover/runs/list'
import { tryAgainError } from '@nexus/kit/errors'
import { headOf, readChain } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { releaseSale } from '../../journal.ts'
import { ROUNDING_ASSETS } from '../../local-currency/amounts.ts'
import { isBought, isDoubtful } from '../../status.ts'
import type { SellerDeps } from '../deps.ts'
import type { Sale } from '../sale-types.ts'
import { type Change, changeSale, findSales, total } from '../sales.ts'
import { requireRuns } from './group.ts'
import { addBatch, groupsOf, listBatches, type SaleGroup } from './records.ts'

/** The batches that are final, or whose purchase is being followed. `minedAssets` is what the chain should have enrolled. */
function readKnown({ store, calls }: SellerDeps, { groupId, cover }: SaleGroup) {
  const final = listBatches(store, groupId)
  const buying = store.all<{ purchase: string; batch: Hex; sumAssets: string; count: number }>(
    `SELECT purchase, batch, sumAssets, count(*) AS count FROM sales WHERE cover = ? AND state = 'buying' AND groupId = ?
     GROUP BY purchase, batch, sumAssets`,
    cover,
    groupId,
  )
  const mined = buying.flatMap(one =>
    calls.get(one.purchase)?.success ? BigInt(one.sumAssets) * BigInt(one.count) : [],
  )
  return {
    roots: new Set([...final.keys(), ...buying.map(({ batch }) => batch)]),
    minedAssets: [...final.values(), ...mined].reduce((sum, assets) => sum + assets, 0n),
  }
}

async function recoverBatch(deps: SellerDeps, groupId: Hex, root: ListRoot): Promise<void> {
  const { store, log } = deps
  const members = recordsOf(MEMBERS, await loadList(requireRuns(deps).lists, root.hash))
  const sql = 'INSERT OR IGNORE INTO recovered_leaves (groupId, member, batch, number, assets) VALUES (?, ?, ?, ?, ?)'
  store.atomically(() => {
    for (const { member, number, assets } of members) store.run(sql, groupId, member, root.hash, number, `${assets}`)
    addBatch(store, groupId, root)
  })
  log.warn({ group: groupId, batch: root.hash, members: root.count }, 'the book lacked a batch that is on chain')
}

async function recoverGroup(deps: SellerDeps, group: SaleGroup): Promise<void> {
  const { chain, network } = deps
  const { groupId, cover } = group
  const runs = { address: requireRuns(deps).address, abi: payoutRunsAbi } as const
  const { enrolledAssets } = await readChain(() =>
    chain.client.readContract({ ...runs, functionName: 'groupOf', args: [{ ...group, coverId: BigInt(cover) }] }),
  )
  if (enrolledAssets === readKnown(deps, group).minedAssets) return
  const head = await headOf(chain)
  const permanent = await permanentBlock(chain, head)
  const blocks = { fromBlock: BigInt(network.manifest.deployedAtBlock), toBlock: head.number }
  const events = await readChain(() =>
    readEvents(chain.client, { ...runs, ...blocks, eventName: 'Enrolled', args: { groupId }, strict: true }),
  )
  if (events.reduce((sum, { args }) => sum + args.members.total, 0n) < enrolledAssets)
    throw tryAgainError('chain-refused', `the endpoint lacks enrolments of cover ${cover}, so its sales wait`)
  const { roots } = readKnown(deps, group)
  for (const { args, blockNumber } of events.filter(event => !roots.has(event.args.members.hash))) {
    if (blockNumber > permanent)
      throw tryAgainError(
        'no-answer',
        `cover ${cover} has a batch that the book lacks: its sales wait until that is final`,
      )
    await recoverBatch(deps, groupId, args.members)
  }
}

/** What recovered batches insure her for, beyond the sales that the book has of them. */
export function findUnclaimed(store: Store, { groupId = '', member = '', recipientId, cover }: Sale) {
  const sql = 'SELECT batch, assets FROM recovered_leaves WHERE groupId = ? AND member = ?'
  const leaves = store.all<{ batch: Hex; assets: string }>(sql, groupId, member)
  if (!leaves[0]) return undefined
  const claimed = findSales(store, 'recipientId = ? AND cover = ?', recipientId, cover).filter(
    sale => isBought(sale) && leaves.some(({ batch }) => batch === sale.batch),
  )
  const assets = leaves.reduce((sum, leaf) => sum + BigInt(leaf.assets), 0n) - total(claimed, 'sumAssets')
  const { batch } = leaves.find(leaf => claimed.every(sale => sale.batch !== leaf.batch)) ?? leaves[0]
  return assets > ROUNDING_ASSETS ? { batch, assets } : undefined
}

/** Covers a sale that her unclaimed cover explains. Any other that has some becomes unclear before money moves. */
async function claimLeaves(deps: SellerDeps, sale: Sale): Promise<void> {
  const { store, provider, clock } = deps
  function findMatch() {
    const found = findUnclaimed(store, sale)
    const extra = (found?.assets ?? 0n) - sale.sumAssets
    // If she paid herself, more cover means a payment that the book lacks.
    return extra >= -ROUNDING_ASSETS && (sale.payer || extra <= ROUNDING_ASSETS) ? found : undefined
  }
  if (!findMatch()) return
  let payment: Change = {}
  if (!sale.payer && sale.paidAmount !== sale.priceAmount) {
    const report = await provider.checkDeposit(sale.id)
    if (report.status !== 'completed' || report.amount !== sale.priceAmount) return
    payment = { paidAmount: report.amount, receipt: report.receipt ?? '' }
  }
  store.atomically(() => {
    const batch = findMatch()?.batch
    if (batch && changeSale(store, sale, { ...payment, state: 'covered', cause: '', batch }, clock.nowMs()))
      releaseSale(store, { ...sale, state: 'covered' })
  })
}

/** It takes one request if the book lacks nothing. @throws NexusError retryable, while it cannot tell who is insured */
export async function recoverBatches(deps: SellerDeps, cover: Hex): Promise<void> {
  const groups = groupsOf(deps.store, cover)
  if (groups.length === 0) return
  for (const group of groups) await recoverGroup(deps, group)
  const sales = findSales(
    deps.store,
    `cover = ? AND state IN ('new', 'paid', 'unclear')
     AND EXISTS (SELECT 1 FROM recovered_leaves AS leaf WHERE leaf.groupId = sales.groupId AND leaf.member = sales.member) ORDER BY attempt`,
    cover,
  )
  for (const sale of sales) if (sale.state !== 'unclear' || isDoubtful(sale)) await claimLeaves(deps, sale)
}
