import type { Asset } from '@nexus/actions/asset'
import { assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { sum } from '@nexus/kit/bigint'
import { isAddressEqual } from 'viem'
import { readQuorumLoss } from './bonds.ts'
import { coverAt, coverIdsOf, coverPoolsOf, openedPools, viewOfferPool } from './pools/read.ts'
import { coverStatuses } from './pools/settle.ts'

export interface Resting {
  asset: Asset
  /** The highest amount that open policies and covers can pay. */
  coverAssets: bigint
  /** The least that operators lose of their own money if they sign false evidence. */
  bondAssets: bigint
}

/** The covers that rest on the bonds of operators, if they can pay more than these bonds. Null otherwise, and where operators have no bonds. */
export async function beyondBonds(network: Readable): Promise<Resting | null> {
  const bonds = await readQuorumLoss(network)
  if (!bonds) return null
  const asset = await assetAt(network, bonds.asset)
  const coverAssets = await coverAssetsOf(network, asset)
  return coverAssets > bonds.assets ? { asset, bondAssets: bonds.assets, coverAssets } : null
}

/** The highest amount that open policies and covers can pay, in the token of the bonds. */
export async function coverAssetsOf(network: Readable, asset: Asset): Promise<bigint> {
  const all = await withChainErrors(() => Promise.all([lockedAssets(network, asset), insuredByPools(network, asset)]))
  return sum(all.flat())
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

async function insuredByPools(network: Readable, asset: Asset): Promise<bigint> {
  const { client, manifest } = network
  if (!manifest.contracts?.['CoverPools']) return 0n
  const total = await unlessRefused(() =>
    client.readContract({ ...coverPoolsOf(manifest), functionName: 'insuredAssets', args: [asset.address] }),
  )
  if ('value' in total) return total.value
  // contracts of earlier versions keep no total
  let assets = 0n
  for (const poolId of await openedPools(network, [asset.address])) {
    const covers = await Promise.all(coverIdsOf(await viewOfferPool(network, poolId)).map(id => coverAt(network, id)))
    assets += sum(covers.map(({ status, soldAssets }) => (coverStatuses[status] === 'open' ? soldAssets : 0n)))
  }
  return assets
}
