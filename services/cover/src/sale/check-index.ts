import type { Readable } from '@nexus/actions/reading'
import { isIndexFeed } from '@nexus/evidence/indices/mark'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import type { CoverParts } from '../onchain/pools/parts.ts'

/** `member-absent`: a rail has not joined the cover's index, or has left it. `before-notice`: a member could still leave it. */
export type IndexSuspension = 'member-absent' | 'before-notice'

export interface IndexStop {
  code: IndexSuspension
  remedy: string
}

/** What stops the sale of a cover on an index over rails. It is null for any other cover, and pages then load no more code. */
export async function findIndexStop(
  network: Readable,
  { parts }: Pick<CoverParts, 'parts'>,
  readFeed: FeedReader,
  readSaleAt: () => Promise<number> | number,
): Promise<IndexStop | null> {
  for (const { from, to, windows, ...part } of parts)
    for (const { product } of [part, ...part.fallbacks]) {
      const feed = await readFeed(product.feedId)
      if (!feed || !isIndexFeed(feed)) continue
      const { findConsentStop } = await import('./index-consent.ts')
      // Cumulative readings all begin with the period.
      const last = windows?.lengthSeconds ? to - windows.lengthSeconds : from
      const stop = await findConsentStop(network, feed, { from: last, saleAt: await readSaleAt() })
      if (stop) return stop
    }
  return null
}
