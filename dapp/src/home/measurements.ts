import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { stateOf } from '@nexus/cover/onchain/evidence'
import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { feedOf } from '../cover/read.ts'
import { keepOnce } from '../ui/read.ts'

const MAX_SHOWN = 12

export interface Measurement {
  aepId: Hex
  feedId: Hex
  feed: FeedSpec
  value: bigint
  /** Unix seconds: the end of what it measures. */
  to: number
}

/** Operators also sign for feeds that no cover has published. */
export const unlessUnknown = (error: unknown) =>
  error instanceof NexusError && error.code === 'unknown-feed' ? null : unlessUnreadable(error)

/** Of the feeds that were measured last, the newest measurement that is neither void nor disputed. */
export async function recentMeasurements(suite: Suite, since: bigint): Promise<Measurement[]> {
  const anchored = await atLeast(suite, { since, count: MAX_SHOWN }, fromBlock =>
    readEvents(suite.client, {
      address: suite.manifest.registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepAnchored',
      strict: true,
      fromBlock,
    }),
  )
  const byFeed = [...Map.groupBy(anchored.toReversed(), ({ args }) => args.feedId)].slice(0, MAX_SHOWN)
  const found = await Promise.all(
    byFeed.map(async ([feedId, events]) => {
      const feed = await keepOnce(`feed ${feedId}`, () => feedOf(suite, feedId).catch(unlessUnknown))
      if (!feed) return []
      for (const { args } of events) {
        if (['void', 'disputed'].includes(await stateOf(suite, args.aepId))) continue
        const { value, to } = unpackHeader(args.header)
        return [{ aepId: args.aepId, feedId, feed, value, to }]
      }
      return []
    }),
  )
  return found.flat().sort((a, b) => b.to - a.to)
}
