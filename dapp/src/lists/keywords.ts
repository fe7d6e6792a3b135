import type { OfferQuery } from '@nexus/lib/directory/types'
import type { Suite } from '../chain/open.ts'
import { indexTitle } from '../index/phrases.ts'
import { sellerName } from '../pools/seller-text.ts'
import type { Words } from '../words/words.tsx'

/** People search for what they read: the index in their language, and this site's name of the seller. */
export const keywordsIn =
  ({ config }: Suite, words: Words): OfferQuery['keywords'] =>
  ({ feeds, seller }) =>
    [...feeds.map(feed => indexTitle(words, feed)), sellerName(config, seller)].join(' ')
