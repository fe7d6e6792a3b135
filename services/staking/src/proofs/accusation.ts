/** Accusations in Node, with a pack or with a proof that a relayer holds. */
import { INDEX_CLAIM } from '@nexus/evidence/aep/leaves'
import type { Files } from '@nexus/evidence/aep/pack'
import { proveClaim } from '@nexus/evidence/aep/prove'
import { inputError } from '@nexus/kit/errors'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { httpTransport } from '@nexus/runtime/http/transport'
import type { Hex } from 'viem'
import { askContradictions } from './contradictions.ts'
import { type Accusation, chooseAccusation, type Proof } from './proofs.ts'

/** The Merkle proof of what a pack says about its index, as the contract takes it. */
export function proveIndexClaim(files: Files) {
  const { root, index, size: leaves, ...claim } = proveClaim(files, INDEX_CLAIM)
  return { aepId: root, claim: { ...claim, index: BigInt(index), size: BigInt(leaves) } }
}

export interface AccusationSources extends Pick<Proof, 'claim'> {
  /** The URL of a relayer that holds a second report for the same sequence. */
  relayer?: string | undefined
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
  if (relayer === undefined) return chooseAccusation(chain, aepId, { claim })
  const declared = await chooseAccusation(chain, aepId, {})
  if (declared) return declared
  const transport = httpTransport()
  const others = await askContradictions(transport, relayer).finally(() => transport.close())
  const accusation = await chooseAccusation(chain, aepId, { others })
  if (accusation) return accusation
  throw inputError('no-other-report', `${relayer} has no second report for the sequence of this pack`, { relayer })
}
