/** All bonds and committees, from two requests for events. Both releases of the bonds emit those that make a bond's state. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { requireBonds } from './terms.ts'

/** The registry's time for "never". Deadlines that are counted from it are later still. */
export const NO_END = 2 ** 40 - 1

export interface LedgerBond {
  committeeId: Hex
  /** Undefined if no announced committee has the operator under this bond. */
  version: number | undefined
  operator: Address
  payer: Address
  state: 'posted' | 'slashed' | 'returned'
}

export interface AnnouncedCommittee {
  version: number
  operators: readonly Address[]
  pqKeyHashes: readonly Hex[]
  quorum: number
  /** Unix seconds. */
  activeFrom: number
}

export const sinceDeployment = ({ manifest }: Pick<Readable, 'manifest'>) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), strict: true }) as const

const readBondEvents = async (network: Readable, range: { toBlock?: bigint }) =>
  network.manifest.operatorBonds
    ? readEvents(network.client, { ...requireBonds(network), ...sinceDeployment(network), ...range })
    : []

export interface BondLedger {
  /** Oldest first. */
  bonds: LedgerBond[]
  /** Oldest first, with those that were replaced before their start. */
  committees: AnnouncedCommittee[]
  events: Awaited<ReturnType<typeof readBondEvents>>
}

/** A network without bonds has only committees. @param range ends it at a past block */
export async function readBondLedger(network: Readable, range: { toBlock?: bigint } = {}): Promise<BondLedger> {
  const registry = { address: network.manifest.registry, abi: evidenceRegistryAbi } as const
  const [events, announced] = await withChainErrors(() =>
    Promise.all([
      readBondEvents(network, range),
      readEvents(network.client, {
        ...registry,
        ...sinceDeployment(network),
        ...range,
        eventName: 'ConfigurationAnnounced',
      }),
    ]),
  )
  const committees = announced.map(({ args: { configVersion, operators, pqKeyHashes, quorum, activeFrom } }) => ({
    version: configVersion,
    operators,
    pqKeyHashes,
    quorum,
    activeFrom,
  }))
  const versions = new Map<Hex, number>()
  for (const { eventName, args } of events)
    if (eventName === 'CommitteeBonded') versions.set(args.committeeId, args.configVersion)
  const bonds = new Map<string, LedgerBond>()
  for (const { eventName, args } of events) {
    if (eventName !== 'BondPosted' && eventName !== 'BondSlashed' && eventName !== 'BondReturned') continue
    const { committeeId, operator } = args
    const key = `${committeeId} ${operator}`
    const known = bonds.get(key)
    if (eventName === 'BondPosted') {
      const committee = committees.find(({ version }) => version === versions.get(committeeId))
      const version = committee?.operators.includes(operator) ? committee.version : undefined
      bonds.set(key, { committeeId, version, operator, payer: args.payer, state: 'posted' })
    } else if (known) known.state = eventName === 'BondSlashed' ? 'slashed' : 'returned'
  }
  return { bonds: [...bonds.values()], committees, events }
}

/** The committee in force, and the one that is announced to follow it. An announcement replaces one that has not started. */
export function findCommittees({ committees }: BondLedger, now: number, currentVersion: number) {
  const last = committees.at(-1)
  return {
    current: committees.find(({ version }) => version === currentVersion),
    next: last && last.version !== currentVersion && now < last.activeFrom ? last : undefined,
  }
}

export const readCurrentVersion = ({ client, manifest }: Readable): Promise<number> =>
  withChainErrors(() =>
    client.readContract({ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'currentConfigVersion' }),
  )

/** The notices that end a committee. In the frozen OperatorBonds, a notice frees only its own bond. */
export const listNotices = ({ manifest }: Pick<Readable, 'manifest'>, { events }: BondLedger) =>
  events.flatMap(({ eventName, args }) =>
    eventName === 'NoticeGiven' && hasEvidenceBonds(manifest)
      ? { committeeId: args.committeeId, endsBy: args.freeAt }
      : [],
  )
