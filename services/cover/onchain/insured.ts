import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { type Hex, isAddressEqual } from 'viem'
import type { Asset } from './asset.ts'
import { assetAt } from './asset.ts'
import { quorumOfBonds } from './bonds.ts'
import { coverAt, coverIdsOf, coverPoolsOf, openedPools, poolIdOf, tokenIdText, viewOfferPool } from './pools/read.ts'
import { coverStatuses, type PoolCover } from './pools/settle.ts'
import { payoutOf } from './pools/shares.ts'
import { type Readable, reading } from './reading.ts'

export interface Resting {
  asset: Asset
  /** The highest amount that open policies and covers can still pay. */
  coverAssets: bigint
  /** The least that operators lose if they sign false evidence. */
  bondAssets: bigint
}

/** The covers that rest on the bonds of operators, if they can pay more than these bonds. Null otherwise, and where operators have no bonds. */
export async function beyondBonds(network: Readable): Promise<Resting | null> {
  const bonds = await quorumOfBonds(network)
  if (!bonds) return null
  const asset = await assetAt(network, bonds.asset)
  const [locked, pools] = await capitalInUse(network, asset)
  // decides without a request for each offer
  if (locked + sum(pools.map(({ takenAssets }) => takenAssets)) <= bonds.assets) return null
  const coverAssets = locked + (await openCoverAssets(network, pools))
  return coverAssets > bonds.assets ? { asset, bondAssets: bonds.assets, coverAssets } : null
}

/** The highest amount that open policies and covers can still pay, in the token of the bonds. */
export async function coverAssetsOf(network: Readable, asset: Asset): Promise<bigint> {
  const [locked, pools] = await capitalInUse(network, asset)
  return locked + (await openCoverAssets(network, pools))
}

const sum = (all: readonly bigint[]) => all.reduce((total, assets) => total + assets, 0n)

const capitalInUse = (network: Readable, asset: Asset) =>
  reading(() => Promise.all([lockedAssets(network, asset).then(sum), poolsInUse(network, asset)]))

/** The capital that pools have locked for each book. */
const lockedAssets = ({ client, manifest }: Readable, asset: Asset): Promise<bigint[]> =>
  Promise.all(
    Object.values(manifest.pools).map(async address => {
      const pool = { address, abi: riskPoolAbi } as const
      const [token, assets] = await Promise.all([
        client.readContract({ ...pool, functionName: 'asset' }),
        client.readContract({ ...pool, functionName: 'lockedAssets' }),
      ])
      return isAddressEqual(token, asset.address) ? assets : 0n
    }),
  )

interface PoolInUse {
  poolId: Hex
  /** Locked for open covers, or paid to holders. Its open covers cannot pay more. */
  takenAssets: bigint
}

/** The pools with fixed offers that have open covers, or have paid any. */
async function poolsInUse(network: Readable, asset: Asset): Promise<PoolInUse[]> {
  const { client, manifest } = network
  const opened = await openedPools(network, [asset.address])
  if (opened.length === 0) return []
  const contract = coverPoolsOf(manifest)
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const states = await Promise.all(
    opened.map(async poolId => ({
      poolId,
      ...(await client.readContract({ ...contract, functionName: 'poolOf', args: [BigInt(poolId)] })),
    })),
  )
  // Anybody can add to the free capital by a refund. Read after the pools, so that none in their state is missed.
  const refunds = await client.getContractEvents({ ...contract, eventName: 'PoolRefunded', strict: true, fromBlock })
  return states
    .map(({ poolId, juniorAssets, seniorAssets, earnedAssets, freeAssets }) => {
      const own = refunds.filter(({ args }) => poolIdOf(tokenIdText(args.coverId)) === poolId)
      const refunded = sum(own.map(({ args }) => args.assets))
      return { poolId, takenAssets: juniorAssets + seniorAssets + earnedAssets + refunded - freeAssets }
    })
    .filter(({ takenAssets }) => takenAssets > 0n)
}

/** About 100 kB of answers. Five times as many run into the time limit on a slow phone. */
const MAX_AT_ONCE = 100

/** It goes by offers, as there can be far more purchases. */
async function openCoverAssets(network: Readable, inUse: readonly PoolInUse[]): Promise<bigint> {
  const pools = await Promise.all(inUse.map(({ poolId }) => viewOfferPool(network, poolId)))
  const ids = pools.flatMap(coverIdsOf)
  const covers: PoolCover[] = []
  for (let first = 0; first < ids.length; first += MAX_AT_ONCE)
    covers.push(...(await Promise.all(ids.slice(first, first + MAX_AT_ONCE).map(id => coverAt(network, id)))))
  const open = covers.filter(({ status }) => coverStatuses[status] === 'open')
  return sum(open.map(({ soldAssets, payoutWad }) => soldAssets - payoutOf(soldAssets, payoutWad)))
}
