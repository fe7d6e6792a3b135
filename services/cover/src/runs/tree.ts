/** The Merkle sum tree of standards/runs.md. */
import type { Hex } from 'viem'
import { Cursor, lower, sha256Of } from './bytes.ts'

export interface SumNode {
  hash: Hex
  total: bigint
  count: number
}

export interface Sibling {
  node: SumNode
  isLeft: boolean
}

export const NODE_BYTES = 52

export const putNode = (to: Cursor, { hash, total, count }: SumNode): Cursor =>
  to.putHex(hash).putUint128(total).putNumber(count, 4)

export const readNode = (from: Cursor): SumNode => ({ hash: from.hash(), total: from.uint128(), count: from.number(4) })

export const isSameNode = (a: SumNode, b: SumNode): boolean =>
  lower(a.hash) === lower(b.hash) && a.total === b.total && a.count === b.count

/** The leaves of packed records. Each record ends with its weight. */
export function leavesOf(records: Uint8Array, recordBytes: number): SumNode[] {
  const leaf = new Cursor(new Uint8Array(1 + recordBytes))
  return Array.from({ length: records.length / recordBytes }, (_, n) => {
    leaf.bytes.set(records.subarray(n * recordBytes, (n + 1) * recordBytes), 1)
    return { hash: sha256Of(leaf.bytes), total: leaf.seek(leaf.bytes.length - 16).uint128(), count: 1 }
  })
}

const pair = new Cursor(new Uint8Array(1 + 2 * NODE_BYTES)).putNumber(1, 1)

export function parentOf(left: SumNode, right: SumNode): SumNode {
  putNode(putNode(pair.seek(1), left), right)
  return { hash: sha256Of(pair.bytes), total: left.total + right.total, count: left.count + right.count }
}

/** The top above some nodes, and the siblings on the way up from the one at `place`. */
export function climb(nodes: readonly SumNode[], place = 0): { top: SumNode; siblings: Sibling[] } {
  const siblings: Sibling[] = []
  let level = nodes
  for (let at = place; level.length > 1; at >>= 1) {
    const node = level[at ^ 1]
    if (node) siblings.push({ node, isLeft: at % 2 === 1 })
    const above: SumNode[] = []
    for (let n = 0; n < level.length; n += 2) {
      const [left, right] = [level[n], level[n + 1]]
      if (left) above.push(right ? parentOf(left, right) : left)
    }
    level = above
  }
  const [top] = level
  if (!top) throw new RangeError('a list needs at least one record')
  return { top, siblings }
}
