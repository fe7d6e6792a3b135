import { planChecked } from '@nexus/actions/check-again'
import type { SentCall } from '@nexus/actions/send-calls'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import { type PlannedFunding, planFunding } from '@nexus/cover/onchain/pools/subsidy'
import type { Address, Client, Hex } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type FundSubsidyParameters = WriteParameters &
  CoverReference & {
    /** Added to the budget, in base units of the pool's token. With 0, only the seller changes. */
    assets: bigint
    /** The only account that can buy the offer, and so spend the budget. Default: the one that is named already. */
    seller?: Address | undefined
  }

export type FundedSubsidy = Omit<PlannedFunding, 'calls'> & { coverId: Hex; assets: bigint }
export type PrepareFundSubsidyReturnType = FundedSubsidy & Prepared
export type FundSubsidyReturnType = FundedSubsidy & { transactions: SentCall[] }

export type FundSubsidyErrorCode =
  | SendErrorCode
  | GetCoverErrorCode
  | 'no-sponsor'
  | 'no-seller'
  | 'bad-seller'
  | 'sale-closed'
  | 'bad-amount'
  | 'insufficient-balance'

/**
 * Adds to the budget of a sponsored offer, and names its seller. Only the offer's sponsor can do this. The sponsor trusts the seller with
 * the whole budget: the contract cannot tell for whom it buys.
 * @throws NexusError with a `FundSubsidyErrorCode`. The reason of `would-revert` is `Pools_NotSponsor`.
 * @example
 * await fundSubsidy(client, { manifest, coverId, seller, assets: parseUnits('2000', 6) })
 */
export async function fundSubsidy(client: Client, parameters: FundSubsidyParameters): Promise<FundSubsidyReturnType> {
  return sendAction(client, parameters, 'fundSubsidy', () => prepareFundSubsidy(client, parameters))
}

/**
 * Simulates the funding, and returns the budget afterwards and the calls of `fundSubsidy`. It sends nothing.
 * @throws NexusError with a `FundSubsidyErrorCode`
 * @example
 * const { calls, budgetAssets } = await prepareFundSubsidy(client, { manifest, account, coverId, seller, assets })
 */
export async function prepareFundSubsidy(
  client: Client,
  parameters: FundSubsidyParameters,
): Promise<PrepareFundSubsidyReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId, seller, assets }')
  const { assets } = parameters
  const seller = parameters.seller === undefined ? undefined : parseRecipient(parameters.seller, 'seller')
  const sender = await connectSender(client, parameters)
  const coverId = await resolveCoverId(sender.network, parameters)
  return { coverId, assets, ...(await planChecked(() => planFunding(sender, { coverId, assets, seller }))) }
}
