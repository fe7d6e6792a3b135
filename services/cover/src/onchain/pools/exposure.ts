import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { publishedFeed, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { WAD } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { quorumOfBonds } from '../bonds.ts'
import { type OfferedProduct, readCoverParts } from './parts.ts'
import { coverAt, coverPoolsOf, tokenIdText } from './read.ts'

const OPEN = 0

export interface PlanExposure {
  /** The highest amount that one false day could still make all plans pay, in this asset. */
  openAssets: bigint
  /** What can be slashed for it: a quorum of bonds, whoever paid them. Null: there are no bonds in this asset. */
  bondAssets: bigint | null
}

/** A quorum's bonds, which repay the pools, must hold what all plans together pay on a false day. @param more of a cover that is not bought yet */
export const isBelowBonds = ({ openAssets, bondAssets }: PlanExposure, more = 0n): boolean =>
  bondAssets !== null && openAssets + more <= bondAssets

/** Whether a cover pays for a plan: then one reading of the season is enough. */
export async function isOfPlan(network: Readable, coverId: bigint): Promise<boolean> {
  const { offer } = await coverAt(network, tokenIdText(coverId))
  return isPlanProduct(network, offer)
}

/** All plans of a chain rest on the same operators, so what they could pay together is compared with the same bonds. */
export async function planExposure(network: Readable, asset: Address): Promise<PlanExposure> {
  const { client, manifest } = network
  const pools = coverPoolsOf(manifest)
  const sales = await withChainErrors(() =>
    readEvents(client, {
      ...{ ...pools, eventName: 'CoverBought', fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
    } as const),
  )
  const products = new Map<Hex, Promise<boolean>>()
  let openAssets = 0n
  for (const coverId of new Set(sales.map(({ args }) => args.coverId))) {
    const { offer, status, payoutWad, soldAssets } = await coverAt(network, tokenIdText(coverId))
    if (status !== OPEN || soldAssets === 0n) continue
    const pool = await withChainErrors(() =>
      client.readContract({ ...pools, functionName: 'poolOf', args: [coverId & ~0xffffn] }),
    )
    if (pool.asset.toLowerCase() !== asset.toLowerCase()) continue
    const isPlan = products.get(offer.productId) ?? isPlanProduct(network, offer)
    products.set(offer.productId, isPlan)
    if (await isPlan) openAssets += (soldAssets * (WAD - payoutWad)) / WAD
  }
  const bonds = await quorumOfBonds(network)
  const isSameToken = bonds?.asset.toLowerCase() === asset.toLowerCase()
  return { openAssets, bondAssets: bonds && isSameToken ? bonds.assets : null }
}

/** A basket counts if one of its parts is a plan. */
async function isPlanProduct(network: Readable, offer: OfferedProduct): Promise<boolean> {
  const { parts } = await readCoverParts(network, offer)
  const feedIds = new Set(parts.map(({ product }) => product.feedId))
  const feeds = await Promise.all([...feedIds].map(feedId => publishedFeed(network, feedId).catch(unlessUnreadable)))
  return feeds.some(feed => feed?.spec.model === 'plan')
}
