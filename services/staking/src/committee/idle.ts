import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readEvents } from '@nexus/runtime/events/read'
import { findIdleOperators, IDLE_SECONDS, type IdleOperator } from '@nexus/runtime/evidence-registry/idle'
import type { Address } from 'viem'
import { type AnnouncedCommittee, sinceDeployment } from '../operator-bonds/ledger.ts'

/** Whether a committee has served long enough to have an idle member. */
export const mayHaveIdle = ({ activeFrom }: AnnouncedCommittee, now: number): boolean =>
  now - activeFrom >= IDLE_SECONDS

/** Lists the idle members of the committee in force, from the registry's events. */
export async function readIdleOperators(
  network: Readable,
  committee: AnnouncedCommittee,
  now: number,
): Promise<IdleOperator<Address>[]> {
  if (!mayHaveIdle(committee, now)) return []
  const { client, manifest } = network
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  return withChainErrors(async () => {
    const events = await readEvents(client, { ...registry, ...sinceDeployment(network), eventName: 'AepAnchored' })
    return findIdleOperators({
      committee,
      anchors: events.map(({ args, blockNumber }) => ({ ...args, blockNumber: Number(blockNumber) })),
      now,
      readBlockTime: async number => Number((await client.getBlock({ blockNumber: BigInt(number) })).timestamp),
    })
  })
}
