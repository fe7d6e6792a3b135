import { type Asset, amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { inputError, NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { cancelCall } from './calls.ts'
import { requireAmount } from './payment.ts'
import { poolHoldings, readOpenCover } from './read.ts'

const ONE_BPS = 10_000

export interface PlannedCancellation {
  calls: PlannedCall[]
  asset: Asset
  /** The sum insured that is given back. */
  sumInsuredAssets: bigint
  refundAssets: bigint
}

/**
 * @param wantedAssets the sum insured to give back; by default, all that the sender holds
 * @throws NexusError `bad-amount`, `no-such-cover`, `cover-closed`, `not-holder`, `would-revert`
 */
export async function planCancellation(
  sender: Sender,
  coverId: Hex,
  wantedAssets?: bigint,
): Promise<PlannedCancellation> {
  const { network, account } = sender
  if (wantedAssets !== undefined) requireAmount(wantedAssets, 'sum insured')
  const { cover, asset } = await readOpenCover(network, coverId)
  const heldAssets = (await poolHoldings(network, account.address, [coverId]))[0]?.units ?? 0n
  const sumInsuredAssets = wantedAssets ?? heldAssets
  if (!sumInsuredAssets)
    throw inputError('not-holder', `${account.address} holds no part of cover ${coverId}: use the holder's account`, {
      coverId,
      account: account.address,
    })
  const call = cancelCall(network.manifest, coverId, sumInsuredAssets, account.address)
  const { cancelFeeBps, from, waitingSeconds } = cover.offer
  const explanations: Record<string, string> = {
    Pools_NotCancellable:
      cancelFeeBps >= ONE_BPS
        ? `Cover ${coverId} cannot be cancelled: its offer allows no cancellations.`
        : `Cover ${coverId} can no longer be cancelled: that was possible until ${formatUtcSeconds(from - waitingSeconds)}.`,
    ERC1155InsufficientBalance: `Account ${account.address} is insured for ${amountText(heldAssets, asset)} by this cover, so it cannot cancel ${amountText(sumInsuredAssets, asset)}.`,
  }
  const refundAssets = (await simulateCall(sender, call).catch(error => explainRevert(error, explanations))) as bigint // what `cancel` returns
  return { calls: [call], asset, sumInsuredAssets, refundAssets }
}

/** The contract's errors lack the offer's terms and the token. The code and reason of the error stay. */
function explainRevert(error: unknown, explanations: Record<string, string>): never {
  if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
  const explanation = explanations[`${error.details['reason']}`]
  throw explanation ? inputError(error.code, explanation, { ...error.details, explanation }, error) : error
}
