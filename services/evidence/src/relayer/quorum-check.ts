import type { Hex } from '@nexus/kit/canonical'
import type { Check } from '@nexus/runtime/doctor/check'
import { fault } from '@nexus/runtime/doctor/fault'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Peer } from './peers.ts'

interface QuorumDeps {
  operator: Hex
  registry: Pick<Registry, 'configuration'>
  peers: ReadonlyMap<Hex, Pick<Peer, 'url' | 'packsSince'>>
}

/** No relayer has a pack after this position, so the list is empty. */
const END_OF_LIST = 2 ** 31 - 1
/** Half a minute apart, they take three minutes. A restart or an upgrade is over by then. */
const CONFIRMATIONS = 7

/** Whether a member reaches enough other members to anchor evidence. It asks them while no pack waits, too. */
export function quorumCheck({ operator, registry, peers }: QuorumDeps, registryAddress: Hex): Check {
  /** A proxy can answer for a relayer that is down, so only a list of packs counts. */
  async function describeAbsence(member: Hex): Promise<string[]> {
    if (member === operator) return []
    const peer = peers.get(member)
    if (!peer) return [`the URL of ${member} is unknown`]
    return peer.packsSince(END_OF_LIST).then(
      () => [],
      () => [`${member} does not answer at ${peer.url}`],
    )
  }

  return {
    name: 'the quorum',
    everyMs: 60_000,
    confirmations: CONFIRMATIONS,
    async run() {
      const committee = registry.configuration()
      if (!committee?.operators.includes(operator)) return [] // an unread chain and an outsider have their own alarms
      const { operators, quorum } = committee
      const absences = (await Promise.all(operators.map(describeAbsence))).flat()
      const reached = operators.length - absences.length
      if (reached >= quorum) return []
      const found = `only ${reached} of ${operators.length} operators can be reached, and evidence needs ${quorum}: ${absences.join('; ')}`
      return [fault('quorum', { code: 'quorum-unreachable', subject: registryAddress }, found)]
    },
  }
}
