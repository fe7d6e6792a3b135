import type { Hex } from '@nexus/kit/canonical'
import type { Report } from '@nexus/kit/report'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { ReadCap } from '../recall/caps.ts'

/** Why a report is neither signed nor sent: its feed is stopped, or capped below its level. */
export interface AboveCap {
  feedId: Hex
  /** The model that the feed is linked to; null where this operator cannot tell. */
  componentId: Hex | null
  eql: number
  /** The level that reports of the feed may have at most. It is 0 for a stopped feed. */
  mostEql: number
}

/**
 * INV-REL-14: what the cap of its feed holds against a report now; undefined when nothing. A cap may be lifted again.
 * @throws NexusError `chain-unavailable`, retryable
 */
export async function aboveCap(
  { registry, readCap }: { registry: Pick<Registry, 'modelOf'>; readCap: ReadCap },
  { feedId, from, to, eql }: Pick<Report, 'feedId' | 'from' | 'to' | 'eql'>,
): Promise<AboveCap | undefined> {
  const mostEql = await readCap({ feedId, from, to })
  if (eql <= mostEql) return undefined
  return { feedId, componentId: (await registry.modelOf(feedId)) ?? null, eql, mostEql }
}
