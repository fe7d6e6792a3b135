import { isIndexFeed } from '@nexus/evidence/indices/mark'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import type { Product } from '../onchain/pools/product.ts'
import type { FeedNeed } from './cap-risk.ts'

/** A part of a cover, or of an offer that is not open yet. */
export interface NeedingPart {
  to: number
  product: NeedingProduct
  fallbacks?: readonly { product: NeedingProduct }[]
}

type NeedingProduct = Pick<Product, 'feedId' | 'minEql' | 'reportSeconds'>

export type CoverNeed = FeedNeed & { feedId: Hex }

/** Lists each feed on which a cover's payout rests: those of its parts, of their fallbacks, and of the members of an index. */
export async function listNeeds(parts: readonly NeedingPart[], readFeed: FeedReader): Promise<CoverNeed[]> {
  async function read(feedId: Hex, minEql: number, dueAt: number): Promise<CoverNeed[]> {
    const feed = await readFeed(feedId)
    return feed ? [{ feedId, feed, minEql, dueAt }] : []
  }
  async function readMembers(feed: FeedSpec, dueAt: number): Promise<CoverNeed[]> {
    if (!isIndexFeed(feed)) return []
    const { listMemberFeeds } = await import('@nexus/evidence/recall/members')
    return (await Promise.all(listMemberFeeds(feed).map(({ feedId, minEql }) => read(feedId, minEql, dueAt)))).flat()
  }
  const products = parts.flatMap(part =>
    [part, ...(part.fallbacks ?? [])].map(({ product }) => ({ ...product, to: part.to })),
  )
  const own = (await Promise.all(products.map(one => read(one.feedId, one.minEql, one.to + one.reportSeconds)))).flat()
  return [...own, ...(await Promise.all(own.map(({ feed, dueAt }) => readMembers(feed, dueAt)))).flat()]
}
