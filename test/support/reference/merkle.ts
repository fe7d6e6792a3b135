/** The verifier of inclusion proofs, with which tests check the proofs that Nexus gives. */

import { nodeHash } from '@nexus/evidence/aep/merkle'
import { type Hex, toHex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'

/**
 * Root that a proof leads to, RFC 9162 section 2.1.3.2. Works from index and size alone, so it shares nothing with the
 * recursion that makes the proofs. @throws NexusError `bad-proof` when the proof has the wrong length for that place in the tree.
 */
export function rootFromProof(leaf: Uint8Array, index: number, size: number, proof: readonly Uint8Array[]): Uint8Array {
  const wrong = () =>
    verificationError('bad-proof', `a proof of ${proof.length} hashes does not fit leaf ${index} of ${size}`, {
      index,
      size,
      length: proof.length,
    })
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(size) || index < 0 || index >= size) throw wrong()
  let place = index
  let last = size - 1
  let hash = leaf
  for (const sibling of proof) {
    if (last === 0) throw wrong()
    if (place % 2 === 1 || place === last) {
      hash = nodeHash(sibling, hash)
      // A last node without a right sibling moves up unchanged until it is somebody's right child.
      while (place % 2 === 0 && place !== 0) {
        place /= 2
        last = Math.floor(last / 2)
      }
    } else hash = nodeHash(hash, sibling)
    place = Math.floor(place / 2)
    last = Math.floor(last / 2)
  }
  if (last !== 0) throw wrong()
  return hash
}

export function verifyInclusion(
  leaf: Uint8Array,
  index: number,
  size: number,
  proof: readonly Uint8Array[],
  root: Hex,
): boolean {
  return toHex(rootFromProof(leaf, index, size, proof)) === root
}
