/** Proofs that operators signed false evidence. They cost the signers their bonds. */
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { readOffence } from '@nexus/cover/legacy/operator-bonds'
import { type BondCall, requireBonds } from '@nexus/cover/onchain/operator-bonds/terms'
import { reading } from '@nexus/cover/onchain/reading'
import { INDEX_CLAIM } from '@nexus/evidence/aep/leaves'
import type { Files } from '@nexus/evidence/aep/pack'
import { proveClaim } from '@nexus/evidence/aep/prove'
import { inputError } from '@nexus/kit/errors'
import type { ChainReader } from '@nexus/runtime/chain-reader'
import { httpTransport } from '@nexus/runtime/transport'
import { type Hex, size } from 'viem'
import type { SignedReport } from '../reconstruct/anchor-call.ts'
import { anchoredReport } from '../reconstruct/anchored-report.ts'
import { askContradictions, contradict } from '../reconstruct/contradictions.ts'
import { signedBoth } from '../reconstruct/signed-both.ts'

const SIGNATURE_BYTES = 64

/** The Merkle proof of what a pack says about its index, as the contract takes it. */
export function proveIndexClaim(files: Files) {
  const { root, index, size: leaves, ...claim } = proveClaim(files, INDEX_CLAIM)
  return { aepId: root, claim: { ...claim, index: BigInt(index), size: BigInt(leaves) } }
}

export interface AccusationSources {
  /** From `proveIndexClaim`: the pack contradicts its anchored report. */
  claim?: ReturnType<typeof proveIndexClaim>['claim'] | undefined
  /** The URL of a relayer that holds a second report for the same sequence. */
  relayer?: string | undefined
}

export interface Accusation {
  call: BondCall
  /** How many operators the proof names. */
  signers: number
}

/**
 * Chooses the proof: a decision that signing was a fault, else a second report, else the pack.
 * @returns null if there is no decision and no source
 * @throws NexusError `no-bonds`, `not-anchored`, `no-other-report`
 */
export async function findAccusation(
  chain: ChainReader,
  aepId: Hex,
  { claim, relayer }: AccusationSources,
): Promise<Accusation | null> {
  const [report, isCulpable] = await reading(() =>
    Promise.all([anchoredReport(chain.client, chain.manifest, aepId), isDeclaredCulpable(chain, aepId)]),
  )
  if (isCulpable) return toAccusation('accuseCulpable', [report])
  if (relayer !== undefined)
    return toAccusation('accuseEquivocation', await fetchEquivocation(chain.manifest, report, relayer))
  return claim ? toAccusation('accuseMisstatement', [report, claim]) : null
}

const toAccusation = (name: string, args: readonly [SignedReport, ...unknown[]]): Accusation => ({
  call: { function: name, args },
  signers: size(args[0].signatures) / SIGNATURE_BYTES,
})

async function isDeclaredCulpable(chain: ChainReader, aepId: Hex): Promise<boolean> {
  if (!hasEvidenceBonds(chain.manifest)) return (await readOffence(chain, aepId)).isCulpable
  return chain.client.readContract({ ...requireBonds(chain), functionName: 'isCulpable', args: [aepId] })
}

/** The anchored report and the relayer's other one, with the signatures of the operators who signed both. */
async function fetchEquivocation(manifest: Manifest, anchored: SignedReport, relayer: string) {
  const transport = httpTransport()
  const known = await askContradictions(transport, relayer).finally(() => transport.close())
  const other = known.find(one => contradict(anchored, one))
  if (!other)
    throw inputError('no-other-report', `${relayer} has no second report for the sequence of this pack`, { relayer })
  return signedBoth(manifest, [anchored, other])
}
