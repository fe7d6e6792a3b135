/** What rests on a network's repeating feeds. The chain does not know who reads a feed, so only its owner can say. */
import { type Asset, parseStoredAmount } from '@nexus/actions/asset'
import type { StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { max } from '@nexus/kit/bigint'
import { NexusError } from '@nexus/kit/errors'

export interface SecuredFeed extends Pick<StatedFeed, 'feedId' | 'name'> {
  /** Null if it is unknown. */
  securedAssets: bigint | null
}

/** Where statements differ, the highest amount counts. One in another token than the bonds' says nothing. */
export const listSecuredFeeds = (feeds: readonly StatedFeed[], asset: Asset): SecuredFeed[] =>
  feeds.map(({ feedId, name, valuesSecured }) => {
    const amounts = valuesSecured.flatMap(text => {
      try {
        return parseStoredAmount(text, asset)
      } catch (error) {
        if (error instanceof NexusError) return []
        throw error
      }
    })
    return { feedId, name, securedAssets: amounts.length > 0 ? amounts.reduce(max) : null }
  })

export const sumSecured = (feeds: readonly SecuredFeed[]): bigint =>
  feeds.reduce((sum, { securedAssets }) => sum + (securedAssets ?? 0n), 0n)
