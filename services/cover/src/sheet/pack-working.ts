import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { tracePack } from '@nexus/evidence/aep/trace'
import { verificationError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { summariseTrace, type Working } from './working.ts'

/**
 * How an anchored index follows from its evidence. Null for another model, or for code that this version lacks.
 * @throws NexusError `index-differs`: a statement must not explain another number than the one that paid
 */
export async function readWorking(pack: FetchedPack, feed: FeedSpec, anchored: bigint): Promise<Working | null> {
  const trace = await tracePack(pack, feed)
  if (trace && trace.decision.scaled !== anchored)
    throw verificationError(
      'index-differs',
      `${pack.url} gives the scaled index ${trace.decision.scaled}, and ${anchored} is anchored: check the payout with nexus reconstruct`,
    )
  return trace && summariseTrace(trace)
}
