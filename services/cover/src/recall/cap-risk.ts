/** Says on which networks, and for which feeds, the standing of a model can still take a payout away. */

import type { Readable } from '@nexus/actions/reading'
import { generationOf } from '@nexus/chain/generations'
import { maxEqlOf } from '@nexus/evidence/aep/eql'
import { hasCappingRegistry } from '@nexus/evidence/recall/stops'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Standing } from './standing.ts'

/** What a cover needs of one feed. */
export interface FeedNeed {
  feed: FeedSpec
  minEql: number
  /** The last moment for its evidence, in unix seconds. */
  dueAt: number
}

export type Certificate = Pick<Standing, 'eql' | 'expiresAt'> & { status: string }

/**
 * Says whether anyone can cap a feed of this generation at the standing of its model. A component registry of a release before 0.6.0
 * does that, in the first generation's registry of evidence.
 */
export const isCappedByStanding = async (network: Readable): Promise<boolean> =>
  generationOf(network.manifest) === 1 && hasCappingRegistry(network)

/** Returns the lowest cap under which a feed's packs can still be anchored. Nobody lowers a pack's level to fit a cap. */
export const levelNeeded = ({ feed, minEql }: Pick<FeedNeed, 'feed' | 'minEql'>): number =>
  Math.max(minEql, maxEqlOf(feed))

/** Returns the lowest cap that anyone can give a feed of this model until a time, unless the seats act. */
export const lowestCapUntil = ({ status, eql, expiresAt }: Certificate, at: number): number =>
  status === 'certified' && at < expiresAt ? eql : 1

/** Says whether such a cap would leave a cover without evidence. */
export const canBeCapped = (model: Certificate, need: FeedNeed): boolean =>
  lowestCapUntil(model, need.dueAt) < levelNeeded(need)
