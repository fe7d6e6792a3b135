import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { parseCoverId } from '@nexus/cover/onchain/pools/ids'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Hex, isHash } from 'viem'
import type { Network } from '../connect.ts'
import { parseTime, type Time } from './clock.ts'

/** What a reading measures: the window of a cover, or any window of a feed. */
export type SubjectParameters =
  | {
      coverId: Hex
      /** The phase or place of a basket, from 0. */
      part?: number | undefined
      /** Default: the start of the cover's period. */
      from?: Time | undefined
      /** Exclusive. Default: the end of the period; for a cover that pays on any reading, of one window. */
      to?: Time | undefined
      feedId?: undefined
    }
  | { feedId: Hex; from: Time; to: Time; coverId?: undefined; part?: undefined }

interface Subject {
  feedId: Hex
  /** Null if it is not published. */
  feed: FeedSpec | null
  from: number
  to: number
  minEql: number
}

export async function resolveSubject(network: Network, parameters: SubjectParameters): Promise<Subject> {
  const { coverId, feedId, part, from, to } = parameters
  if (coverId === undefined && isHash(`${feedId}`))
    return { feedId, feed: await readFeed(network, feedId), from: parseTime(from), to: parseTime(to), minEql: 1 }
  if (coverId === undefined || feedId !== undefined)
    throw inputError('usage', 'name either a `coverId`, or a `feedId` of 32 bytes with `from` and `to`')
  const { parts } = await describeOffer(network, parseCoverId(coverId))
  const chosen = part === undefined && parts.length > 1 ? undefined : parts[part ?? 0]
  if (!chosen) throw inputError('usage', `pass the \`part\` of this cover: a number from 0 to ${parts.length - 1}`)
  const startsAt = parseTime(from ?? chosen.windowStartsAt)
  return {
    feedId: chosen.feedId,
    feed: chosen.untrusted?.feed ?? null,
    from: startsAt,
    to: parseTime(
      to ?? (chosen.windows?.lengthSeconds ? startsAt + chosen.windows.lengthSeconds : chosen.windowEndsAt),
    ),
    minEql: chosen.minEql,
  }
}
