import type { Address, Hex } from 'viem'
import { type Asset, amountText } from '../asset.ts'
import type { PlannedCall } from '../planned-call.ts'
import type { Readable } from '../reading.ts'
import { collectCall } from './calls.ts'
import { assetOfPool, capitalIdsOf, coverAt, coverIdsOf, poolHoldings, poolIdOf, viewOfferPool } from './read.ts'

export interface PlannedCollection {
  calls: PlannedCall[]
  asset: Asset
  assets: bigint
}

/** A whole pool, only its capital, or one of its covers. */
export type CollectionSource = { poolId: Hex; capitalOnly: boolean } | { coverId: Hex }

/** Plans one call for each token that has money for the owner. @throws NexusError `no-such-pool`, `no-such-cover` */
export async function planCollection(
  network: Readable,
  owner: Address,
  source: CollectionSource,
): Promise<PlannedCollection> {
  const { asset, ids } = await findTokens(network, source)
  const due = (await poolHoldings(network, owner, ids)).filter(({ collectableAssets }) => collectableAssets > 0n)
  const calls = due.map(({ id, collectableAssets }) => ({
    ...collectCall(network.manifest, id, owner),
    label: `collect ${amountText(collectableAssets, asset)}`,
  }))
  return { calls, asset, assets: due.reduce((sum, { collectableAssets }) => sum + collectableAssets, 0n) }
}

async function findTokens(network: Readable, source: CollectionSource): Promise<{ asset: Asset; ids: Hex[] }> {
  if ('coverId' in source) {
    await coverAt(network, source.coverId) // throws if there is no such cover
    return { asset: await assetOfPool(network, poolIdOf(source.coverId)), ids: [source.coverId] }
  }
  const pool = await viewOfferPool(network, source.poolId)
  const { junior, senior } = capitalIdsOf(pool.poolId)
  return { asset: pool.asset, ids: [junior, senior, ...(source.capitalOnly ? [] : coverIdsOf(pool))] }
}
