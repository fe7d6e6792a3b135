/** Cumulative readings before the closing one. They cost gas, so one is anchored only when the payout rises. */
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { Claims } from '../aep/documents.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import { findSeasonEnd, paysMore } from '../packs/expression.ts'
import { listDelaysSeconds } from '../packs/source-delay.ts'
import { isInterimWindow } from '../scope/windows.ts'
import type { Job } from './config.ts'
import type { WorkDeps } from './outcome.ts'

/** Strangers write feeds. One with an unknown reader must not stop the others: measuring it says what is wrong. */
export function findDelaysSeconds(catalogue: Catalogue, feed: FeedSpec): number[] {
  try {
    return listDelaysSeconds(catalogue, feed)
  } catch (error) {
    if (error instanceof NexusError) return [0]
    throw error
  }
}

/**
 * The latest window behind each delay, until the closing one has evidence; and those that are anchored, since a source can be corrected.
 * None unless the feed knows the season: an ordinary index of the first days is not what is certain by then.
 */
export function listInterimJobs(
  name: string,
  feed: FeedSpec,
  cover: SoldWindow,
  now: number,
  anchored: readonly Window[],
  delaysSeconds: readonly number[] = [0],
): Job[] {
  const { coverId, feedId, from, to, interimSeconds } = cover
  if (interimSeconds === undefined) return []
  const latest = delaysSeconds.map(delay => ({
    from,
    to: from + Math.floor((Math.min(now - delay, to - 1) - from) / interimSeconds) * interimSeconds,
  }))
  const isClosed = anchored.some(window => window.from === from && window.to === to)
  return (isClosed ? anchored : [...anchored, ...latest])
    .filter(window => isInterimWindow(cover, window) && findSeasonEnd(feed, window) === to)
    .map(window => ({
      name: `${name}, until ${formatUtcSeconds(window.to)}`,
      feed,
      feedId,
      window: { from, to: window.to },
      coverId,
      season: { from, to, interimSeconds },
    }))
}

/** Whether a pack pays more than every reading of its season that stands. True for any other job. */
export async function isWorthAnchoring(
  { registry }: WorkDeps,
  { feed, feedId, season }: Job,
  claims: Claims,
): Promise<boolean> {
  if (season === undefined) return true
  const index = BigInt(claims.index.scaled)
  if (!paysMore(feed, index, [])) return false
  const anchors = (registry.anchorsWithin?.(feedId, season.from, season.to) ?? []).filter(
    anchor => isInterimWindow(season, anchor) || (anchor.from === season.from && anchor.to === season.to),
  )
  // A revision replaces the reading of its window.
  const readings = new Map(anchors.toSorted((a, b) => a.sequence - b.sequence).map(anchor => [anchor.to, anchor]))
  for (const { aepId, value, provisional, eql } of readings.values()) {
    const isWeaker = (provisional && !claims.provisional) || eql < claims.eql
    if (!isWeaker && !paysMore(feed, index, [value]) && (await registry.stateOf(aepId)) !== 'void') return false
  }
  return true
}
