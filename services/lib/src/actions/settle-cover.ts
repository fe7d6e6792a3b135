import type { SentCall } from '@nexus/actions/send-calls'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import { planSettlement, type Settlement } from '@nexus/cover/onchain/pools/settlement'
import { type Client, zeroAddress } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type SettleCoverParameters = WriteParameters & CoverReference
export type PrepareSettleCoverReturnType = Settlement & Prepared
export type SettleCoverReturnType = Settlement & { transactions: SentCall[] }
export type SettleCoverErrorCode = SendErrorCode | GetCoverErrorCode | 'cover-closed'

/**
 * Applies the evidence of a cover's window, for all its holders. They can then `collect`. Anyone can do this, and keepers do it too: if one
 * was faster, the error is `cover-closed`. `getCover` says whether it is time: its `next.kind` is then `settle`.
 * Evidence of hundreds of packs takes several transactions.
 * @throws NexusError with a `SettleCoverErrorCode`. The reason of `would-revert` is `Products_TooEarly`.
 * @example
 * const { status, payoutAssets } = await settleCover(client, { manifest, coverId })
 */
export async function settleCover(client: Client, parameters: SettleCoverParameters): Promise<SettleCoverReturnType> {
  const transactions: SentCall[] = []
  for (;;) {
    const settlement = await sendAction(client, parameters, 'settleCover', () => prepareSettleCover(client, parameters))
    transactions.push(...settlement.transactions)
    if (!settlement.isStep) return { ...settlement, transactions }
  }
}

/**
 * Finds the evidence, simulates the settlement, and returns its result and the call of `settleCover`. It sends nothing, and needs no account.
 * @throws NexusError with a `SettleCoverErrorCode`
 * @example
 * const { payoutAssets, aepIds } = await prepareSettleCover(publicClient, { manifest, coverId })
 */
export async function prepareSettleCover(
  client: Client,
  parameters: SettleCoverParameters,
): Promise<PrepareSettleCoverReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId }')
  const account = parameters.account ?? client.account ?? zeroAddress
  const sender = await connectSender(client, { ...parameters, account })
  return planSettlement(sender, await resolveCoverId(sender.network, parameters))
}
