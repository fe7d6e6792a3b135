import { sha256 } from '@nexus/kit/canonical'

// RFC 9162 section 2.1. The prefixes keep a leaf from passing for a node, and the reverse.
const LEAF = Uint8Array.of(0x00)
const NODE = Uint8Array.of(0x01)

export const leafHash = (...content: Uint8Array[]): Uint8Array => sha256(LEAF, ...content)
export const nodeHash = (left: Uint8Array, right: Uint8Array): Uint8Array => sha256(NODE, left, right)

/** Largest power of two below n, for n > 1: where RFC 9162 splits a list. */
function splitOf(n: number): number {
  let k = 1
  while (k * 2 < n) k *= 2
  return k
}

/** MTH of RFC 9162 section 2.1.1, over leaf hashes. Of no leaves: SHA-256 of nothing. */
export function merkleRoot(leaves: readonly Uint8Array[]): Uint8Array {
  const [first] = leaves
  if (first === undefined) return sha256()
  if (leaves.length === 1) return first
  const k = splitOf(leaves.length)
  return nodeHash(merkleRoot(leaves.slice(0, k)), merkleRoot(leaves.slice(k)))
}

/** PATH of RFC 9162 section 2.1.3.1: what it takes to get from leaf `index` to the root, nearest first. */
export function inclusionProof(leaves: readonly Uint8Array[], index: number): Uint8Array[] {
  if (!Number.isInteger(index) || index < 0 || index >= leaves.length)
    throw new RangeError(`there is no leaf ${index} among ${leaves.length}`)
  if (leaves.length === 1) return []
  const k = splitOf(leaves.length)
  return index < k
    ? [...inclusionProof(leaves.slice(0, k), index), merkleRoot(leaves.slice(k))]
    : [...inclusionProof(leaves.slice(k), index - k), merkleRoot(leaves.slice(0, k))]
}
