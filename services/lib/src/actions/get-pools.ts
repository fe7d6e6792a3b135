import { findAsset } from '@nexus/actions/asset'
import { describePool, type PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { openedPools } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import type { Client } from 'viem'
import { connect, eachGeneration, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireParameters } from '../usage.ts'

export interface GetPoolsParameters extends NetworkParameters {
  /** A symbol of the manifest, or an address. Default: the tokens that the manifest lists, since anyone can open a pool in a false one. */
  asset?: string | undefined
  /** The max number of pools. Default: 50. */
  limit?: number | undefined
  /** Skips this many of the newest pools. */
  offset?: number | undefined
}

export interface GetPoolsReturnType {
  /** The newest first. */
  pools: PoolDescription[]
  /** The number of pools without `limit` and `offset`. */
  total: number
}

export type GetPoolsErrorCode = ChainErrorCode | 'no-such-asset' | 'usage'

/**
 * Lists pools. Anyone can open one, also with prices that are too low: read its offers with `getPool` before you deposit.
 * @throws NexusError with a `GetPoolsErrorCode`
 * @example
 * const { pools } = await getPools(client, { manifest })
 * const takingDeposits = pools.filter(pool => pool.state === 'funding')
 */
export async function getPools(client: Client, parameters: GetPoolsParameters): Promise<GetPoolsReturnType> {
  requireParameters(parameters, '{ manifest }')
  const { manifest, asset, limit = 50, offset = 0 } = parameters
  if (![limit, offset].every(count => Number.isInteger(count) && count >= 0))
    throw inputError('usage', `invalid limit ${limit} or offset ${offset}: expected whole numbers from 0`)
  const network = await connect(client, manifest)
  const assets = asset === undefined ? Object.values(manifest.assets) : [(await findAsset(network, asset)).address]
  // An empty filter would match every token.
  const generations = assets.length > 0 ? eachGeneration(network, 'CoverPools') : []
  const lists = generations.map(async own => (await openedPools(own, assets)).map(poolId => ({ own, poolId })))
  const opened = (await Promise.all(lists)).flat()
  const pools = await Promise.all(
    opened.slice(offset, offset + limit).map(({ own, poolId }) => describePool(own, poolId)),
  )
  return { pools, total: opened.length }
}
