import type { Readable } from '@nexus/actions/reading'
import { isFinal } from '@nexus/chain/states'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import type { PublishedFeed } from '@nexus/evidence/onchain/feed'
import { readLatestAnchor } from '@nexus/evidence/onchain/latest-anchor'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { payoutAt } from '@nexus/kit/formula'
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
  const { client } = network
  const anchor = await readLatestAnchor(network, feedId)
  if (!anchor) return 'the feed has no reading yet'
  const { state, to, value } = anchor
  const { timestamp } = await client.getBlock()
  if (state !== 'anchored' && !isFinal(state)) return `the latest reading is ${state}`
  if (to + maxAgeHours * 3_600 < Number(timestamp)) return `the latest reading is of ${formatUtcSeconds(to)}`
  if (value < scaleDecimal(threshold, spec.decimals))
    return `the latest reading is ${unscaleDecimal(value, spec.decimals)}`
  return toReason(network, feedId, anchor)
}

/**
 * The latest reading of a cover's feed as the reason for an order, if it is of the cover's season, not in dispute, and pays something.
 * @returns a sentence that says why not, otherwise
 * @throws NexusError `usage` for a cover of several parts
 */
export async function findPayingReason(network: Readable, coverId: Hex): Promise<Reason | string> {
  const [part, ...others] = (await describeOffer(network, coverId)).parts
  if (!part || others.length > 0)
    throw inputError('usage', 'one reading does not decide a cover of several parts: give --feed and --at-least')
  const anchor = await readLatestAnchor(network, part.feedId)
  if (!anchor || anchor.from < part.windowStartsAt || anchor.to > part.windowEndsAt)
    return "the latest reading is not of the cover's season"
  if (anchor.state !== 'anchored' && !isFinal(anchor.state)) return `the latest reading is ${anchor.state}`
  if (payoutAt(part.formula, anchor.value).payoutWad === 0n) return 'the latest reading pays nothing'
  return toReason(network, part.feedId, anchor)
}

function toReason(
  { manifest }: Readable,
  feedId: Hex,
  { sequence, value }: { sequence: number; value: bigint },
): Reason {
  return {
    kind: 'reading',
    chainId: manifest.chainId,
    registry: toLowerHex(manifest.registry),
    feedId: toLowerHex(feedId),
    sequence,
    value: String(value),
  }
}
