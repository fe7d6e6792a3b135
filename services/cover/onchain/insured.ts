import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { isAddressEqual } from 'viem'
import type { Asset } from './asset.ts'
import { assetAt } from './asset.ts'
import { quorumOfBonds } from './bonds.ts'
import { coverAt, coverIdsOf, openedPools, viewOfferPool } from './pools/read.ts'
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

/** The covers that rest on the bonds of operators. Null: they have none. */
export async function restingOnBonds(network: Readable): Promise<Resting | null> {
  const bonds = await quorumOfBonds(network)
  if (!bonds) return null
  const asset = await assetAt(network, bonds.asset)
  return { asset, bondAssets: bonds.assets, coverAssets: await coverAssetsOf(network, asset) }
}

/** The highest amount that open policies and covers can still pay, in the token of the bonds. */
export async function coverAssetsOf(network: Readable, asset: Asset): Promise<bigint> {
  const all = await reading(() => Promise.all([lockedAssets(network, asset), openCoverAssets(network, asset)]))
  return all.flat().reduce((sum, assets) => sum + assets, 0n)
}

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

/** About 100 kB of answers. Five times as many run into the time limit on a slow phone. */
const MAX_AT_ONCE = 100

/** Of the covers that pools with fixed offers have sold. It goes by offers, as there can be far more purchases. */
async function openCoverAssets(network: Readable, asset: Asset): Promise<bigint[]> {
  const opened = await openedPools(network, [asset.address])
  const pools = await Promise.all(opened.map(poolId => viewOfferPool(network, poolId)))
  const funded = pools.filter(({ juniorAssets, seniorAssets }) => juniorAssets + seniorAssets > 0n)
  const ids = funded.flatMap(coverIdsOf)
  const covers: PoolCover[] = []
  for (let first = 0; first < ids.length; first += MAX_AT_ONCE)
    covers.push(...(await Promise.all(ids.slice(first, first + MAX_AT_ONCE).map(id => coverAt(network, id)))))
  return covers
    .filter(({ status }) => coverStatuses[status] === 'open')
    .map(({ soldAssets, payoutWad }) => soldAssets - payoutOf(soldAssets, payoutWad))
}
