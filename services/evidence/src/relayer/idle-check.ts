import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds, HOUR_MS } from '@nexus/kit/time'
import { type Chain, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Check } from '@nexus/runtime/doctor/check'
import { fault } from '@nexus/runtime/doctor/fault'
import { findIdleOperators } from '@nexus/runtime/evidence-registry/idle'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'

interface IdleDeps {
  chain: Chain
  database: Store
  registry: Pick<Registry, 'configuration' | 'head' | 'missing'>
}

/** Checks whether a member of the committee is idle. It asks the chain only about a member that has missed its turns. */
export const idleCheck = ({ chain, database, registry }: IdleDeps): Check => ({
  name: 'the members of the committee',
  everyMs: HOUR_MS,
  async run() {
    const [committee, head] = [registry.configuration(), registry.head()]
    // An unread chain and lost events have their own alarms. A lost event may hold a signature.
    if (!committee || !head || registry.missing().length > 0) return []
    const { activeFrom = head.timestamp } =
      database.get<{ activeFrom: number }>(
        'SELECT active_from AS activeFrom FROM configurations WHERE version = ? ORDER BY block_number DESC, log_index DESC',
        committee.version,
      ) ?? {}
    const idle = await findIdleOperators({
      committee: { ...committee, activeFrom },
      anchors: database.all<{ feedId: Hex; header: Hex; receiptsRoot: Hex; blockNumber: number }>(
        `SELECT feed_id AS feedId, header, receipts_root AS receiptsRoot, block_number AS blockNumber FROM anchors
         ORDER BY block_number, rowid`,
      ),
      now: head.timestamp,
      async readBlockTime(number) {
        return Number((await readChain(() => chain.client.getBlock({ blockNumber: BigInt(number) }))).timestamp)
      },
    })
    return idle.map(({ operator, since }) =>
      fault(
        'committee',
        { code: 'operator-idle', subject: operator },
        `operator ${operator} has signed nothing since ${formatUtcSeconds(since)}, and has missed its last three turns to send`,
      ),
    )
  },
})
