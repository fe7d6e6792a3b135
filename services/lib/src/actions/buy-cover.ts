import type { Asset } from '@nexus/cover/onchain/asset'
import { planPurchase } from '@nexus/cover/onchain/pools/buy'
import { type CoverReference, resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import type { SentCall } from '@nexus/cover/onchain/send-calls'
import { readList } from '@nexus/cover/terms/distribution/list'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client, Hex } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireBoolean } from '../usage.ts'
import { connectSender, type Prepared, sendPrepared, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type BuyCoverParameters = WriteParameters &
  CoverReference & {
    /** In base units of the pool's token. */
    sumInsuredAssets: bigint
    /** The account that payouts go to. Default: the account that pays. */
    holder?: Address | undefined
    /** In place of `holder`: the parsed JSON of a list from `nexus distribution list`. Its households share the payouts. */
    households?: unknown
    /** Buys a cover of an early-action plan even if all plans together could then pay more than operators would lose. */
    beyondBonds?: boolean | undefined
  }

export interface BoughtCover {
  coverId: Hex
  asset: Asset
  /** For a list of households, the contract that holds the cover for them. */
  holder: Address
  sumInsuredAssets: bigint
  premiumAssets: bigint
}

export type PrepareBuyCoverReturnType = BoughtCover & Prepared
export type BuyCoverReturnType = BoughtCover & { transactions: SentCall[] }

export type BuyCoverErrorCode =
  | SendErrorCode
  | GetCoverErrorCode
  | 'bad-amount'
  | 'insufficient-balance'
  | 'plans-exceed-bonds'
  | 'bad-list'
  | 'no-distributions'
  | 'other-asset'
  | 'claims-end-early'

/**
 * Buys a cover at the price of its offer. It approves exactly the premium first. Each call buys more, so look a transaction up before you
 * repeat one that ended with `unknown`.
 * @throws NexusError with a `BuyCoverErrorCode`. The reason of `would-revert` is `Pools_NotOnSale`, `Pools_SoldOut` or `Pools_NotManager`.
 * @example
 * const { coverId, premiumAssets } = await buyCover(client, { manifest, poolId, sumInsuredAssets: parseUnits('1000', 6) })
 */
export async function buyCover(client: Client, parameters: BuyCoverParameters): Promise<BuyCoverReturnType> {
  const { calls, ...cover } = await prepareBuyCover(client, parameters)
  return { ...cover, transactions: await sendPrepared(client, { ...parameters, calls }) }
}

/**
 * Simulates a purchase, and returns its premium and the calls of `buyCover`. It sends nothing.
 * @throws NexusError with a `BuyCoverErrorCode`
 * @example
 * const { calls, premiumAssets } = await prepareBuyCover(client, { manifest, account, coverId, sumInsuredAssets })
 */
export async function prepareBuyCover(
  client: Client,
  parameters: BuyCoverParameters,
): Promise<PrepareBuyCoverReturnType> {
  requireBoolean('beyondBonds', parameters.beyondBonds)
  const { sumInsuredAssets, holder, households, beyondBonds = false } = parameters
  const coverId = resolveCoverId(parameters)
  if (holder !== undefined && households !== undefined)
    throw inputError('usage', 'a cover is bought for a `holder` or for `households`: give one of them')
  const sender = await connectSender(client, parameters)
  const insured =
    households === undefined ? parseRecipient(holder ?? sender.account.address, 'holder') : readList(households).terms
  return {
    coverId,
    sumInsuredAssets,
    ...(await planPurchase(sender, { coverId, sumInsuredAssets, insured, beyondBonds })),
  }
}
