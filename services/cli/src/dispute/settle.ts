import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { amountText } from '@nexus/cover/onchain/asset'
import { unlessRefused } from '@nexus/cover/onchain/unless-refused'
import { viewDispute } from '@nexus/governance/disputes/view'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Address, Hex } from 'viem'
import { evidenceBondsOf } from '../operator/bonds/contract.ts'
import { reading } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../shared/write.ts'

/** Pays out the bond, and the reward once the evidence was proved false. @throws NexusError `no-bond`, `not-decided` (exit 75) */
export async function planSettle(deps: Deps, aepId: Hex): Promise<Plan> {
  const { disputer, cost, state, finalAt } = await reading(() => viewDispute(deps.network, aepId))
  const reward = cost && (await rewardOf(deps, cost.contract, aepId))
  const hold = cost && (await holdOf(deps, cost.contract, aepId))
  if (!cost || !(disputer || reward || hold))
    throw inputError('no-bond', `no bond is waiting for evidence pack ${aepId}: nobody paid one, or it was paid out`, {
      aepId,
    })
  if (state === 'disputed')
    throw tryAgainError('not-decided', `the dispute is not decided yet: try again after a ruling, or from ${finalAt}`, {
      aepId,
      tryAgainAt: finalAt,
    })
  const settle: PlannedCall = {
    label: 'settle',
    address: cost.contract,
    abi: disputeBondAbi,
    functionName: 'settle',
    args: [aepId],
  }
  if (disputer) await simulate(deps, settle)
  const isReturned = state === 'void'
  const bond = `${amountText(cost.bondAssets, cost.asset)} ${isReturned ? `goes back to ${disputer}` : 'is lost'}`
  const text = rows('Pay out the bond of a dispute', [
    ['pack', aepId],
    ['ruling', isReturned ? 'void: the dispute was right' : 'upheld: the dispute was wrong'],
    ['bond', disputer ? bond : 'was paid out before'],
    ...(hold ? [['bond that held it', isReturned ? 'goes back to who paid it' : 'is lost'] as Row] : []),
    ...(reward ? [['reward', `${amountText(reward.assets, cost.asset)} from the operators who lied`] as Row] : []),
  ])
  const effects = {
    aepId,
    state,
    disputer,
    isReturned,
    bondAssets: cost.bondAssets,
    rewardAssets: reward?.assets ?? 0n,
  }
  const calls = [...(disputer ? [settle] : []), ...(hold ? [hold] : []), ...(reward ? [reward.call] : [])]
  return { calls, effects, text }
}

/** Pays out what somebody paid to hold the dispute. @returns null where nobody did, or the dispute is open */
async function holdOf(deps: Deps, contract: Address, aepId: Hex): Promise<PlannedCall | null> {
  const call: PlannedCall = {
    label: 'settle the bond that held it',
    address: contract,
    abi: disputeBondAbi,
    functionName: 'settleHold',
    args: [aepId],
  }
  const answer = await unlessRefused(() => simulate(deps, call))
  return 'refusal' in answer ? null : call
}

/** @returns null where none is due, or the chain has none */
async function rewardOf(
  deps: Deps,
  disputes: Address,
  aepId: Hex,
): Promise<{ assets: bigint; call: PlannedCall } | null> {
  const bonds = evidenceBondsOf(deps.network)
  if (!bonds) return null
  const call: PlannedCall = {
    label: 'reward the dispute',
    address: bonds.address,
    abi: evidenceBondsAbi,
    functionName: 'rewardDisputer',
    args: [disputes, aepId],
  }
  const answer = await unlessRefused(() => simulate(deps, call))
  return 'refusal' in answer ? null : { assets: answer.value as bigint, call }
}
