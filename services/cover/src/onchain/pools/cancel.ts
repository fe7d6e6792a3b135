import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { Asset } from '../asset.ts'
import type { PlannedCall } from '../planned-call.ts'
import { type Sender, simulateCall } from '../send-calls.ts'
import { cancelCall } from './calls.ts'
import { requireAmount } from './payment.ts'
import { poolHoldings, readOpenCover } from './read.ts'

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
  const { asset } = await readOpenCover(network, coverId)
  const sumInsuredAssets = wantedAssets ?? (await poolHoldings(network, account.address, [coverId]))[0]?.units
  if (!sumInsuredAssets)
    throw inputError('not-holder', `${account.address} holds no part of cover ${coverId}: use the holder's account`, {
      coverId,
      account: account.address,
    })
  const call = cancelCall(network.manifest, coverId, sumInsuredAssets, account.address)
  const refundAssets = (await simulateCall(sender, call)) as bigint // what `cancel` returns
  return { calls: [call], asset, sumInsuredAssets, refundAssets }
}
