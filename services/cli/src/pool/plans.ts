/** What each command that writes to a pool shows before it sends. The SDK prepares the calls. */
import { amountText, parseAmount } from '@nexus/cover/onchain/asset'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { requireWithinBonds } from '@nexus/cover/onchain/pools/exposure'
import { checkCoverMeasurement } from '@nexus/cover/onchain/pools/measurement'
import { assetOfPool, coverIdOf, readOpenCover } from '@nexus/cover/onchain/pools/read'
import type { Settlement } from '@nexus/cover/onchain/pools/settlement'
import { sellerBondText } from '@nexus/governance/grievance/bond-for-buyers'
import { formatUtcSeconds } from '@nexus/kit/time'
import { prepareCancelCover } from '@nexus/lib/actions/cancel-cover'
import { prepareCollect } from '@nexus/lib/actions/collect'
import { prepareDeposit } from '@nexus/lib/actions/deposit'
import { prepareSettleCover } from '@nexus/lib/actions/settle-cover'
import { prepareOpening } from '@nexus/lib/opening'
import { preparePurchase } from '@nexus/lib/purchase'
import type { Address, Hex } from 'viem'
import { openList } from '../distribution/claims.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type Row, rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withPoolHints } from './hints.ts'
import { measurementAdvice, measurementText } from './measurement-text.ts'
import { readPoolFile } from './pool-file.ts'
import { windowText } from './text.ts'

const sending = ({ network, account }: Deps) => ({ manifest: network.manifest, account })

export async function planOpenPool(deps: Deps, file: string): Promise<Plan> {
  const pool = await readPoolFile(file)
  const { calls, poolId, startsAt, offers, tooLate } = await withPoolHints(
    () => prepareOpening(deps.network.client, { ...sending(deps), pool }),
    file,
  )
  const measurements = offers.map(({ measurement }) => measurement)
  const table = rows(calls.length > 0 ? 'Open a pool with fixed offers' : 'This pool is already open; nothing to do', [
    ['pool', poolId],
    ['deposits', `until ${formatUtcSeconds(startsAt)}`],
    ...offers.map((offer, n): Row => [`offer ${n}`, `${windowText(offer)}; ${measurementText(offer.measurement)}`]),
    ...calls.map(({ label }, n): Row => [`call ${n + 1}`, label]),
  ])
  const warnings = tooLate ? ['', `Warning: ${file}: ${tooLate.message}`] : []
  const text = [table, ...warnings, ...measurementAdvice(measurements, 'sell')].join('\n')
  return { calls, effects: { poolId, calls: calls.length, measurements }, text }
}

export async function planDeposit(
  deps: Deps,
  poolId: Hex,
  money: { amount: string; layer?: Layer | undefined },
): Promise<Plan> {
  const { network } = deps
  const assets = parseAmount(money.amount, await assetOfPool(network, poolId))
  const { calls, asset, layer } = await withPoolHints(() =>
    prepareDeposit(network.client, { ...sending(deps), poolId, assets, layer: money.layer }),
  )
  const text = rows(`Deposit into pool ${poolId} as ${layer} capital`, [['you pay', amountText(assets, asset)]])
  return { calls, effects: { assets }, text }
}

interface Purchase {
  offer: number
  amount: string
  holder?: Address | undefined
  /** The file of a list of households. */
  list?: string | undefined
  beyondBonds?: boolean | undefined
}

export async function planBuy(deps: Deps, poolId: Hex, purchase: Purchase): Promise<Plan> {
  const { network } = deps
  const { offer, amount, list, beyondBonds } = purchase
  const listTerms = list === undefined ? undefined : (await openList(list)).terms
  const sumInsuredAssets = parseAmount(amount, await assetOfPool(network, poolId))
  const parameters = {
    ...sending(deps),
    poolId,
    offer,
    sumInsuredAssets,
    holder: purchase.holder,
    beyondBonds,
  }
  const { calls, coverId, asset, holder, premiumAssets, sellerBond } = await withPoolHints(
    () => preparePurchase(network.client, parameters, listTerms),
    list,
  )
  const measurements = network.manifest.publicStores
    ? [await checkCoverMeasurement(network, coverId, asset.address)]
    : []
  const table = rows(`Insure ${amountText(sumInsuredAssets, asset)} for ${holder}`, [
    ['you pay', amountText(premiumAssets, asset)],
    ['cover', coverId],
    ...(sellerBond ? [["seller's bond", sellerBondText(sellerBond)] as const] : []),
  ])
  const text = [table, ...measurementAdvice(measurements, 'buy')].join('\n')
  return { calls, effects: { assets: premiumAssets, coverId, measurements, sellerBond }, text }
}

export const planCancel = (deps: Deps, coverId: Hex, amount: string): Promise<Plan> =>
  withPoolHints(async () => {
    const { asset } = await readOpenCover(deps.network, coverId)
    const sumInsuredAssets = parseAmount(amount, asset)
    const { calls, refundAssets } = await prepareCancelCover(deps.network.client, {
      ...sending(deps),
      coverId,
      sumInsuredAssets,
    })
    const text = rows('Cancel a cover', [
      ['cover', coverId],
      ['no longer insured', amountText(sumInsuredAssets, asset)],
      ['you get', amountText(refundAssets, asset)],
    ])
    return { calls, effects: { coverId, coverAssets: sumInsuredAssets, refundAssets }, text }
  })

export async function planSettle(deps: Deps, coverId: Hex): Promise<Plan> {
  const settlement = await withPoolHints(() => prepareSettleCover(deps.network.client, { ...sending(deps), coverId }))
  const { calls, asset, status, payoutAssets, refundAssets, aepIds } = settlement
  const text = rows('Settle a cover', [
    ['cover', coverId],
    ['insured', `${amountText(settlement.sumInsuredAssets, asset)}, ${windowText(settlement)}`],
    ['evidence', aepIds.length === 1 ? '1 pack' : `${aepIds.length} packs`],
    ['payout', amountText(payoutAssets, asset)],
    ...(refundAssets > 0n ? [['premium paid back', amountText(refundAssets, asset)] as const] : []),
    ['afterwards', afterwardsText(settlement)],
  ])
  return { calls, effects: { coverId, status, payoutAssets, refundAssets, packs: aepIds }, text }
}

function afterwardsText({ status, outcome, usesFallback }: Settlement): string {
  if (outcome === 'no-payout') return 'the cover is closed, with no payout'
  if (status !== 'open') return 'the cover is closed, and its holders can collect'
  return usesFallback
    ? 'the cover stays open: there was no evidence, and another product counts from now on'
    : 'the cover stays open: other evidence can still pay more'
}

export async function planCollect(deps: Deps, poolId: Hex, owner: Address = deps.account.address): Promise<Plan> {
  const { calls, asset, assets } = await prepareCollect(deps.network.client, { ...sending(deps), poolId, owner })
  const title = calls.length > 0 ? `Collect from pool ${poolId}` : `Pool ${poolId} has nothing for ${owner} now`
  const text = rows(title, [[owner === deps.account.address ? 'you get' : `${owner} gets`, amountText(assets, asset)]])
  return { calls, effects: { assets }, text }
}

export async function planListing({ network }: Deps, poolId: Hex, beyondBonds: boolean): Promise<NamedPlan> {
  // A donor can buy without our commands, and all who are harmed share the same bonds.
  if (!beyondBonds) {
    const asset = await assetOfPool(network, poolId)
    await withPoolHints(() => requireWithinBonds(network, asset, BigInt(coverIdOf(poolId, 0)), 0n))
  }
  return {
    title: "Let operators' bonds compensate the covers of a pool",
    calls: [{ contract: 'PoolCompensation', function: 'listPool', args: [BigInt(poolId)] }],
    effects: { poolId },
    rows: [['pool', poolId]],
  }
}
