/** The one description of a pool. Commands, pages and MCP tools render it. */
import type { Address, Hex } from 'viem'
import { type Asset, isListedAsset } from '../asset.ts'
import type { Readable } from '../reading.ts'
import { capitalIdsOf, coverIdsOf, poolHoldings, viewOfferPool } from './read.ts'

/** Amounts are base units of `asset`. Times are unix seconds. */
export interface PoolDescription {
  poolId: Hex
  /** `funding`: it takes deposits. `selling`: it sells covers. `ended`: depositors collect. */
  state: 'funding' | 'selling' | 'ended'
  asset: Asset
  /** False if the manifest does not list the token. Its symbol is then a stranger's text, and may be false. */
  isAssetListed: boolean
  /** The account that can end sales early. */
  manager: Address
  /** Only the manager buys covers, on behalf of their holders. */
  isManagerSeller: boolean
  /** Deposits end and sales begin. */
  startsAt: number
  /** Sales end, and depositors can collect. */
  endsAt: number
  /** All deposits: junior and senior capital. */
  capitalAssets: bigint
  juniorAssets: bigint
  seniorAssets: bigint
  /** The senior capital that the junior capital still has room for. */
  seniorRoomAssets: bigint
  /** Capital and earned premium that no open cover can take. What depositors have collected is not subtracted. */
  freeAssets: bigint
  /** The sum that all offers together can still insure. Operators' bonds may limit it. It is 0 once the pool has ended. */
  capacityAssets: bigint
  /** One for each offer, in their order. */
  coverIds: Hex[]
  /** The time of the block that was read. */
  readAt: number
}

/** @throws NexusError `no-such-pool`, `no-cover-pools` */
export async function describePool(network: Readable, poolId: Hex): Promise<PoolDescription> {
  const pool = await viewOfferPool(network, poolId)
  const state = pool.now < pool.startsAt ? 'funding' : pool.now < pool.endsAt ? 'selling' : 'ended'
  return {
    poolId: pool.poolId,
    state,
    asset: pool.asset,
    isAssetListed: isListedAsset(network.manifest, pool.asset.address),
    manager: pool.manager,
    isManagerSeller: pool.isManagerSeller,
    startsAt: pool.startsAt,
    endsAt: pool.endsAt,
    capitalAssets: pool.juniorAssets + pool.seniorAssets,
    juniorAssets: pool.juniorAssets,
    seniorAssets: pool.seniorAssets,
    seniorRoomAssets: pool.seniorRoomAssets,
    freeAssets: pool.freeAssets,
    capacityAssets: state === 'ended' ? 0n : pool.leftAssets,
    coverIds: coverIdsOf(pool),
    readAt: pool.now,
  }
}

/** An account's capital in a pool. */
export interface Deposits {
  owner: Address
  juniorAssets: bigint
  seniorAssets: bigint
  /** Capital and premium that the owner can collect now. */
  collectableAssets: bigint
}

export async function readDeposits(network: Readable, poolId: Hex, owner: Address): Promise<Deposits> {
  const ids = capitalIdsOf(poolId)
  const holdings = await poolHoldings(network, owner, [ids.junior, ids.senior])
  const [juniorAssets = 0n, seniorAssets = 0n] = holdings.map(({ units }) => units)
  const collectableAssets = holdings.reduce((sum, holding) => sum + holding.collectableAssets, 0n)
  return { owner, juniorAssets, seniorAssets, collectableAssets }
}
