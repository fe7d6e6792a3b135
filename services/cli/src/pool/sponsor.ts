/** What `nexus pool sponsor` shows before it sends. */
import { type Asset, amountText, parseAmount } from '@nexus/actions/asset'
import { assetOfPool, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { planPoolFunding, planPoolSubsidyWithdrawal } from '@nexus/cover/onchain/pools/subsidy'
import { inputError } from '@nexus/kit/errors'
import { prepareFundSubsidy } from '@nexus/lib/actions/fund-subsidy'
import { prepareWithdrawSubsidy } from '@nexus/lib/actions/withdraw-subsidy'
import type { Address, Hex } from 'viem'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withPoolHints } from './hints.ts'
import { sending } from './plans.ts'

interface Sponsoring {
  amount?: string | undefined
  seller?: Address | undefined
  withdraw?: boolean | undefined
}

const sellerRow = (seller: Address) =>
  ['seller', `${seller}, who can spend all of it on holders of its choice`] as const

/** @param coverId or the ID of a pool, for all its offers */
export async function planSponsor(deps: Deps, coverId: Hex, { amount, seller, withdraw }: Sponsoring): Promise<Plan> {
  if (withdraw) return planWithdrawal(deps, coverId)
  if (amount === undefined && seller === undefined) throw inputError('usage', 'give --amount, --seller or --withdraw')
  const asset = await assetOfPool(deps.network, poolIdOf(coverId))
  const assets = amount === undefined ? 0n : parseAmount(amount, asset)
  if (coverId === poolIdOf(coverId)) return planBudgets(deps, { poolId: coverId, budgetAssets: assets, seller }, asset)
  const funding = await withPoolHints(() =>
    prepareFundSubsidy(deps.network.client, { ...sending(deps), coverId, assets, seller }),
  )
  const { calls, budgetAssets } = funding
  const text = rows(`Subsidise ${funding.subsidyBps / 100} % of each premium of cover ${coverId}`, [
    ['you pay', amountText(assets, asset)],
    ['budget afterwards', amountText(budgetAssets, asset)],
    sellerRow(funding.seller),
    ...funding.warnings.map(warning => ['note', warning] as const),
  ])
  return { calls, effects: { coverId, assets, budgetAssets, seller: funding.seller }, text }
}

async function planBudgets(deps: Deps, asked: Parameters<typeof planPoolFunding>[1], asset: Asset): Promise<Plan> {
  const { poolId, budgetAssets } = asked
  const { calls, assets, funded, offerCount, warnings } = await withPoolHints(() => planPoolFunding(deps, asked))
  const text = rows(`Fill ${funded.length} of your ${offerCount} budgets in pool ${poolId}`, [
    ['each up to', amountText(budgetAssets, asset)],
    ['you pay', amountText(assets, asset)],
    ...[...new Set(funded.map(one => one.seller))].map(sellerRow),
    ...warnings.map(warning => ['note', warning] as const),
  ])
  return { calls, effects: { poolId, assets, funded }, text }
}

async function planWithdrawal(deps: Deps, coverId: Hex): Promise<Plan> {
  if (coverId === poolIdOf(coverId)) {
    const { calls, asset, sponsor, assets } = await planPoolSubsidyWithdrawal(deps, coverId)
    const text = rows(`Withdraw your budgets in pool ${coverId}`, [[`${sponsor} gets`, amountText(assets, asset)]])
    return { calls, effects: { poolId: coverId, assets }, text }
  }
  const { calls, asset, sponsor, assets } = await prepareWithdrawSubsidy(deps.network.client, {
    ...sending(deps),
    coverId,
  })
  const title =
    calls.length > 0 ? `Withdraw the subsidy of cover ${coverId}` : `The budget of cover ${coverId} is empty`
  return { calls, effects: { coverId, assets }, text: rows(title, [[`${sponsor} gets`, amountText(assets, asset)]]) }
}
