/** What a ruling can still do about a pack. */

import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type AnchorState, anchorStateOf, isFinal, isUpheldButHeld } from '@nexus/chain/states'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Hex, zeroHash } from 'viem'
import { type DisputeLog, eventsNamed, type SignedPack } from './log.ts'

type StateReader = Pick<SmallChainReader, 'manifest'> & { client: Pick<SmallChainReader['client'], 'readContract'> }

/** As in AnchorFlags. */
const [UPHELD, EXTENDED] = [8, 32]
/** The registry's end of a committee without a successor. */
const NO_END = 2n ** 40n - 1n

export interface Standing {
  aepId: Hex
  state: AnchorState
  /** When it becomes final, or its dispute ends without a ruling. Unix seconds. */
  finalAt: number
  /** Its dispute waits for a ruling. */
  isOpen: boolean
  canBeExtended: boolean
  /** Its dispute ended without a ruling. */
  hasTimedOut: boolean
}

export async function readStanding({ client, manifest }: StateReader, aepId: Hex): Promise<Standing> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [{ finalAt, flags }, stateNumber] = await client.readContract({
    ...registry,
    functionName: 'anchorOf',
    args: [aepId],
  })
  const state = anchorStateOf(stateNumber)
  const isOpen = state === 'disputed' && !isUpheldButHeld(state, flags)
  const hasTimedOut = state === 'upheld' && (flags & UPHELD) === 0
  return { aepId, state, finalAt, isOpen, canBeExtended: isOpen && (flags & EXTENDED) === 0, hasTimedOut }
}

/** Null for a time that waits for a successor of the committee. */
export const endOrNull = (time: bigint): number | null => (time >= NO_END ? null : Number(time))

/** Until when a committee's bonds answer for its packs; `until` is null while it has no end. Null if none do now. */
export async function readLiability(
  { client, manifest }: StateReader,
  configVersion: number,
  now: number,
): Promise<{ until: number | null } | null> {
  if (!manifest.operatorBonds) return null
  const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi, args: [configVersion] } as const
  const [committeeId, freeAt] = await Promise.all([
    unlessRefused(() => client.readContract({ ...bonds, functionName: 'committeeOf' })),
    unlessRefused(() => client.readContract({ ...bonds, functionName: 'freeAt' })),
  ])
  // The bonds of the first release have neither function, and their contract alone decides.
  if ('refusal' in committeeId || 'refusal' in freeAt) return { until: null }
  return committeeId.value === zeroHash || freeAt.value <= now ? null : { until: endOrNull(freeAt.value) }
}

export const isAtFault = (log: DisputeLog, aepId: Hex): boolean =>
  eventsNamed(log, 'DeclaredCulpable', 'EvidenceProvedFalse').some(({ args }) => args.aepId === aepId)

export const isDiscredited = (log: DisputeLog, configVersion: number): boolean =>
  eventsNamed(log, 'CommitteeDiscredited').some(({ args }) => args.configVersion === configVersion)

/** Whether the pack is in a state in which `declareCulpable` takes it, and nobody has done so. */
export const isSuspect = (log: DisputeLog, { state, hasTimedOut }: Standing, pack: SignedPack): boolean =>
  !isAtFault(log, pack.aepId) &&
  (state === 'void' || hasTimedOut || (isFinal(state) && isDiscredited(log, pack.configVersion)))

/** The event that closed a committee, unless it was opened again. */
export function findClosing(log: DisputeLog, configVersion: number): DisputeLog[number] | undefined {
  const last = eventsNamed(log, 'ConfigurationClosed').findLast(({ args }) => args.configVersion === configVersion)
  return last?.args.closed ? last : undefined
}

export const hasSuccessor = (log: DisputeLog, configVersion: number): boolean =>
  eventsNamed(log, 'ConfigurationAnnounced').some(({ args }) => args.configVersion > configVersion)
