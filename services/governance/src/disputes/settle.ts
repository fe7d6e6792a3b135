import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { requireBonds } from '@nexus/staking/operator-bonds/terms'
import type { Address, Hex } from 'viem'
import { type DisputeCost, type DisputeView, viewDispute } from './view.ts'

export interface PreparedSettlement {
  calls: PlannedCall[]
  dispute: DisputeView
  cost: DisputeCost
  /** Bonds go back if the evidence is void, proved false or declared a fault. Otherwise they are lost. */
  isReturned: boolean
  /** A second bond, which extended the dispute, is paid out too. */
  settlesHold: boolean
  /** The disputer's share of the operators' slashed bonds. Null if none is due. */
  rewardAssets: bigint | null
}

/**
 * Pays out the bonds of a dispute that has ended, and the reward once the evidence was proved false.
 * @throws NexusError `no-such-evidence`, `no-bond`, `not-decided` and `bond-kept` (exit 75)
 */
export async function prepareDisputeSettlement(sender: Sender, aepId: Hex): Promise<PreparedSettlement> {
  const dispute = await withChainErrors(() => viewDispute(sender.network, aepId))
  const { disputer, cost, state, finalAt, bondOutcome } = dispute
  const reward = cost && (await findReward(sender, cost.contract, aepId))
  const hold = cost && (await findHoldSettlement(sender, cost.contract, aepId))
  if (!cost || !(disputer || reward || hold))
    throw inputError('no-bond', `no bond is waiting for evidence pack ${aepId}: nobody paid one, or it was paid out`, {
      aepId,
    })
  if (state === 'disputed') {
    const message = dispute.isStillHeld
      ? `the pack is upheld, but held, so it can still be voided: try again from ${finalAt}`
      : `the dispute is not decided yet: try again after a ruling, or from ${finalAt}`
    throw tryAgainError('not-decided', message, { aepId, tryAgainAt: finalAt })
  }
  if (bondOutcome?.kind === 'kept') throw bondKeptError(aepId, bondOutcome.until)
  const settle: PlannedCall = {
    label: 'settle',
    address: cost.contract,
    abi: disputeBondAbi,
    functionName: 'settle',
    args: [aepId],
  }
  if (disputer) await simulateCall(sender, settle)
  return {
    calls: [...(disputer ? [settle] : []), ...(hold ? [hold] : []), ...(reward ? [reward.call] : [])],
    dispute,
    cost,
    isReturned: bondOutcome?.kind === 'returned',
    settlesHold: hold !== null,
    rewardAssets: reward?.assets ?? null,
  }
}

function bondKeptError(aepId: Hex, until: string | null) {
  const when = until ? `until ${until}` : 'until the bonds of their committee are free'
  return tryAgainError(
    'bond-kept',
    `nobody ruled on evidence pack ${aepId}, and its signers can be found at fault ${when}. The bond goes back if they are (\`nexus operator accuse\`), and is lost otherwise: try again then`,
    { aepId, tryAgainAt: until },
  )
}

/** @returns null if no bond extended the dispute, or the dispute is open */
async function findHoldSettlement(sender: Sender, contract: Address, aepId: Hex): Promise<PlannedCall | null> {
  const call: PlannedCall = {
    label: 'settle the bond that held it',
    address: contract,
    abi: disputeBondAbi,
    functionName: 'settleHold',
    args: [aepId],
  }
  const answer = await unlessRefused(() => simulateCall(sender, call))
  return 'refusal' in answer ? null : call
}

/** @returns null if none is due, or the network has no rewards */
async function findReward(
  sender: Sender,
  disputes: Address,
  aepId: Hex,
): Promise<{ assets: bigint; call: PlannedCall } | null> {
  if (!hasEvidenceBonds(sender.network.manifest)) return null
  const call: PlannedCall = {
    label: 'reward the dispute',
    ...requireBonds(sender.network),
    functionName: 'rewardDisputer',
    args: [disputes, aepId],
  }
  const answer = await unlessRefused(() => simulateCall(sender, call))
  return 'refusal' in answer ? null : { assets: answer.value as bigint, call } // the function returns the amount
}
