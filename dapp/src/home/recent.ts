import type { Asset } from '@nexus/actions/asset'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Suite } from '../chain/open.ts'
import { recentPoolPayouts } from './pool-payouts.ts'
import { sinceWhen } from './since.ts'

/** A payout in a list, whichever contract it is of. */
export interface Item {
  href: string
  /** Null where nobody can read how it measures. */
  feed: FeedSpec | null
  assets: bigint
  asset: Asset
  /** Unix seconds. */
  at: number
}

const MOST_LISTED = 5

/** A network without the released policy books never loads their code. */
export const hasPolicyBooks = ({ manifest }: Suite) => Boolean(manifest.policyBook ?? manifest.covers)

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
