import { type Asset, amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { collectCall, withdrawSubsidyCall } from './calls.ts'
import {
  assetOfPool,
  capitalIdsOf,
  coverAt,
  coverIdOf,
  coverIdsOf,
  poolHoldings,
  poolIdOf,
  premiumSharesId,
  viewOfferPool,
} from './read.ts'
import { readSubsidy } from './subsidy.ts'

export interface PlannedCollection {
  calls: PlannedCall[]
  asset: Asset
  assets: bigint
}

/** A whole pool, with its premium shares and unspent subsidies; only its capital; or one of its covers. */
export type CollectionSource = { poolId: Hex; capitalOnly: boolean } | { coverId: Hex }

/** Plans one call for each token or budget that has money for the owner. @throws NexusError `no-such-pool`, `no-such-cover` */
export async function planCollection(
  network: Readable,
  owner: Address,
  source: CollectionSource,
): Promise<PlannedCollection> {
  const { manifest } = network
  const { asset, ids, sponsored } = await findSources(network, owner, source)
  const [holdings, subsidies] = await Promise.all([
    poolHoldings(network, owner, ids),
    Promise.all(sponsored.map(async id => ({ id, assets: (await readSubsidy(network, id))?.budgetAssets ?? 0n }))),
  ])
  const due = [
    ...holdings.map(({ id, collectableAssets: assets }) => ({
      assets,
      call: { ...collectCall(manifest, id, owner), label: `collect ${amountText(assets, asset)}` },
    })),
    ...subsidies.map(({ id, assets }) => ({
      assets,
      call: { ...withdrawSubsidyCall(manifest, id, owner), label: `withdraw ${amountText(assets, asset)} of subsidy` },
    })),
  ].filter(({ assets }) => assets > 0n)
  return { calls: due.map(({ call }) => call), asset, assets: due.reduce((sum, { assets }) => sum + assets, 0n) }
}

interface Sources {
  asset: Asset
  /** The tokens to collect on. */
  ids: Hex[]
  /** The covers that the owner sponsors, and whose sale is over. */
  sponsored: Hex[]
}

async function findSources(network: Readable, owner: Address, source: CollectionSource): Promise<Sources> {
  if ('coverId' in source) {
    await coverAt(network, source.coverId) // throws if there is no such cover
    return { asset: await assetOfPool(network, poolIdOf(source.coverId)), ids: [source.coverId], sponsored: [] }
  }
  const pool = await viewOfferPool(network, source.poolId)
  const { poolId, asset, terms } = pool
  const { junior, senior } = capitalIdsOf(poolId)
  if (source.capitalOnly) return { asset, ids: [junior, senior], sponsored: [] }
  const sponsored = terms.offers.flatMap(({ sponsor, from, waitingSeconds }, offer) => {
    const isSaleOver = pool.now >= Math.min(from - waitingSeconds, pool.endsAt)
    return sponsor && isAddressEqual(sponsor, owner) && isSaleOver ? [coverIdOf(poolId, offer)] : []
  })
  const shares = terms.shares.length > 0 ? [premiumSharesId(poolId)] : []
  return { asset, ids: [junior, senior, ...coverIdsOf(pool), ...shares], sponsored }
}
