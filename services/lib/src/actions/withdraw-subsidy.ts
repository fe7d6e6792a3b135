import type { SentCall } from '@nexus/actions/send-calls'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import { type PlannedSubsidyWithdrawal, planSubsidyWithdrawal } from '@nexus/cover/onchain/pools/subsidy'
import type { Client, Hex } from 'viem'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type WithdrawSubsidyParameters = WriteParameters & CoverReference
export type WithdrawnSubsidy = Omit<PlannedSubsidyWithdrawal, 'calls'> & { coverId: Hex }
export type PrepareWithdrawSubsidyReturnType = WithdrawnSubsidy & Prepared
export type WithdrawSubsidyReturnType = WithdrawnSubsidy & { transactions: SentCall[] }
export type WithdrawSubsidyErrorCode = SendErrorCode | GetCoverErrorCode | 'no-sponsor'

/**
 * Sends the unspent budget of an offer back to its sponsor, which stops its sale. The sponsor can do this at any time, and anyone once
 * the sale is over. It is safe to repeat: cancellations and refunds fill the budget again.
 * @throws NexusError with a `WithdrawSubsidyErrorCode`. The reason of `would-revert` is `Pools_NotSponsor`.
 * @example
 * const { assets } = await withdrawSubsidy(client, { manifest, coverId })
 */
export async function withdrawSubsidy(
  client: Client,
  parameters: WithdrawSubsidyParameters,
): Promise<WithdrawSubsidyReturnType> {
  return sendAction(client, parameters, 'withdrawSubsidy', () => prepareWithdrawSubsidy(client, parameters))
}

/**
 * Returns the unspent budget, and the call of `withdrawSubsidy`. It sends nothing.
 * @throws NexusError with a `WithdrawSubsidyErrorCode`
 * @example
 * const { assets, calls } = await prepareWithdrawSubsidy(client, { manifest, account, coverId })
 */
export async function prepareWithdrawSubsidy(
  client: Client,
  parameters: WithdrawSubsidyParameters,
): Promise<PrepareWithdrawSubsidyReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId }')
  const sender = await connectSender(client, parameters)
  const coverId = await resolveCoverId(sender.network, parameters)
  return { coverId, ...(await planSubsidyWithdrawal(sender, coverId)) }
}
