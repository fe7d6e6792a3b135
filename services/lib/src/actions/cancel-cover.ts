import type { Asset } from '@nexus/actions/asset'
import type { SentCall } from '@nexus/actions/send-calls'
import { planCancellation } from '@nexus/cover/onchain/pools/cancel'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import type { Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type CancelCoverParameters = WriteParameters &
  CoverReference & {
    /** The sum insured to give back, in base units. Default: all that the account holds. */
    sumInsuredAssets?: bigint | undefined
  }

export interface CancelledCover {
  coverId: Hex
  asset: Asset
  /** The sum insured that is given back. */
  sumInsuredAssets: bigint
  /** The buyer's part of its premium, less the offer's cancellation fee. A sponsor's part goes back to its budget. */
  refundAssets: bigint
}

export type PrepareCancelCoverReturnType = CancelledCover & Prepared
export type CancelCoverReturnType = CancelledCover & { transactions: SentCall[] }
export type CancelCoverErrorCode = SendErrorCode | GetCoverErrorCode | 'bad-amount' | 'cover-closed' | 'not-holder'

/**
 * Gives a cover back, or a part of it, before its `cancellationEndsAt`. Only the holder can do this.
 * @throws NexusError with a `CancelCoverErrorCode`. The reason of `would-revert` is `Pools_NotCancellable` or `ERC1155InsufficientBalance`.
 * @example
 * const { refundAssets } = await cancelCover(client, { manifest, coverId })
 */
export async function cancelCover(client: Client, parameters: CancelCoverParameters): Promise<CancelCoverReturnType> {
  return sendAction(client, parameters, 'cancelCover', () => prepareCancelCover(client, parameters))
}

/**
 * Simulates a cancellation, and returns its refund and the call of `cancelCover`. It sends nothing.
 * @throws NexusError with a `CancelCoverErrorCode`
 * @example
 * const { refundAssets } = await prepareCancelCover(client, { manifest, account, coverId })
 */
export async function prepareCancelCover(
  client: Client,
  parameters: CancelCoverParameters,
): Promise<PrepareCancelCoverReturnType> {
  const sender = await connectSender(client, parameters)
  const coverId = await resolveCoverId(sender.network, parameters)
  return { coverId, ...(await planCancellation(sender, coverId, parameters.sumInsuredAssets)) }
}
