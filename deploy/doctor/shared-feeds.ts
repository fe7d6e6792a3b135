import {
  countsEvents,
  describeSharedFeeds,
  type PlaceOnFeeds,
  SHARED_FEED_REMEDY,
} from '@nexus/cover/design/shared-feeds'
import { readCoverDocument } from '@nexus/cover/onchain/pools/document'
import { coverIdOf, openedPools, readOpening } from '@nexus/cover/onchain/pools/read'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { type Finding, warning } from '@nexus/runtime/doctor/finding'
import type { DeployedNetwork } from '../network/network.ts'

/** Names the pools in which several places have the same feed of events. @param published all feeds of the network */
export async function checkSharedFeeds(network: DeployedNetwork, published: readonly FeedSpec[]): Promise<Finding[]> {
  const ofEvents = new Map<string, FeedSpec>(published.filter(countsEvents).map(feed => [feedIdOf(feed), feed]))
  if (ofEvents.size === 0) return []
  const findings: Finding[] = []
  for (const poolId of await openedPools(network)) {
    const { offers } = (await readOpening(network, poolId)).terms
    if (offers.length < 2) continue
    const places: PlaceOnFeeds[] = []
    for (const n of offers.keys()) {
      const { untrustedDocument: document } = await readCoverDocument(network, coverIdOf(poolId, n))
      if (document)
        places.push({
          place: document.place.name,
          feeds: document.parts.flatMap(part => ofEvents.get(part.feedId) ?? []),
        })
    }
    for (const found of describeSharedFeeds(places))
      findings.push(warning('places', `pool ${poolId}: ${found}`, SHARED_FEED_REMEDY))
  }
  return findings
}
