import type { Asset } from '@nexus/actions/asset'
import type { SentCall } from '@nexus/actions/send-calls'
import { planCollection } from '@nexus/cover/onchain/pools/collect'
import { parseCoverId, parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { inputError } from '@nexus/kit/errors'
import type { Address, Client, Hex } from 'viem'
import { parseRecipient } from '../account.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'
import { connectSender, type Prepared, sendAction, type WriteParameters } from '../write.ts'
import type { GetCoverErrorCode } from './get-cover.ts'

export type CollectParameters = WriteParameters & {
  /** The account whose money it is. The money goes there, whoever sends. Default: the account that sends. */
  owner?: Address | undefined
} & (
    | {
        /** Collects from this cover only. */
        coverId: Hex
        poolId?: undefined
      }
    | {
        /** Collects capital, premium shares and unspent subsidies, and from all covers of this pool. */
        poolId: Hex
        /** Leaves out all but the capital. */
        capitalOnly?: boolean | undefined
        coverId?: undefined
      }
  )

export interface Collected {
  owner: Address
  asset: Asset
  /** In base units. It is 0 if nothing is due, and then nothing is sent. */
  assets: bigint
}

export type PrepareCollectReturnType = Collected & Prepared
export type CollectReturnType = Collected & { transactions: SentCall[] }
export type CollectErrorCode = SendErrorCode | GetCoverErrorCode

/**
 * Pays an account what is due to it: the payouts and refunds of settled covers, its premium shares, its unspent subsidies once
 * their sale is over, and its capital with premiums once the pool has ended. Anyone can do this for anyone. It is safe to repeat.
 * @throws NexusError with a `CollectErrorCode`
 * @example
 * const { assets } = await collect(client, { manifest, coverId })
 */
export async function collect(client: Client, parameters: CollectParameters): Promise<CollectReturnType> {
  return sendAction(client, parameters, 'collect', () => prepareCollect(client, parameters))
}

/**
 * Returns what is due to an account, and the calls of `collect`. It sends nothing. With an `owner`, it needs no account.
 * @throws NexusError with a `CollectErrorCode`
 * @example
 * const { assets, calls } = await prepareCollect(publicClient, { manifest, poolId, owner })
 */
export async function prepareCollect(client: Client, parameters: CollectParameters): Promise<PrepareCollectReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId }')
  if ((parameters.coverId === undefined) === (parameters.poolId === undefined))
    throw inputError('usage', 'name either a `coverId` or a `poolId` to collect from')
  const source =
    parameters.coverId === undefined
      ? { poolId: parsePoolId(parameters.poolId), capitalOnly: parameters.capitalOnly === true }
      : { coverId: parseCoverId(parameters.coverId) }
  const named = parameters.owner === undefined ? {} : { account: parseRecipient(parameters.owner, 'owner') }
  const { network, account } = await connectSender(client, { ...parameters, ...named })
  return { owner: account.address, ...(await planCollection(network, account.address, source)) }
}
