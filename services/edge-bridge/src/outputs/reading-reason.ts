import type { Readable } from '@nexus/actions/reading'
import { isFinal } from '@nexus/chain/states'
import type { PublishedFeed } from '@nexus/evidence/onchain/feed'
import { readLatestAnchor } from '@nexus/evidence/onchain/latest-anchor'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Reason } from './order.ts'

/** Orders name addresses and hashes in lower case. */
export const toLowerHex = (hex: Hex): Hex => `0x${hex.slice(2).toLowerCase()}`

/**
 * The latest reading of a feed as the reason for an order, if it is recent, not in dispute, and reaches the threshold.
 * @returns a sentence that says why not, otherwise
 */
export async function findReadingReason(
  network: Readable,
  { feedId, spec }: PublishedFeed,
  { threshold, maxAgeHours }: { threshold: string; maxAgeHours: number },
): Promise<Reason | string> {
  const { client, manifest } = network
  const anchor = await readLatestAnchor(network, feedId)
  if (!anchor) return 'the feed has no reading yet'
  const { state, to, value, sequence } = anchor
  const { timestamp } = await client.getBlock()
  if (state !== 'anchored' && !isFinal(state)) return `the latest reading is ${state}`
  if (to + maxAgeHours * 3_600 < Number(timestamp)) return `the latest reading is of ${formatUtcSeconds(to)}`
  if (value < scaleDecimal(threshold, spec.decimals))
    return `the latest reading is ${unscaleDecimal(value, spec.decimals)}`
  return {
    kind: 'reading',
    chainId: manifest.chainId,
    registry: toLowerHex(manifest.registry),
    feedId: toLowerHex(feedId),
    sequence,
    value: String(value),
  }
}
