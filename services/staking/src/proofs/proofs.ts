/** Proofs that operators signed false evidence. They cost the signers their bonds. Browsers make them too. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { SignedReport } from '@nexus/evidence/onchain/anchor-call'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { unpackHeader } from '@nexus/kit/report'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, size } from 'viem'
import { readOffence } from '../legacy/operator-bonds.ts'
import { type BondLedger, NO_END, sinceDeployment } from '../operator-bonds/ledger.ts'
import { readLies, type SignedAnchor } from '../operator-bonds/signers.ts'
import { type BondCall, requireBonds } from '../operator-bonds/terms.ts'
import { contradict } from './conflicts.ts'
import { signedBoth } from './signed-both.ts'

const SIGNATURE_BYTES = 64

export interface Accusation {
  call: BondCall
  /** How many operators the proof names. */
  signers: number
}

export interface Proof {
  /** The pack’s index claim with its Merkle path, if the pack contradicts its anchored report. */
  claim?: { content: Hex; salt: Hex; index: bigint; size: bigint; proof: readonly Hex[] } | undefined
  /** Signed reports, of which one may be for the same feed and sequence. */
  others?: readonly SignedReport[] | undefined
}

const toAccusation = (name: string, args: readonly [SignedReport, ...unknown[]]): Accusation => ({
  call: { function: name, args },
  signers: size(args[0].signatures) / SIGNATURE_BYTES,
})

export async function isDeclaredCulpable(chain: ChainReader, aepId: Hex): Promise<boolean> {
  if (!hasEvidenceBonds(chain.manifest)) return (await readOffence(chain, aepId)).isCulpable
  return withChainErrors(() =>
    chain.client.readContract({ ...requireBonds(chain), functionName: 'isCulpable', args: [aepId] }),
  )
}

/**
 * Chooses the proof: a decision that signing was a fault, else the second report that most of the signers share, else the pack.
 * @returns null if there is none
 * @throws NexusError `no-bonds`, `not-anchored`
 */
export async function chooseAccusation(
  chain: ChainReader,
  aepId: Hex,
  { claim, others = [] }: Proof,
): Promise<Accusation | null> {
  const [report, isCulpable] = await withChainErrors(() =>
    Promise.all([anchoredReport(chain.client, chain.manifest, aepId), isDeclaredCulpable(chain, aepId)]),
  )
  if (isCulpable) return toAccusation('accuseCulpable', [report])
  const pairs = others
    .filter(other => contradict(report, other))
    .map(other => signedBoth(chain.manifest, [report, other]))
  const equivocations = (await Promise.all(pairs)).map(pair => toAccusation('accuseEquivocation', pair))
  const [widest] = equivocations.sort((a, b) => b.signers - a.signers)
  return widest ?? (claim ? toAccusation('accuseMisstatement', [report, claim]) : null)
}

/** The anchored packs that have a rival for their feed, sequence and committee: another anchor, or one of `given`. */
export async function listConflicts(chain: ChainReader, given: readonly SignedReport[]) {
  const { client, manifest } = chain
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi, ...sinceDeployment(chain) } as const
  const anchors = await withChainErrors(() => readEvents(client, { ...registry, eventName: 'AepAnchored' }))
  function placeOf({ feedId, header }: { feedId: Hex; header: Hex }): string {
    const { sequence, configVersion } = unpackHeader(header)
    return `${feedId} ${sequence} ${configVersion}`
  }
  const found = [...Map.groupBy(anchors, ({ args }) => placeOf(args))].map(async ([place, [first, ...later]]) => {
    if (!first) return []
    const { aepId } = first.args
    const anchored = await Promise.all(later.map(({ args }) => anchoredReport(client, manifest, args.aepId)))
    const others = [...anchored, ...given.filter(one => placeOf(one) === place && one.aepId !== aepId)]
    return others.length > 0 ? [{ aepId, others }] : []
  })
  return (await withChainErrors(() => Promise.all(found))).flat()
}

/** Packs whose signing was declared a fault, and whose signers still have bonds to lose. `freeAt` is in unix seconds. */
export async function listUnpunished(
  chain: Readable,
  ledger: BondLedger,
  now: number,
): Promise<(SignedAnchor & { freeAt: number | null })[]> {
  const events = ledger.events.filter(({ eventName }) => eventName === 'DeclaredCulpable')
  const hasBond = ({ version, signers }: SignedAnchor) =>
    ledger.bonds.some(bond => bond.version === version && bond.state === 'posted' && signers.includes(bond.operator))
  // In the frozen OperatorBonds a signer pays once for an offence, and can post again.
  const punished = ledger.events.flatMap(({ eventName, args }) => (eventName === 'BondSlashed' ? args.offence : []))
  const open = (await readLies(chain, { ...ledger, events })).filter(
    lie => hasBond(lie) && !punished.includes(lie.aepId),
  )
  const found = open.map(async lie => {
    if (!hasEvidenceBonds(chain.manifest)) return [{ ...lie, freeAt: null }]
    const call = { ...requireBonds(chain), functionName: 'freeAt', args: [lie.version] } as const
    const freeAt = Number(await chain.client.readContract(call))
    return now < freeAt ? [{ ...lie, freeAt: freeAt < NO_END ? freeAt : null }] : []
  })
  return (await withChainErrors(() => Promise.all(found))).flat()
}
