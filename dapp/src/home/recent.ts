import type { Asset } from '@nexus/cover/onchain/asset'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { boughtCovers, type PoolItem } from '../pools/activity.ts'
import { recentPoolPayouts } from './pool-payouts.ts'
import { sinceWhen } from './since.ts'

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

/** A network without the released policy books never loads their code. */
const hasPolicyBooks = ({ manifest }: Suite) => Boolean(manifest.policyBook ?? manifest.covers)

const ofPool = ({ coverId, ...item }: PoolItem): Item => ({ ...item, href: `#/cover/${coverId}` })

const newest = (items: readonly Item[], count?: number): Item[] =>
  [...items].sort((a, b) => b.at - a.at).slice(0, count)

export async function payoutItems(suite: Suite): Promise<Item[]> {
  const [ofPools, earlier] = await Promise.all([
    sinceWhen(suite).then(since => recentPoolPayouts(suite, since, MOST_LISTED)),
    hasPolicyBooks(suite) ? import('./read.ts').then(books => books.recentPayouts(suite)) : [],
  ])
  const items = earlier.map(({ tx, paidAssets, ...item }) => ({ ...item, href: `#/payout/${tx}`, assets: paidAssets }))
  return newest([...ofPools, ...items], MOST_LISTED)
}

/** All that were sold to an account. */
export async function coverItems(suite: Suite, holder: Address): Promise<Item[]> {
  const [ofPools, earlier] = await Promise.all([
    boughtCovers(suite, { fromBlock: suite.chain.firstBlock, holder }),
    hasPolicyBooks(suite) ? import('./read.ts').then(books => books.findCovers(suite, holder)) : [],
  ])
  const items = earlier.map(({ policyId, mostAssets, ...item }) => {
    return { ...item, href: `#/cover/${policyId}`, assets: mostAssets }
  })
  return newest([...ofPools.map(ofPool), ...items])
}
