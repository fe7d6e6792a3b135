/** Reads published lists as standards/runs.md describes them. It imports nothing of the product. */
import { hash } from 'node:crypto'
import { expect } from 'chai'

const NODE_BYTES = 52
const HEADER_BYTES = NODE_BYTES + 34
const KINDS = { members: 1, lines: 2, returns: 3, states: 4 }

export interface Root {
  hash: string
  total: bigint
  count: number
}

const sha256 = (...parts: Uint8Array[]) => hash('sha256', Buffer.concat(parts), 'buffer')
const toHex = (bytes: Buffer, from = 0, length = 32) => `0x${bytes.toString('hex', from, from + length)}`
const readAmount = (bytes: Buffer, from: number) => Number(toHex(bytes, from, 16))
const split = (bytes: Buffer, size: number) =>
  Array.from({ length: bytes.length / size }, (_, n) => bytes.subarray(n * size, (n + 1) * size))

function packNode(digest: Buffer, total: number, count: number): Buffer {
  const node = Buffer.concat([digest], NODE_BYTES)
  node.writeBigUInt64BE(BigInt(total), 40)
  node.writeUInt32BE(count, 48)
  return node
}

/** From the top down, as RFC 6962 defines the shape. */
function computeNode(records: readonly Buffer[]): Buffer {
  const [first] = records
  if (first && records.length === 1)
    return packNode(sha256(Buffer.of(0), first), readAmount(first, first.length - 16), 1)
  const half = 2 ** (31 - Math.clz32(records.length - 1))
  const [left, right] = [computeNode(records.slice(0, half)), computeNode(records.slice(half))]
  return packNode(sha256(Buffer.of(1), left, right), readAmount(left, 32) + readAmount(right, 32), records.length)
}

/** A store that is down has no copy. */
async function fetchCopies(stores: readonly string[], name: string): Promise<Buffer[]> {
  const answers = await Promise.allSettled(
    stores.map(async store => Buffer.from(await (await fetch(`${store}/lists/${name}`)).arrayBuffer())),
  )
  return answers.flatMap(one => (one.status === 'fulfilled' && toHex(sha256(one.value)) === name ? [one.value] : []))
}

/** Each list is read once. @param quorum so many of the stores must serve each of its files */
export function openLists(listStores: () => readonly string[], quorum: number) {
  async function fetchBlob(name: string): Promise<Buffer> {
    const copies = await fetchCopies(listStores(), name)
    expect(copies.length, `public copies of ${name}`).to.be.at.least(quorum)
    return copies[0] ?? expect.fail()
  }

  async function readRecords(kind: keyof typeof KINDS, root: Root): Promise<Buffer[]> {
    const head = await fetchBlob(root.hash)
    expect(head.readUInt8(NODE_BYTES), `the kind of ${root.hash}`).to.equal(KINDS[kind])
    const records: Buffer[] = []
    for (const entry of split(head.subarray(HEADER_BYTES), 32 + NODE_BYTES))
      records.push(...split(await fetchBlob(toHex(entry)), head.readUInt8(NODE_BYTES + 1)))
    const top = computeNode(records)
    expect(toHex(top, 0, NODE_BYTES), `the tree of ${root.hash}`).to.equal(toHex(head, 0, NODE_BYTES))
    expect([readAmount(top, 32), records.length], `the ${kind} ${root.hash}`).to.deep.equal([
      Number(root.total),
      root.count,
    ])
    return records
  }

  function reader<T>(kind: keyof typeof KINDS, parse: (record: Buffer) => T) {
    const known = new Map<string, T[]>()
    return async (root: Root): Promise<T[]> => {
      const records = known.get(root.hash) ?? (await readRecords(kind, root)).map(parse)
      known.set(root.hash, records)
      return records
    }
  }

  return {
    members: reader('members', record => ({ member: toHex(record), assets: readAmount(record, 32) })),
    lines: reader('lines', record => ({
      origin: toHex(record),
      member: toHex(record, 32),
      cents: readAmount(record, 132),
      assets: readAmount(record, 148),
    })),
    returns: reader('returns', record => record.readUInt32BE(0)),
    states: reader('states', record => (['open', 'paid', 'returned'] as const)[record.readUInt8(0)]),
  }
}
