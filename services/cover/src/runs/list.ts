/** Published lists: a head and chunks of records, each addressed by its SHA-256. See standards/runs.md. */
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { bytesToHex, concatBytes, type Hex, hexToBytes } from 'viem'
import { Cursor, lower, sha256Of } from './bytes.ts'
import { climb, isSameNode, leavesOf, NODE_BYTES, parentOf, putNode, readNode, type SumNode } from './tree.ts'

export const CHUNK_RECORDS = 1024
export const MAX_BLOB_BYTES = 2 ** 20
const HEADER_BYTES = NODE_BYTES + 1 + 1 + 32
const ENTRY_BYTES = 32 + NODE_BYTES

/** What goes on chain. `hash` is the address of the head. */
export type ListRoot = SumNode

export interface List {
  root: ListRoot
  head: Uint8Array
  chunks: Uint8Array[]
}

export interface ListHead {
  root: ListRoot
  kind: number
  recordBytes: number
  salt: Hex
  chunks: { blob: Hex; node: SumNode }[]
}

/** Not trusted: readers verify what it returns. Undefined and an error both mean "unread". */
export interface ListSource {
  get(hash: Hex): Promise<Uint8Array | undefined>
}

export interface ListStore extends ListSource {
  /** Returns once a quorum of operators has stored the list. */
  publish(list: List): Promise<void>
}

export type Numbered<T> = T & { number: number }

export interface ListFormat<T> {
  name: string
  kind: number
  recordBytes: number
  write(to: Cursor, record: T): void
  read(from: Cursor, number: number): Numbered<T>
}

export interface ListProof {
  /** From the leaf upwards. */
  siblings: SumNode[]
  /** Bit n is set if sibling n is on the left. */
  path: bigint
  /** The head without its top node. */
  tail: Hex
}

export const invalidList = (hash: Hex, why: string): NexusError =>
  verificationError('list-invalid', `the list ${hash} is invalid: ${why}`, { hash })

export function unreadList(hash: Hex, cause?: unknown): NexusError {
  const why = cause instanceof Error ? cause.message : 'no store has all of it'
  const message = `cannot read the list ${hash}: ${why}. Check the operators' stores, and try again`
  return tryAgainError('list-unread', message, { hash }, cause)
}

/** An unread list may still turn up. An invalid one is the same for every reader. Any other error is thrown again. */
export function listFault(error: unknown): 'unread' | 'invalid' {
  if (error instanceof NexusError && error.code === 'list-unread') return 'unread'
  if (error instanceof NexusError && error.code === 'list-invalid') return 'invalid'
  throw error
}

/** @throws RangeError if there is no record, or a value does not fit its field */
export function buildList<T>(format: ListFormat<T>, salt: Hex, records: Iterable<T>): List {
  const { kind, recordBytes } = format
  const chunks: Uint8Array[] = []
  const open = new Cursor(new Uint8Array(CHUNK_RECORDS * recordBytes))
  let filled = 0
  for (const record of records) {
    format.write(open.seek(filled * recordBytes), record)
    filled = (filled + 1) % CHUNK_RECORDS
    if (filled === 0) chunks.push(open.bytes.slice())
  }
  if (filled > 0) chunks.push(open.bytes.slice(0, filled * recordBytes))
  const entries = chunks.map(chunk => ({ blob: sha256Of(chunk), node: climb(leavesOf(chunk, recordBytes)).top }))
  const { top } = climb(entries.map(({ node }) => node))
  const head = new Cursor(new Uint8Array(HEADER_BYTES + ENTRY_BYTES * entries.length))
  putNode(head, top).putNumber(kind, 1).putNumber(recordBytes, 1).putHex(salt)
  for (const { blob, node } of entries) putNode(head.putHex(blob), node)
  return { root: parseHead(head.bytes).root, head: head.bytes, chunks }
}

/** A sum beyond 128 bits matches no node. */
function hasTop(nodes: readonly SumNode[], top: SumNode): boolean {
  return nodes.reduce((sum, { total }) => sum + total, 0n) === top.total && isSameNode(climb(nodes).top, top)
}

/** @throws NexusError `list-invalid` */
export function parseHead(bytes: Uint8Array): ListHead {
  const hash = sha256Of(bytes)
  const length = (bytes.length - HEADER_BYTES) / ENTRY_BYTES
  if (!Number.isInteger(length) || length < 1 || bytes.length > MAX_BLOB_BYTES)
    throw invalidList(hash, `no head has ${bytes.length} bytes`)
  const from = new Cursor(bytes)
  const [top, kind, recordBytes, salt] = [readNode(from), from.number(1), from.number(1), from.hash()]
  const chunks = Array.from({ length }, () => ({ blob: from.hash(), node: readNode(from) }))
  const nodes = chunks.map(({ node }) => node)
  if (recordBytes < 16) throw invalidList(hash, 'its records have no weight')
  if (nodes.some(({ count }, n) => count === 0 || count !== Math.min(CHUNK_RECORDS, top.count - n * CHUNK_RECORDS)))
    throw invalidList(hash, `it is not in chunks of ${CHUNK_RECORDS} records`)
  if (!hasTop(nodes, top)) throw invalidList(hash, 'its chunks do not add up to its root')
  return { root: { ...top, hash }, kind, recordBytes, salt, chunks }
}

/** A chunk's tree takes far longer than its hash, so it is verified once for each parsed head. */
const verified = new WeakSet<object>()

/** @throws NexusError `list-invalid` */
export function verifyChunk({ root, recordBytes, chunks }: ListHead, n: number, bytes: Uint8Array): void {
  const entry = chunks[n]
  if (
    entry?.blob !== sha256Of(bytes) ||
    bytes.length !== entry.node.count * recordBytes ||
    !(verified.has(entry) || hasTop(leavesOf(bytes, recordBytes), entry.node))
  )
    throw invalidList(root.hash, `chunk ${n} does not match its head`)
  verified.add(entry)
}

/** Wrong bytes say nothing of the list, only of the store. */
async function getBlob(lists: ListSource, hash: Hex, blob: Hex): Promise<Uint8Array> {
  let cause: unknown
  try {
    const bytes = await lists.get(lower(blob))
    if (bytes && sha256Of(bytes) === lower(blob)) return bytes
  } catch (error) {
    cause = error
  }
  throw unreadList(hash, cause)
}

/** @param root or its hash alone @throws NexusError `list-unread`, `list-invalid` */
export async function readHead<T>(lists: ListSource, format: ListFormat<T>, root: ListRoot | Hex): Promise<ListHead> {
  const hash = typeof root === 'string' ? root : root.hash
  const head = parseHead(await getBlob(lists, hash, hash))
  if (head.kind !== format.kind || head.recordBytes !== format.recordBytes)
    throw invalidList(hash, `it is not a list of ${format.name}`)
  if (typeof root !== 'string' && !isSameNode(head.root, root))
    throw invalidList(hash, 'its total or count is not that of its root')
  return head
}

/** @throws NexusError `list-unread`, `list-invalid` */
export async function readChunk(lists: ListSource, head: ListHead, n: number): Promise<Uint8Array> {
  const entry = head.chunks[n]
  if (!entry) throw new RangeError(`the list ${head.root.hash} has no chunk ${n}`)
  const bytes = await getBlob(lists, head.root.hash, entry.blob)
  verifyChunk(head, n, bytes)
  return bytes
}

function decode<T>(format: ListFormat<T>, bytes: Uint8Array, first: number): Numbered<T>[] {
  const from = new Cursor(bytes)
  const size = format.recordBytes
  return Array.from({ length: bytes.length / size }, (_, n) => format.read(from.seek(n * size), first + n))
}

/** The records from number `from` up to, and without, `to`. */
export async function* readRange<T>(
  lists: ListSource,
  format: ListFormat<T>,
  head: ListHead,
  [from, to]: readonly [number, number] = [0, head.root.count],
): AsyncGenerator<Numbered<T>[]> {
  const size = format.recordBytes
  for (let start = from - (from % CHUNK_RECORDS); start < to; start += CHUNK_RECORDS) {
    const chunk = await readChunk(lists, head, start / CHUNK_RECORDS)
    const first = Math.max(from, start)
    yield decode(format, chunk.subarray((first - start) * size, (to - start) * size), first)
  }
}

/** All records, a chunk at a time. @throws NexusError `list-unread`, `list-invalid`, also after some chunks */
export async function* readList<T>(
  lists: ListSource,
  format: ListFormat<T>,
  root: ListRoot | Hex,
): AsyncGenerator<Numbered<T>[]> {
  yield* readRange(lists, format, await readHead(lists, format, root))
}

export function* recordsOf<T>(format: ListFormat<T>, { chunks }: List): Generator<Numbered<T>> {
  for (const [n, chunk] of chunks.entries()) yield* decode(format, chunk, n * CHUNK_RECORDS)
}

/** A whole list of any kind, verified. @throws NexusError `list-unread`, `list-invalid` */
export async function loadList(lists: ListSource, hash: Hex): Promise<List> {
  const bytes = await getBlob(lists, hash, hash)
  const head = parseHead(bytes)
  const chunks: Uint8Array[] = []
  for (const n of head.chunks.keys()) chunks.push(await readChunk(lists, head, n))
  return { root: head.root, head: bytes, chunks }
}

/** Downloads the head and one chunk. @throws NexusError `no-such-line`, `list-unread`, `list-invalid` */
export async function proveRecord<T>(
  lists: ListSource,
  format: ListFormat<T>,
  root: ListRoot,
  number: number,
): Promise<{ record: Numbered<T>; proof: ListProof }> {
  if (!Number.isInteger(number) || number < 0 || number >= root.count)
    throw inputError('no-such-line', `the list ${root.hash} has no number ${number}: use 0 to ${root.count - 1}`)
  const bytes = await getBlob(lists, root.hash, root.hash)
  const head = await readHead({ get: async () => bytes }, format, root)
  const [n, place] = [Math.floor(number / CHUNK_RECORDS), number % CHUNK_RECORDS]
  const chunk = await readChunk(lists, head, n)
  const tops = head.chunks.map(({ node }) => node)
  const way = [...climb(leavesOf(chunk, format.recordBytes), place).siblings, ...climb(tops, n).siblings]
  return {
    record: format.read(new Cursor(chunk).seek(place * format.recordBytes), number),
    proof: {
      siblings: way.map(({ node }) => node),
      path: way.reduceRight((path, { isLeft }) => 2n * path + BigInt(isLeft), 0n),
      tail: bytesToHex(bytes.subarray(NODE_BYTES)),
    },
  }
}

/** Whether the list has this record under this number. */
export function verifyRecord<T>(format: ListFormat<T>, root: ListRoot, record: Numbered<T>, proof: ListProof): boolean {
  const packed = new Cursor(new Uint8Array(format.recordBytes))
  format.write(packed, record)
  let { top } = climb(leavesOf(packed.bytes, format.recordBytes))
  let number = 0
  for (const [n, sibling] of proof.siblings.entries()) {
    if (top.total + sibling.total > root.total || top.count + sibling.count > root.count) return false
    const isLeft = (proof.path >> BigInt(n)) % 2n === 1n
    if (isLeft) number += sibling.count
    top = isLeft ? parentOf(sibling, top) : parentOf(top, sibling)
  }
  const tail = hexToBytes(proof.tail)
  const hash = sha256Of(concatBytes([putNode(new Cursor(new Uint8Array(NODE_BYTES)), top).bytes, tail]))
  return number === record.number && tail[0] === format.kind && isSameNode({ ...top, hash }, root)
}
