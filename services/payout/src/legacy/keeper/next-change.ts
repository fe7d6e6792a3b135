import type { Hex } from '@nexus/kit/canonical'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { PolicyBookState } from './policies.ts'

/**
 * When time alone can next change what is due for a policy, in unix seconds: evidence becomes final, or a deadline ends. Infinity if nothing
 * does. Until then, a keeper has to look for new events only.
 */
export function createNextChange({
  book,
  registry,
  finalAtOf,
}: {
  book: Pick<PolicyBookState, 'active'>
  registry: Pick<Registry, 'anchorsWithin'>
  finalAtOf(aepId: Hex): Promise<number>
}): (nowSeconds: number) => Promise<number> {
  const known = new Map<Hex, number>()
  return async nowSeconds => {
    const times: number[] = []
    for (const { feedId, from, to, lapsesAt } of book.active()) {
      times.push(lapsesAt)
      for (const { aepId } of registry.anchorsWithin(feedId, from, to)) {
        // A dispute moves this time, so one that has passed is asked for again.
        if ((known.get(aepId) ?? 0) <= nowSeconds) known.set(aepId, await finalAtOf(aepId))
        times.push(known.get(aepId) ?? 0)
      }
    }
    return times.reduce((next, at) => (at > nowSeconds && at < next ? at : next), Number.POSITIVE_INFINITY)
  }
}
