import { fromHex } from 'ox/Bytes'
import { keccak256 } from 'ox/Hash'
import type { Address, Hex } from 'viem'

/** One line of a distribution's list. */
export interface Entry {
  account: Address
  /** Its share of every payment is `weight / total weight`. */
  weight: bigint
  /** Hides the account until it is claimed for; zero where the list is public. */
  salt: Hex
}

/** An array of entries, or packed ones. */
export interface Entries extends Iterable<Entry> {
  readonly length: number
  slice(from: number, to: number): Entry[]
}

/** Levels from the leaves up; a node is 32 bytes: its weight (8) and the first 24 of its hash. */
export interface SumTree {
  depth: number
  levels: readonly Uint8Array[]
}

const NODE = 32
const WEIGHT = 8
const MAX_WEIGHT = 2n ** 64n - 1n

/** The tree that the contract `Distribution` knows by its root. @throws RangeError if the weights add up to 2^64 or more */
export function sumTree(entries: Entries): SumTree {
  let total = 0n
  for (const { weight } of entries) total += weight
  if (total > MAX_WEIGHT) throw new RangeError(`the weights add up to ${total}, more than ${MAX_WEIGHT}`)
  const depth = Math.ceil(Math.log2(Math.max(1, entries.length)))
  let level = new Uint8Array(NODE * 2 ** depth)
  const leaf = new Uint8Array(2 * NODE) // the account as a word, and the salt
  let next = 0
  for (const { account, weight, salt } of entries) {
    const place = next++
    if (weight === 0n) continue // an empty place
    leaf.set(fromHex(account), 12)
    leaf.set(fromHex(salt), NODE)
    writeNode(level, place, weight, leaf)
  }
  const levels = [level]
  while (level.length > NODE) {
    const above: Uint8Array<ArrayBuffer> = new Uint8Array(level.length / 2)
    for (let place = 0; place < above.length / NODE; place++) {
      const pair = level.subarray(2 * NODE * place, 2 * NODE * (place + 1))
      writeNode(above, place, weightOf(pair) + weightOf(pair.subarray(NODE)), pair)
    }
    levels.push(above)
    level = above
  }
  return { depth, levels }
}

export const rootOf = ({ levels, depth }: SumTree): Hex => nodeAt(levels[depth], 0)

/** The proof of `count` neighbouring entries from place `first` on: the missing siblings from the leaves up, the left one first. */
export function proofOf({ levels, depth }: SumTree, first: number, count = 1): Hex[] {
  const proof: Hex[] = []
  let [from, to] = [first, first + count] // exclusive
  for (const level of levels.slice(0, depth)) {
    if (from % 2 === 1) proof.push(nodeAt(level, from - 1))
    if (to % 2 === 1) proof.push(nodeAt(level, to))
    from = Math.floor(from / 2)
    to = Math.ceil(to / 2)
  }
  return proof
}

function writeNode(level: Uint8Array, place: number, weight: bigint, preimage: Uint8Array): void {
  const at = NODE * place
  new DataView(level.buffer, at).setBigUint64(0, weight)
  level.set(keccak256(preimage).subarray(0, NODE - WEIGHT), at + WEIGHT)
}

const weightOf = (node: Uint8Array): bigint => new DataView(node.buffer, node.byteOffset).getBigUint64(0)

const nodeAt = (level: Uint8Array | undefined, place: number): Hex => {
  if (!level) throw new RangeError('the tree has no such level')
  return `0x${Buffer.from(level.subarray(NODE * place, NODE * (place + 1))).toString('hex')}`
}
