import type { SentCall } from '@nexus/actions/send-calls'
import type { MembersStanding } from '@nexus/cover/onchain/pools/insured-members'
import type { Client } from 'viem'
import { type GroupPurchaseParameters, prepareGroupPurchase } from '../purchase.ts'
import { throwForSdk } from '../remedies.ts'
import { requireBoolean, requireNetwork } from '../usage.ts'
import { type Prepared, sendAction } from '../write.ts'
import type { BoughtCover, BuyCoverErrorCode } from './buy-cover.ts'

export type BuyForMembersParameters = GroupPurchaseParameters

/** The amounts are those of all members together. */
export type BoughtForMembers = Omit<BoughtCover, 'holder'> & {
  /** What the members held before. */
  standing: MembersStanding
}
export type PrepareBuyForMembersReturnType = BoughtForMembers & Prepared
export type BuyForMembersReturnType = BoughtForMembers & { transactions: SentCall[] }
export type BuyForMembersErrorCode = BuyCoverErrorCode | 'bad-members' | 'replaced-accounts' | 'not-supported'

/**
 * As `buyCover` for a list of members, 500 in each transaction. Each member holds its own cover, and gets its own payouts
 * and refunds. A repeated or corrected list buys only the difference, unless `again` is set. It refuses a list that adds
 * new accounts and lacks some that the payer has insured, unless `allowNewAccounts` is set.
 * @throws NexusError with a `BuyForMembersErrorCode`
 * @example
 * const members = [{ holder, sumInsuredAssets: parseUnits('200', 6) }]
 * const { priceAssets } = await buyForMembers(client, { manifest, coverId, members })
 */
export async function buyForMembers(
  client: Client,
  parameters: BuyForMembersParameters,
): Promise<BuyForMembersReturnType> {
  return sendAction(client, parameters, 'buyForMembers', () => prepareBuyForMembers(client, parameters))
}

/**
 * Simulates the purchase, and returns its price and the calls of `buyForMembers`. It sends nothing.
 * @throws NexusError with a `BuyForMembersErrorCode`
 * @example
 * const { priceAssets, subsidyAssets } = await prepareBuyForMembers(client, { manifest, account, coverId, members })
 */
export async function prepareBuyForMembers(
  client: Client,
  parameters: BuyForMembersParameters,
): Promise<PrepareBuyForMembersReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId, members }')
  requireBoolean('again', parameters.again)
  requireBoolean('allowNewAccounts', parameters.allowNewAccounts)
  requireBoolean('beyondBonds', parameters.beyondBonds)
  requireBoolean('allowUnmeasured', parameters.allowUnmeasured)
  return prepareGroupPurchase(client, parameters).catch(throwForSdk)
}
