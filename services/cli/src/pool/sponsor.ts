/** What `nexus pool sponsor` shows before it sends. */
import { amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { assetOfPool, poolIdOf } from '@nexus/cover/onchain/pools/read'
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

export async function planSponsor(deps: Deps, coverId: Hex, { amount, seller, withdraw }: Sponsoring): Promise<Plan> {
  if (withdraw) return planWithdrawal(deps, coverId)
  if (amount === undefined && seller === undefined) throw inputError('usage', 'give --amount, --seller or --withdraw')
  const asset = await assetOfPool(deps.network, poolIdOf(coverId))
  const assets = amount === undefined ? 0n : parseAmount(amount, asset)
  const funding = await withPoolHints(() =>
    prepareFundSubsidy(deps.network.client, { ...sending(deps), coverId, assets, seller }),
  )
  const { calls, budgetAssets } = funding
  const text = rows(`Subsidise ${funding.subsidyBps / 100} % of each premium of cover ${coverId}`, [
    ['you pay', amountText(assets, asset)],
    ['budget afterwards', amountText(budgetAssets, asset)],
    ['seller', `${funding.seller}, who can spend all of it on holders of its choice`],
    ...funding.warnings.map(warning => ['note', warning] as const),
  ])
  return { calls, effects: { coverId, assets, budgetAssets, seller: funding.seller }, text }
}

async function planWithdrawal(deps: Deps, coverId: Hex): Promise<Plan> {
  const { calls, asset, sponsor, assets } = await prepareWithdrawSubsidy(deps.network.client, {
    ...sending(deps),
    coverId,
  })
  const title =
    calls.length > 0 ? `Withdraw the subsidy of cover ${coverId}` : `The budget of cover ${coverId} is empty`
  return { calls, effects: { coverId, assets }, text: rows(title, [[`${sponsor} gets`, amountText(assets, asset)]]) }
}
