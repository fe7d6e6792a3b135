import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { WireContradiction } from './wire.ts'

const MAX_LISTED = 16

/**
 * Reports for which this operator gathered a quorum, while another pack was anchored for the same feed and sequence. An honest
 * operator signs one of the two at most. Whoever signed both loses its bond to anyone who shows both to OperatorBonds.
 */
export const contradictions = (store: Store): WireContradiction[] =>
  store
    .all<{ aep_id: Hex; feed_id: Hex; sequence: number; data: Hex }>(
      `SELECT aep_id, feed_id, sequence, data FROM calls JOIN packs ON aep_id = substr(key, length('anchor:') + 1)
       WHERE calls.state IN ('dropped', 'confirmed') AND aep_id NOT IN (SELECT aep_id FROM anchors)
         AND EXISTS (SELECT 1 FROM anchors WHERE feed_id = packs.feed_id AND sequence = packs.sequence)
       ORDER BY calls.position DESC LIMIT ${MAX_LISTED}`,
    )
    .map(({ aep_id, feed_id, sequence, data }) => ({ aepId: aep_id, feedId: feed_id, sequence, anchorCall: data }))
