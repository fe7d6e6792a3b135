import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'

/** Packs that others anchored without an operator while it was in the committee. */
export const missedBy = (
  operator: Hex,
  store: Store,
  registry: Pick<Registry, 'anchor' | 'configurationOf'>,
): { aepId: Hex; feedId: Hex }[] =>
  store
    .all<{ aep_id: Hex; feed_id: Hex }>(
      'SELECT aep_id, feed_id FROM anchors WHERE aep_id NOT IN (SELECT aep_id FROM commitments)',
    )
    .filter(({ aep_id }) => {
      const { configVersion = 0 } = registry.anchor(aep_id) ?? {}
      return registry.configurationOf(configVersion)?.operators.includes(operator) ?? false
    })
    .map(({ aep_id, feed_id }) => ({ aepId: aep_id, feedId: feed_id }))
