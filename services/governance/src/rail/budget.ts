/** A rail's budget, and what its treasury holds. */

import { type Asset, assetAt, readBalance } from '@nexus/actions/asset'
import { hasFunction } from '@nexus/actions/has-function'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { getAbiItem, type Hex, keccak256, stringToHex, toFunctionSelector } from 'viem'
import { type GovernedNetwork, type RailAddresses, railsOf } from '../contracts.ts'
import { OPEN_RAIL_WITH_BUDGET } from '../powers/signatures.ts'

/** The one fee that has an effect: endorsed pools pay it. */
export const PREMIUM_FEE = /* @__PURE__ */ keccak256(stringToHex('premium'))

/** The rails of a network that an earlier release deployed have no budget, endorse no pool and open no round. */
export const hasBudgets = (network: GovernedNetwork): Promise<boolean> =>
  hasFunction(network, railsOf(network.manifest).factory, OPEN_RAIL_WITH_BUDGET)

/** Each of these functions of the treasury can move more than the budget. Only the need for the NVM's consent prevents that. */
const BUDGET_BYPASSES = ['pay', 'setBudget', 'sign'] as const

export const findBudgetBypass = (selector: Hex) =>
  BUDGET_BYPASSES.find(name => toFunctionSelector(getAbiItem({ abi: railTreasuryAbi, name })) === selector)

/** Whether a call on the treasury takes its argument `assets` from the budget. */
export const spendsBudget = (call: { function: string | null }): boolean =>
  /^(spend|deposit|subsidise|openRound|fundRound)\(/.test(call.function ?? '')

export interface BudgetView {
  asset: Asset
  /** In each period. */
  assets: bigint
  /** 0: there is one period, without an end. */
  periodSeconds: number
  /** What can still be spent in this period. */
  leftAssets: bigint
  /** Unix seconds; null if there is no next period. */
  renewsAt: number | null
  /** What the treasury holds of the asset. */
  heldAssets: bigint
}

/** Null if the rail has none. */
export async function readBudget(network: GovernedNetwork, { treasury }: RailAddresses): Promise<BudgetView | null> {
  if (!(await hasBudgets(network))) return null
  const [budget, leftAssets, renewsAt] = await network.client.readContract({
    address: treasury,
    abi: railTreasuryAbi,
    functionName: 'budgetOf',
  })
  if (BigInt(budget.asset) === 0n) return null
  const [asset, heldAssets] = await Promise.all([
    assetAt(network, budget.asset),
    readBalance(network, budget.asset, treasury),
  ])
  return { ...budget, asset, leftAssets, renewsAt: Number(renewsAt) || null, heldAssets }
}
