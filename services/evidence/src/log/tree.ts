import { verificationError } from '@nexus/kit/errors'
import { merkleRoot, nodeHash } from '../aep/merkle.ts'

/** Reads a file of a log by its path, such as `tile/0/000`. Null if it is not there. */
export type ReadFile = (path: string) => Promise<Uint8Array | null>

/** Hashes in a full tile, and entries in a full bundle. */
export const WIDTH = 256
const HASH_BYTES = 32

/** 1234067 is `x001/x234/067`. */
function numberPath(number: number): string {
  const parts = [String(number % 1000).padStart(3, '0')]
  for (let rest = Math.floor(number / 1000); rest > 0; rest = Math.floor(rest / 1000))
    parts.unshift(`x${String(rest % 1000).padStart(3, '0')}`)
  return parts.join('/')
}

export const tilePath = (level: number | 'entries', number: number, width = WIDTH): string =>
  `tile/${level}/${numberPath(number)}${width === WIDTH ? '' : `.p/${width}`}`

/** How many of the tile's places are taken in a tree of this size. */
export const widthOf = (level: number, number: number, size: number): number =>
  Math.min(WIDTH, Math.floor(size / WIDTH ** level) - number * WIDTH)

/** A partial file may be gone once the full one is there. */
async function readPart(read: ReadFile, level: number | 'entries', number: number, width: number): Promise<Uint8Array> {
  const found = (await read(tilePath(level, number, width))) ?? (await read(tilePath(level, number)))
  if (found) return found
  throw verificationError('log-changed', `the log has no file ${tilePath(level, number, width)}`)
}

/** The hashes of a tile in a tree of a size: a file that was written for a larger one may have more. */
export async function readHashes(read: ReadFile, level: number, number: number, size: number): Promise<Uint8Array[]> {
  const width = widthOf(level, number, size)
  if (width <= 0) return []
  const tile = await readPart(read, level, number, width)
  return Array.from({ length: width }, (_, n) => tile.subarray(n * HASH_BYTES, (n + 1) * HASH_BYTES))
}

/** The entries of a bundle in a tree of a size. Each has two bytes for its length before it. */
export async function readEntries(read: ReadFile, number: number, size: number): Promise<Uint8Array[]> {
  const width = widthOf(0, number, size)
  if (width <= 0) return []
  const bundle = Buffer.from(await readPart(read, 'entries', number, width))
  const entries: Uint8Array[] = []
  for (let at = 0; at + 2 <= bundle.length && entries.length < width;) {
    const end = at + 2 + bundle.readUInt16BE(at)
    entries.push(bundle.subarray(at + 2, end))
    at = end
  }
  return entries
}

/** The largest power of two below a number above 1: where RFC 9162 splits a list. */
function splitOf(length: number): number {
  let part = 1
  while (part * 2 < length) part *= 2
  return part
}

export interface Tree {
  /** The hash of the entries from one place until before another, as RFC 9162 defines it. */
  range(from: number, to: number): Promise<Uint8Array>
  /** The hashes that lead from an entry to the root, nearest first. */
  inclusionProof(index: number): Promise<Uint8Array[]>
}

/** A tree of a size, read from its tiles. Whoever uses it compares its root with a signed one. */
export function treeAt(read: ReadFile, size: number): Tree {
  const tiles = new Map<string, Promise<Uint8Array[]>>()
  const tile = (level: number, number: number) => {
    const key = `${level} ${number}`
    const known = tiles.get(key) ?? readHashes(read, level, number, size)
    tiles.set(key, known)
    return known
  }
  /** Of a power of two entries that begin at a multiple of it: it lies within one tile. */
  const whole = async (from: number, length: number) => {
    let level = 0
    while (WIDTH ** (level + 1) <= length) level++
    const [first, count] = [from / WIDTH ** level, length / WIDTH ** level]
    const hashes = await tile(level, Math.floor(first / WIDTH))
    return merkleRoot(hashes.slice(first % WIDTH, (first % WIDTH) + count))
  }
  const range = async (from: number, to: number): Promise<Uint8Array> => {
    const length = to - from
    if (length === 0) return merkleRoot([])
    const part = splitOf(length + 1) // the length itself, if it is a power of two
    if (part === length) return whole(from, length)
    return nodeHash(await whole(from, part), await range(from + part, to))
  }
  const proof = async (index: number, from: number, to: number): Promise<Uint8Array[]> => {
    if (to - from <= 1) return []
    const middle = from + splitOf(to - from)
    return index < middle
      ? [...(await proof(index, from, middle)), await range(middle, to)]
      : [...(await proof(index, middle, to)), await range(from, middle)]
  }
  return { range, inclusionProof: index => proof(index, 0, size) }
}

/** Whether a tree only added to an earlier one: both roots follow from the same parts. */
export async function isContinued(tree: Tree, earlier: Checkpoint, later: Checkpoint): Promise<boolean> {
  if (earlier.size > later.size) return false
  const parts: Uint8Array[] = []
  /** @returns the hash of a range of the later tree */
  const visit = async (from: number, to: number): Promise<Uint8Array> => {
    if (to <= earlier.size || from >= earlier.size) {
      const hash = await tree.range(from, to)
      if (to <= earlier.size) parts.push(hash)
      return hash
    }
    const middle = from + splitOf(to - from)
    return nodeHash(await visit(from, middle), await visit(middle, to))
  }
  const root = later.size === 0 ? merkleRoot([]) : await visit(0, later.size)
  const before = earlier.size === 0 ? merkleRoot([]) : parts.reduceRight((right, left) => nodeHash(left, right))
  return isSame(root, later.root) && isSame(before, earlier.root)
}

export const isSame = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0

/** The statement that a log signs. */
export interface Checkpoint {
  /** The name of the log. */
  origin: string
  size: number
  root: Uint8Array
}

export const checkpointText = ({ origin, size, root }: Checkpoint): string =>
  `${origin}\n${size}\n${Buffer.from(root).toString('base64')}\n`

/** Null if a text is none. */
export function readCheckpoint(text: string): Checkpoint | null {
  const [, origin, size, root] = /^([^\n]+)\n(0|[1-9]\d{0,14})\n([A-Za-z0-9+/]{43}=)\n/.exec(text) ?? []
  if (!origin || size === undefined || !root) return null
  return { origin, size: Number(size), root: Buffer.from(root, 'base64') }
}
