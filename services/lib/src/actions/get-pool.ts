import { describeOffers, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import {
  type Deposits,
  describePool,
  type PoolDescription,
  readDeposits,
  readShareHolding,
  type ShareHolding,
} from '@nexus/cover/onchain/pools/describe-pool'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { type PoolOutlook, readOutlook } from '@nexus/cover/onchain/pools/outlook'
import type { Address, Client, Hex } from 'viem'
import { parseRecipient } from '../account.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export interface GetPoolParameters extends NetworkParameters {
  poolId: Hex
  /** Also reads this account's capital and premium shares in the pool. */
  depositor?: Address | undefined
}

export interface GetPoolReturnType extends PoolDescription {
  offers: OfferDescription[]
  /** Null without a `depositor`. */
  deposits: Deposits | null
  /** Null unless the `depositor` has premium shares. */
  shareHolding: ShareHolding | null
  /** Expected return, listing and the season's result. `getPool` always sets it. */
  outlook?: PoolOutlook
}

export type GetPoolErrorCode = ChainErrorCode | 'no-cover-pools' | 'bad-pool-id' | 'no-such-pool' | 'bad-address'

/**
 * Describes a pool: its state, its capital and its offers.
 * @throws NexusError with a `GetPoolErrorCode`
 * @example
 * const pool = await getPool(client, { manifest, poolId })
 * const onSale = pool.offers.filter(offer => offer.sale === 'on-sale')
 */
export async function getPool(client: Client, parameters: GetPoolParameters): Promise<GetPoolReturnType> {
  requireNetwork(client, parameters, '{ manifest, poolId }')
  const poolId = parsePoolId(parameters.poolId)
  const depositor = parameters.depositor === undefined ? null : parseRecipient(parameters.depositor, 'depositor')
  const network = await connect(client, parameters.manifest, parameters)
  const pool = await describePool(network, poolId)
  const [offers, deposits, shareHolding] = await Promise.all([
    describeOffers(network, pool),
    depositor && readDeposits(network, poolId, depositor),
    depositor && readShareHolding(network, pool, depositor),
  ])
  return { ...pool, offers, deposits, shareHolding, outlook: await readOutlook(network, pool, offers) }
}
