import type { Asset } from '@nexus/cover/onchain/asset'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { boughtCovers, type PoolItem, paidCovers } from '../pools/activity.ts'
import { findCovers, recentPayouts, sinceWhen } from './read.ts'

/** A payout or a cover in a list, whichever contract it is of. */
export interface Item {
  href: string
  /** Null where nobody can read how it measures. */
  feed: FeedSpec | null
  /** Paid, or the most that can be. */
  assets: bigint
  asset: Asset
  /** Unix seconds. */
  at: number
}

const MOST_LISTED = 5

const ofPool = ({ coverId, ...item }: PoolItem): Item => ({ ...item, href: `#/cover/${coverId}` })

const newest = (items: readonly Item[], count?: number): Item[] =>
  [...items].sort((a, b) => b.at - a.at).slice(0, count)

export async function payoutItems(suite: Suite): Promise<Item[]> {
  const [ofPools, earlier] = await Promise.all([
    sinceWhen(suite).then(since => paidCovers(suite, since, MOST_LISTED)),
    recentPayouts(suite),
  ])
  const items = earlier.map(({ tx, paidAssets, ...item }) => ({ ...item, href: `#/payout/${tx}`, assets: paidAssets }))
  return newest([...ofPools.map(ofPool), ...items], MOST_LISTED)
}

/** All that were sold to an account. */
export async function coverItems(suite: Suite, holder: Address): Promise<Item[]> {
  const [ofPools, earlier] = await Promise.all([
    boughtCovers(suite, { fromBlock: suite.chain.firstBlock, holder }),
    findCovers(suite, holder),
  ])
  const items = earlier.map(({ policyId, mostAssets, ...item }) => {
    return { ...item, href: `#/cover/${policyId}`, assets: mostAssets }
  })
  return newest([...ofPools.map(ofPool), ...items])
}
