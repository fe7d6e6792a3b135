import { isFinal } from '@nexus/chain/states'
import { readFinality, readingsWithin } from '@nexus/cover/onchain/evidence'
import type { Terms } from '@nexus/cover/terms/terms'
import { publishedFeed } from '@nexus/evidence/onchain/feed'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { loadPlaces } from '../index/places.ts'

/** A reading on chain for the time of a cover, or for a part of that time. */
export interface AnchoredReading {
  aepId: Hex
  value: bigint
  /** Unix seconds: the end of what it measures. */
  to: number
  anchoredAt: number
  /** Whether it measures the whole time of the cover, so that the cover pays on it. */
  isWhole: boolean
  isFinal: boolean
  finalAt: number
}

export interface CoverPart {
  terms: Terms
  formula: Formula
  feed: FeedSpec
  /** Null while nothing was measured: that is not 0. */
  reading: AnchoredReading | null
}

/** @throws NexusError `unknown-feed`, `bad-feed` */
export async function feedOf(suite: Suite, feedId: Hex): Promise<FeedSpec> {
  const found = await publishedFeed(suite, feedId)
  if (found) {
    await loadPlaces(found.spec)
    return found.spec
  }
  throw inputError('unknown-feed', `feed ${feedId} is not published on this chain`, { feedId })
}

/** The reading of the whole time, else the one that reaches furthest into it. */
export async function readSoFar(
  suite: Suite,
  terms: Pick<Terms, 'feedId' | 'from' | 'to' | 'minEql' | 'readings'>,
): Promise<AnchoredReading | null> {
  for (const { aepId, value, to, isWhole, blockNumber } of await readingsWithin(suite, terms)) {
    const { state, finalAt } = await readFinality(suite, aepId)
    if (state === 'void') continue
    const { timestamp } = await suite.client.getBlock({ blockNumber })
    return { aepId, value, to, finalAt, isWhole, isFinal: isFinal(state), anchoredAt: Number(timestamp) }
  }
  return null
}
