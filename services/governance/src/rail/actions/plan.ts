/** Turns a ready-made proposal into its calls. */

import { isEarlierGovernor } from '@nexus/actions/earlier-governor'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { facilitiesAbi } from '@nexus/chain/abi/Facilities'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { easAbi } from '@nexus/chain/eas'
import { parseCoverId, parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { inputError } from '@nexus/kit/errors'
import { type Abi, decodeFunctionData, encodeFunctionData, type Hex, keccak256, stringToHex, zeroAddress } from 'viem'
import { toAccount } from 'viem/accounts'
import type { Call } from '../../call.ts'
import type { Rail } from '../../contracts.ts'
import { eventsAndErrorsAbi, railsOf } from '../../contracts.ts'
import { planRailTable, planSpendAndCall, spendCall } from '../../treasury/rail.ts'
import { hasBudgets, PREMIUM_FEE } from '../budget.ts'
import type { RailAction } from './action.ts'
import { planJoining, planNextFacility } from './facilities.ts'
import { planEnvoy, planVoteThere } from './federation.ts'
import { requireBudget } from './limits.ts'
import { planMembers } from './members.ts'
import { planDeposit, planEndorsement, planEndorsementWithdrawal, planSubsidy, planSubsidyEnd } from './pools.ts'
import { planRelease, planReview, planRound, planRoundFunding } from './rounds.ts'

export type RailActionErrorCode =
  | 'earlier-rail'
  | 'not-a-member'
  | 'already-member'
  | 'last-member'
  | 'no-votes'
  | 'no-such-proposal'
  | 'no-such-index'
  | 'bad-choice'
  | 'no-budget'
  | 'over-budget'
  | 'bad-amount'
  | 'other-asset'
  | 'too-many-payees'
  | 'no-contract'
  | 'too-late'
  | 'bad-pool-id'
  | 'bad-cover-id'
  | 'no-cover-pools'
  | 'no-such-pool'
  | 'no-such-cover'
  | 'fee-not-paid'
  | 'model-not-enabled'
  | 'not-endorsed'
  | 'no-sponsor'
  | 'no-seller'
  | 'bad-seller'
  | 'nothing-left'
  | 'no-layer'
  | 'no-facilities'
  | 'no-such-facility'
  | 'facility-full'
  | 'bad-layer'
  | 'no-rounds'
  | 'no-such-round'
  | 'bad-terms'
  | 'not-reviewer'
  | 'not-applied'

type Network = Sender['network']

/** A rail of an earlier release can propose these. Its reviews need the NVM's consent. */
const OF_EVERY_RAIL: readonly RailAction['kind'][] = [
  'admit',
  'remove',
  'setGuardian',
  'nameEnvoy',
  'voteInRail',
  'enable',
  'disable',
  'review',
  'release',
  'releaseMany',
]

/**
 * Refuses what the contracts would refuse after the vote, as far as that is known now.
 * @param reason the proposal's description. Calls that record a reason get its hash
 * @throws NexusError `usage`, `would-revert`, or with a `RailActionErrorCode`
 */
export async function planAction(network: Network, rail: Rail, action: RailAction, reason: string): Promise<Call[]> {
  if (!OF_EVERY_RAIL.includes(action.kind) && !(await hasBudgets(network)))
    throw inputError(
      'earlier-rail',
      `rail ${rail.id} has the contracts of an earlier release: it has no budget or fee, endorses no pool and opens no round. It pays by a call of RailTreasury.pay, with the seats' consent`,
    )
  const reasonHash = keccak256(stringToHex(reason))
  const onBook = (data: Hex): Call => ({ to: railsOf(network.manifest).book, value: 0n, data })
  const onTreasury = (data: Hex): Call => ({ to: rail.treasury, value: 0n, data })
  const tried = (abi: Abi, calls: Call[]) => tryEach(network, rail, abi, calls)
  switch (action.kind) {
    case 'spend': {
      await requireBudget(network, rail, action.assets)
      return [spendCall(rail, action.to, action.assets, reasonHash)]
    }
    case 'spendTable':
      return planRailTable(network, rail, action, reasonHash)
    case 'spendAndCall':
      return planSpendAndCall(network, rail, action, reasonHash)
    case 'setBudget': {
      const data = encodeFunctionData({ abi: railTreasuryAbi, functionName: 'setBudget', args: [action.budget] })
      return tried(railTreasuryAbi, [onTreasury(data)])
    }
    case 'setFee': {
      const data = encodeFunctionData({ abi: railBookAbi, functionName: 'setFee', args: [PREMIUM_FEE, action.bps] })
      return tried(railBookAbi, [onBook(data)])
    }
    case 'enable':
    case 'disable': {
      if (action.componentIds.length === 0) throw inputError('usage', 'name at least one model')
      const functionName = action.kind === 'enable' ? 'enablePack' : 'disablePack'
      const ids = [...new Set(action.componentIds)]
      return tried(
        railBookAbi,
        ids.map(id => onBook(encodeFunctionData({ abi: railBookAbi, functionName, args: [id] }))),
      )
    }
    case 'admit':
    case 'remove':
      return planMembers(network, rail, action, reasonHash)
    case 'setGuardian': {
      const nobody = !action.guardian && (await isEarlierGovernor(network, rail.governor)) ? rail.timelock : zeroAddress
      const args = [action.guardian ?? nobody] as const
      const data = encodeFunctionData({ abi: railGovernorAbi, functionName: 'setProposalGuardian', args })
      return [{ to: rail.governor, value: 0n, data }]
    }
    case 'nameEnvoy':
      return planEnvoy(network, rail, action)
    case 'voteInRail':
      return planVoteThere(network, rail, action)
    case 'joinIndex':
    case 'leaveIndex': {
      const { planJoinIndex, planLeaveIndex } = await import('./indices.ts')
      if (action.kind === 'leaveIndex') return planLeaveIndex(network, rail, action.feedId)
      return tried([...easAbi, ...railBookAbi], await planJoinIndex(network, rail, action.feedId))
    }
    case 'endorse':
      return planEndorsement(network, rail, parsePoolId(action.poolId))
    case 'withdrawEndorsement':
      return planEndorsementWithdrawal(network, rail, parsePoolId(action.poolId))
    case 'subsidise':
      return planSubsidy(network, rail, { ...action, coverId: parseCoverId(action.coverId) })
    case 'endSubsidy':
      return planSubsidyEnd(network, rail, parseCoverId(action.coverId))
    case 'fundPlan':
      return planDeposit(network, rail, { ...action, poolId: parsePoolId(action.poolId) })
    case 'cede': {
      // Pages have no form for it, and need not load the checks of a sale.
      const { planCeding } = await import('./cede.ts')
      return planCeding(network, rail, { ...action, coverId: parseCoverId(action.coverId) }, reasonHash)
    }
    case 'joinFacility':
      return planJoining(network, rail, action)
    case 'nameNextFacility':
      return tried(facilitiesAbi, await planNextFacility(network, rail, action))
    case 'openRound':
      // The factory checks the terms. The trial is without money, which the treasury may get during the vote.
      await tried(railTreasuryAbi, await planRound(network, rail, { ...action, assets: 0n }))
      return planRound(network, rail, action)
    case 'fundRound':
      return planRoundFunding(network, rail, action)
    case 'review':
      return planReview(network, rail, action, reasonHash)
    case 'release':
    case 'releaseMany':
      return tried(quadraticRoundAbi, await planRelease(network, rail, action, reasonHash))
    default:
      throw inputError('usage', `unknown kind of action: ${JSON.stringify((action as { kind?: unknown }).kind)}`)
  }
}

/** Simulates each call by itself, as the rail's timelock. */
async function tryEach(network: Network, rail: Rail, abi: Abi, calls: Call[]): Promise<Call[]> {
  const sender = { network, account: toAccount(rail.timelock), abi: eventsAndErrorsAbi }
  for (const { to: address, data } of calls) {
    const { functionName, args = [] } = decodeFunctionData({ abi, data })
    await simulateCall(sender, { label: functionName, address, abi, functionName, args })
  }
  return calls
}
