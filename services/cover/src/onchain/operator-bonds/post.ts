/** A posted bond is locked for a month, also if it backs nothing. The contract cannot tell, since it sees only the committee's ID. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { type Readable, reading } from '../reading.ts'
import { readCommitteeVersions } from './held.ts'

export interface BondPost {
  committeeId: Hex
  members: readonly Address[]
  operator: Address
  /** Unix seconds, if the committee's ID has its start as its number. */
  activeFrom: number | undefined
}

/** @throws NexusError `not-a-member`, `start-too-soon` */
export async function requireUsefulBond(network: Readable, post: BondPost): Promise<void> {
  const { committeeId, members, operator, activeFrom } = post
  if (!members.some(member => isAddressEqual(member, operator)))
    throw inputError(
      'not-a-member',
      `${operator} is in none of the files, so its bond would back nothing: name a member with --operator`,
      { operator, members },
    )
  if (activeFrom === undefined) return
  const { client, manifest } = network
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [current, noticeSeconds, { timestamp }] = await reading(() =>
    Promise.all([
      client.readContract({ ...registry, functionName: 'currentConfigVersion' }),
      client.readContract({ ...registry, functionName: 'challengeSeconds' }),
      client.getBlock(),
    ]),
  )
  const earliestAt = Number(timestamp) + noticeSeconds
  // The registry starts a first committee at once, whatever time it names.
  if (current === 0 || activeFrom >= earliestAt) return
  // The frozen OperatorBonds lets a member post again for an announced committee. EvidenceBonds refuses that itself.
  if ((await readCommitteeVersions(network)).has(committeeId)) return
  const earliest = formatUtcSeconds(earliestAt)
  throw inputError(
    'start-too-soon',
    `a committee from ${formatUtcSeconds(activeFrom)} cannot be announced any more: agree on an --active-from after ${earliest}, with time for the decision. \`nexus operator leave\` returns bonds that were posted for the old time`,
    { earliest },
  )
}
