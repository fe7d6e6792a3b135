/** The reader of an attestation, with which tests check how one is packed. */
import type { Hex } from '@nexus/kit/canonical'
import type { Attestation } from '@nexus/kit/report'

/** The signatures of an attestation, each with the index of its operator. */
export function unpackAttestation({ signers, signatures }: Attestation): { index: number; signature: Hex }[] {
  const indices = Array.from({ length: 32 }, (_, i) => i).filter(i => (signers >>> i) & 1)
  return indices.map((index, k) => ({ index, signature: `0x${signatures.slice(2 + 128 * k, 2 + 128 * (k + 1))}` }))
}
