import { type PublishedFeed, publishedFeed as readPublished } from '@nexus/evidence/onchain/feed'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { completeFeed, parseFeed } from '@nexus/evidence/packs/feed-file'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { inputError } from '@nexus/kit/errors'
import { type FeedSpec, feedIdOf, feedSpecBytes } from '@nexus/kit/feed'
import { type Hex, isHash, toHex } from 'viem'
import { readJson } from '../shared/files.ts'
import type { CommandNetwork } from '../shared/network.ts'

export interface Feed extends PublishedFeed {
  /** The unit of the index, such as `mm`; null if unknown. */
  unit: string | null
}

export const readFeedFile = async (file: string): Promise<FeedSpec> =>
  parseFeed(await readJson(file), feed => completeFeed(loadCatalogue(), feed), file)

/** @param named a file with a feed specification, or the ID of a feed that is published on the chain */
export async function feedNamed(network: CommandNetwork, named: string): Promise<Feed> {
  if (!isHash(named)) {
    const spec = await readFeedFile(named)
    return withUnit({ feedId: feedIdOf(spec), specification: toHex(feedSpecBytes(spec)), spec })
  }
  const found = await publishedFeed(network, named)
  if (found) return found
  throw inputError(
    'unknown-feed',
    `no feed ${named} is published on this chain: check the ID, or give the file with the feed specification`,
    { feedId: named },
  )
}

/** As the terms store published it; null if nobody did. */
export async function publishedFeed(network: CommandNetwork, feedId: Hex): Promise<Feed | null> {
  const found = await readPublished(network, feedId)
  return found && withUnit(found)
}

const withUnit = (feed: PublishedFeed): Feed => ({ ...feed, unit: unitOfFeed(feed.spec) })
