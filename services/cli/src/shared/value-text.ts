/** A reading's value for people. */
import { readFeed } from '@nexus/evidence/onchain/feed'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Hex } from 'viem'
import { type Network, reading } from './network.ts'

export const valueText = (value: bigint, decimals: number, feed: FeedSpec | undefined): string =>
  [unscaleDecimal(value, decimals), feed && unitOfFeed(feed)].filter(Boolean).join(' ')

/** Adds `measured`, such as "12.5 mm", if the feed's description is published. */
export async function withMeasured<T extends { feedId: Hex; value: bigint }>(
  network: Network,
  found: T,
): Promise<T & { measured?: string }> {
  const feed = await reading(() => readFeed(network, found.feedId))
  return feed ? { ...found, measured: valueText(found.value, feed.decimals, feed) } : found
}
