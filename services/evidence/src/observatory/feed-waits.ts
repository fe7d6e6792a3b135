import type { Hex } from '@nexus/kit/canonical'
import type { Chain } from '@nexus/runtime/chain/chain'
import type { Catalogue } from '../packs/catalogue.ts'
import { expectedWaitSeconds } from '../packs/source-delay.ts'
import { publishedFeeds } from './published-feeds.ts'

/**
 * For `watchUnpaid`: the seconds after a window in which no evidence of a published feed is expected.
 * @param own default: the built-in packs, which are loaded when a cover first waits
 */
export function feedWaits(
  chain: Chain,
  coverPools: Hex | undefined,
  own?: Catalogue,
): (feedId: Hex) => Promise<number> {
  const readFeed = coverPools && publishedFeeds(chain, coverPools)
  let catalogue = own
  return async feedId => {
    const feed = await readFeed?.(feedId)
    if (!feed) return 0
    catalogue ??= (await import('../packs/catalogue.ts')).loadCatalogue()
    return expectedWaitSeconds(catalogue, feed)
  }
}
