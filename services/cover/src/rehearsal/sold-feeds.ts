/** The input of a rehearsal. Browsers can use this file. */

import type { Readable } from '@nexus/actions/reading'
import { publishedFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { isCumulative } from '@nexus/runtime/pools/windows'
import type { ParsedPool } from '../onchain/pools/pool-file.ts'
import type { Product } from '../onchain/pools/product.ts'
import type { Sold } from './periods.ts'

/** A feed, as an offer sells it. */
export interface SoldFeed extends Sold {
  feed: FeedSpec
  product: Pick<Product, 'minEql' | 'acceptsProvisional'>
}

const SINGLE_DAYS = { lengthSeconds: DAY, stepSeconds: DAY }

/** The parts of each offer. @throws NexusError `feed-unknown` */
export const listSoldFeeds = (network: Readable, pool: ParsedPool): Promise<SoldFeed[][]> =>
  Promise.all(
    pool.offers.map(({ parts }) =>
      Promise.all(
        parts.map(async ({ document, product, from, to, windows }): Promise<SoldFeed> => {
          const feed = document.feed ?? (await publishedFeed(network, product.feedId))?.spec
          if (!feed)
            throw inputError('feed-unknown', `nobody has published the feed ${product.feedId}: put it into the terms`)
          // The closing one of cumulative readings is that of the whole period.
          if (isCumulative(windows)) return { feed, product, from, to, windows: null }
          return { feed, product, from, to, windows: windows ?? (product.paysAnyReading ? SINGLE_DAYS : null) }
        }),
      ),
    ),
  )
