/** The one description of a pool. Commands, pages and MCP tools render it. */

import { type Asset, isListedAsset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type PoolsVersion, readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, type Hex, parseAbi, zeroAddress } from 'viem'
import type { PremiumShare } from './pool-terms.ts'
import { capitalIdsOf, coverIdsOf, poolHoldings, premiumSharesId, viewOfferPool } from './read.ts'
import { findSeller } from './read-seller.ts'

/** Amounts are base units of `asset`. Times are unix seconds. */
export interface PoolDescription {
  poolId: Hex
  /** Of the contract. docs/released/pools.md says how the first version differs. */
  version: PoolsVersion
  /** `funding`: it takes deposits. `selling`: it sells covers. `ended`: depositors collect. */
  state: 'funding' | 'selling' | 'ended'
  asset: Asset
  /** False if the manifest does not list the token. Its symbol is then a stranger's text, and may be false. */
  isAssetListed: boolean
  /** The account that can end sales early. Anyone can name any account, so show `seller`. */
  manager: Address
  /** The manager, once it has consented. Until then the pool has no seller, and nobody's bond backs it. */
  seller: Address | null
  /** Nobody else can buy until the manager has consented. Pools of the first version do not wait for that. */
  awaitsConsent: boolean
  /** Disputed evidence can pay before the dispute ends. Holders keep that money, so depositors may bear a false payout. */
  paysDuringDispute: boolean
  /** Limits all covers together, in per cent of what operators lose if they sign false evidence. Null: there is no limit. */
  maxBondPercent: number | null
  /** That limit is 0, because no bonds back the operators' evidence now. The pool can sell nothing until they do. */
  isBondLimitZero: boolean
  /** The parts of the earned premium that do not go to depositors. */
  shares: PremiumShare[]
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
  /** The hash of each offer's public document; null if it has none. */
  documentHashes: (Hex | null)[]
  /** The time of the block that was read. */
  readAt: number
}

/** Pages load this file, and need nothing else of that contract's large ABI. */
const backingAbi = parseAbi(['function backingAssets() view returns (uint256)'])

async function lacksBonds({ client }: Readable, { bonds }: { bonds: Address | null }): Promise<boolean> {
  if (bonds === null) return false
  const question = { address: bonds, abi: backingAbi, functionName: 'backingAssets' } as const
  return (await withChainErrors(() => client.readContract(question))) === 0n
}

export const poolStateAt = (pool: { startsAt: number; endsAt: number }, now: number): PoolDescription['state'] =>
  now < pool.startsAt ? 'funding' : now < pool.endsAt ? 'selling' : 'ended'

export const awaitsConsent = (version: PoolsVersion, manager: Address, hasConsented: boolean): boolean =>
  version === 2 && !hasConsented && manager !== zeroAddress

/** @throws NexusError `no-such-pool`, `no-cover-pools` */
export async function describePool(network: Readable, poolId: Hex): Promise<PoolDescription> {
  const [pool, version] = await Promise.all([viewOfferPool(network, poolId), readPoolsVersion(network)])
  const { terms } = pool
  const [seller, isBondLimitZero] = await Promise.all([findSeller(network, pool, version), lacksBonds(network, terms)])
  const state = poolStateAt(pool, pool.now)
  return {
    poolId: pool.poolId,
    version,
    state,
    asset: pool.asset,
    isAssetListed: isListedAsset(network.manifest, pool.asset.address),
    manager: pool.manager,
    seller,
    awaitsConsent: awaitsConsent(version, pool.manager, seller !== null),
    // In the first version, a pool with a limit does so once it is listed, which can happen after the deposits.
    paysDuringDispute: version === 1 ? terms.maxBondPercent > 0 : terms.paysDuringDispute,
    maxBondPercent: terms.maxBondPercent || null,
    isBondLimitZero,
    shares: terms.shares,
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
    documentHashes: terms.offers.map(({ documentHash }) => documentHash),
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

/** An account's premium shares of a pool. */
export interface ShareHolding {
  /** Of the pool's earned premium. */
  bps: number
  collectableAssets: bigint
}

/** Null if the account has no share, and nothing left to collect from one. */
export async function readShareHolding(
  network: Readable,
  { poolId, shares }: Pick<PoolDescription, 'poolId' | 'shares'>,
  owner: Address,
): Promise<ShareHolding | null> {
  const [holding] = await poolHoldings(network, owner, shares.length > 0 ? [premiumSharesId(poolId)] : [])
  if (!holding || (holding.units === 0n && holding.collectableAssets === 0n)) return null
  return { bps: Number(holding.units), collectableAssets: holding.collectableAssets }
}
