/** What an operator's signatures say about it. A count of signatures alone would flatter those who sign anything. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeAbiParameters, type Hex, keccak256 } from 'viem'
import { type AnnouncedCommittee, type BondLedger, type LedgerBond, sinceDeployment } from '../operator-bonds/ledger.ts'
import { readLies, readSignedAnchors, type SignedAnchor } from '../operator-bonds/signers.ts'

type Signed = Pick<SignedAnchor, 'aepId' | 'version' | 'signers'>

/** The readings that do not stand. */
export interface Doubts {
  /** Voided, proved false, declared a fault, or one of two that their signers signed for one feed and sequence. */
  falseReadings: readonly Signed[]
  /** They wait for a ruling. */
  disputed: readonly Signed[]
}

/** Counts of the readings that were anchored while an operator was in office. */
export interface Conduct {
  /** Of the readings that stand. */
  signed: number
  missed: number
  signedFalse: number
  /** The chain cannot tell a refusal from an absence. */
  refusedFalse: number
  signedDisputed: number
  /** Slashings that no false reading explains, such as for a lie that was never anchored. They count as bad too. */
  otherFaults: number
  /** It signed a reading that stands, or did not sign a false one. */
  good: number
  /** With those that are disputed or missed, which are neither good nor bad. */
  all: number
}

const inRegistry = (network: Readable) =>
  ({ address: network.manifest.registry, abi: evidenceRegistryAbi, ...sinceDeployment(network) }) as const

/** The anchored halves of these equivocations. An offence is only a hash, so each anchor has to be tried. */
async function readEquivocal(network: Readable, offences: ReadonlySet<Hex>): Promise<Hex[]> {
  if (offences.size === 0) return []
  const anchors = await withChainErrors(() =>
    readEvents(network.client, { ...inRegistry(network), eventName: 'AepAnchored' }),
  )
  return anchors.flatMap(({ args: { aepId, feedId, header } }) => {
    const slot = encodeAbiParameters([{ type: 'bytes32' }, { type: 'uint32' }], [feedId, unpackHeader(header).sequence])
    return offences.has(keccak256(slot)) ? aepId : []
  })
}

export async function readFalseReadings(network: Readable, ledger: BondLedger): Promise<SignedAnchor[]> {
  const [voided, lies] = await Promise.all([
    withChainErrors(() => readEvents(network.client, { ...inRegistry(network), eventName: 'AepVoided' })),
    readLies(network, ledger),
  ])
  const known = new Set([...lies, ...voided.map(({ args }) => args)].map(({ aepId }) => aepId))
  const offences = ledger.events.flatMap(({ eventName, args }) =>
    eventName === 'BondSlashed' && !known.has(args.offence) ? args.offence : [],
  )
  const all = [...known, ...(await readEquivocal(network, new Set(offences)))]
  const others = all.filter(aepId => !lies.some(lie => lie.aepId === aepId))
  return [...lies, ...(await readSignedAnchors(network, ledger, 'aepId', others))]
}

/** @param record its count of all readings, whatever became of them */
export function judgeConduct(
  record: { operator: Address; signed: number; missed: number; slashedBonds: number },
  committees: readonly Pick<AnnouncedCommittee, 'version' | 'operators'>[],
  { falseReadings, disputed }: Doubts,
): Conduct {
  const { operator } = record
  const own = new Set(committees.filter(({ operators }) => operators.includes(operator)).map(({ version }) => version))
  function count(readings: readonly Signed[]): [signed: number, unsigned: number] {
    const inOffice = readings.filter(({ version }) => own.has(version))
    const signed = inOffice.filter(({ signers }) => signers.includes(operator)).length
    return [signed, inOffice.length - signed]
  }
  const [signedFalse, refusedFalse] = count(falseReadings)
  const [signedDisputed, unsignedDisputed] = count(
    disputed.filter(({ aepId }) => !falseReadings.some(one => one.aepId === aepId)),
  )
  // An index that counts the record can be some blocks behind the doubts.
  const signed = Math.max(record.signed - signedFalse - signedDisputed, 0)
  const missed = Math.max(record.missed - refusedFalse - unsignedDisputed, 0)
  const good = signed + refusedFalse
  const otherFaults = Math.max(record.slashedBonds - signedFalse, 0)
  const all = good + missed + signedFalse + otherFaults + signedDisputed + unsignedDisputed
  return { signed, missed, signedFalse, refusedFalse, signedDisputed, otherFaults, good, all }
}

/**
 * An operator's posted bonds, and those of them that a pending case can take.
 * @param pending readings that are disputed, or whose fault is not punished yet
 */
export function countBonds(
  operator: Address,
  bonds: readonly Pick<LedgerBond, 'operator' | 'version' | 'state'>[],
  pending: readonly Signed[],
): { posted: number; atStake: number } {
  const posted = bonds.filter(bond => bond.operator === operator && bond.state === 'posted')
  const atStake = posted.filter(bond =>
    pending.some(({ version, signers }) => version === bond.version && signers.includes(operator)),
  )
  return { posted: posted.length, atStake: atStake.length }
}
