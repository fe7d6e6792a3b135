/** What would make a proposal fail after its vote is refused before it. */

import { amountText } from '@nexus/actions/asset'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTimelockAbi } from '@nexus/chain/abi/RailTimelock'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { GovernedNetwork, Rail } from '../../contracts.ts'
import { readBudget } from '../budget.ts'
import { nameConsenter } from '../consenter.ts'
import type { Budget } from './action.ts'

/** `planned` has the settings that earlier calls of the same proposal bring about. Its caller answers for the proposal's total spending. */
export interface PlannedRail extends Rail {
  planned?: { budget: Budget; feeBps?: number; models?: readonly Hex[] }
}

/** Seconds from a proposal to its execution: `least` with a super quorum, `usual` after the whole voting period. */
export async function readDecisionSeconds(
  { client }: GovernedNetwork,
  rail: Rail,
): Promise<{ least: number; usual: number }> {
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const [votingDelay, votingPeriod, timelockDelay] = await Promise.all([
    client.readContract({ ...governor, functionName: 'votingDelay' }),
    client.readContract({ ...governor, functionName: 'votingPeriod' }),
    client.readContract({ address: rail.timelock, abi: railTimelockAbi, functionName: 'getMinDelay' }),
  ])
  const least = Number(votingDelay + timelockDelay)
  return { least, usual: least + Number(votingPeriod) }
}

/** @param what ends at the deadline, such as "the sale ends" @throws NexusError `too-late` */
export async function requireTime(network: GovernedNetwork, rail: Rail, deadline: number, what: string): Promise<void> {
  const [{ least }, { timestamp }] = await Promise.all([readDecisionSeconds(network, rail), network.client.getBlock()])
  const earliest = Number(timestamp) + least
  if (earliest < deadline) return
  throw inputError(
    'too-late',
    `${what} at ${formatUtcSeconds(deadline)}, but the rail cannot execute a new proposal before ${formatUtcSeconds(earliest)}`,
    { deadline, earliest },
  )
}

/**
 * The treasury may still be filled during the vote, so its balance is not checked.
 * @param asset what the receiver takes; left out if it takes any
 * @throws NexusError `bad-amount`, `no-budget`, `other-asset`, `over-budget`
 */
export async function requireBudget(
  network: GovernedNetwork,
  rail: PlannedRail,
  assets: bigint,
  asset?: Address,
): Promise<void> {
  if (assets <= 0n) throw inputError('bad-amount', 'the amount must be more than 0')
  if (rail.planned && (!asset || isAddressEqual(asset, rail.planned.budget.asset))) return
  const budget = await readBudget(network, rail)
  if (!budget || budget.assets === 0n)
    throw inputError(
      'no-budget',
      `rail ${rail.id} has no budget: it can propose one, to which the ${nameConsenter(network.manifest)} must consent`,
    )
  if (asset && !isAddressEqual(asset, budget.asset.address))
    throw inputError('other-asset', `this takes the token ${asset}, but the rail's budget is in ${budget.asset.symbol}`)
  const { leftAssets, renewsAt } = budget
  const [{ usual }, { timestamp }] = await Promise.all([readDecisionSeconds(network, rail), network.client.getBlock()])
  const isRenewed = renewsAt !== null && renewsAt <= Number(timestamp) + usual
  if (assets <= (isRenewed ? budget.assets : leftAssets)) return
  const renewal = renewsAt === null ? '' : ` until ${formatUtcSeconds(renewsAt)}`
  throw inputError(
    'over-budget',
    `${amountText(assets, budget.asset)} is more than the budget has left${renewal}: ${amountText(leftAssets, budget.asset)} of ${amountText(budget.assets, budget.asset)}. Choose less, or propose another budget, to which the ${nameConsenter(network.manifest)} must consent`,
    { assets, leftAssets },
  )
}
