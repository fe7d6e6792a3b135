/** All that has happened in disputes, hearings and committees. Each of these steps costs a bond or a vote, so one request reads them all. */
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { unpackHeader } from '@nexus/kit/report'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { pickEvents } from '../nvm/pick-events.ts'

/** Endpoints limit the topics of one request. */
const PACKS_PER_REQUEST = 100

const abi = [
  ...pickEvents(evidenceRegistryAbi, [
    'AepDisputed',
    'DisputeExtended',
    'AepUpheld',
    'AepVoided',
    'CommitteeDiscredited',
    'ConfigurationAnnounced',
    'ConfigurationClosed',
  ]),
  ...pickEvents(disputeBondAbi, ['DisputeBonded', 'DisputeHeld', 'BondReturned', 'BondForfeited']),
  ...pickEvents(evidenceBondsAbi, [
    'DeclaredCulpable',
    'EvidenceProvedFalse',
    'BondSlashed',
    'DisputerRewarded',
    'HoldPlaced',
    'HoldDismissed',
  ]),
  ...pickEvents(evidenceHearingsAbi, [
    'HearingOpened',
    'ReasonsPublished',
    'HearingClosed',
    'FindingExecuted',
    'FindingOverruled',
    'FindingsOverruled',
  ]),
]

/** Oldest first. */
export function readDisputeLog({ client, manifest }: SmallChainReader) {
  const { registry, disputeBond, operatorBonds, contracts } = manifest
  const address = [registry, disputeBond, operatorBonds, contracts?.['EvidenceHearings']].filter(one => !!one)
  return readEvents(client, { address, abi, fromBlock: BigInt(manifest.deployedAtBlock), strict: true })
}

export type DisputeLog = Awaited<ReturnType<typeof readDisputeLog>>
export type DisputeEvent<Name = DisputeLog[number]['eventName']> = Extract<DisputeLog[number], { eventName: Name }>

export const eventsNamed = <Name extends DisputeEvent['eventName']>(log: DisputeLog, ...names: Name[]) =>
  log.filter((event): event is DisputeEvent<Name> => names.some(name => name === event.eventName))

export interface SignedPack {
  aepId: Hex
  configVersion: number
  /** All of its operators. */
  committee: readonly Address[]
  signers: Address[]
  /** Before any dispute or hold. Unix seconds. */
  finalAt: number
  blockNumber: bigint
  tx: Hex
}

/** @param aepIds left out, all packs */
export async function readSignedPacks(
  { client, manifest }: SmallChainReader,
  log: DisputeLog,
  aepIds?: readonly Hex[],
): Promise<SignedPack[]> {
  const committees = new Map(eventsNamed(log, 'ConfigurationAnnounced').map(({ args }) => [args.configVersion, args]))
  const read = (aepId?: Hex[]) =>
    readEvents(client, {
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepAnchored',
      args: aepId ? { aepId } : {},
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    })
  const requests = aepIds ? [] : [read()]
  for (let from = 0; aepIds && from < aepIds.length; from += PACKS_PER_REQUEST)
    requests.push(read(aepIds.slice(from, from + PACKS_PER_REQUEST)))
  return (await Promise.all(requests))
    .flat()
    .map(({ args: { aepId, header, finalAt }, blockNumber, transactionHash }) => {
      const { configVersion, signers: bits } = unpackHeader(header)
      const committee = committees.get(configVersion)?.operators ?? []
      const signers = committee.filter((_, n) => (bits >>> n) & 1)
      return { aepId, configVersion, committee, signers, finalAt, blockNumber, tx: transactionHash }
    })
}
