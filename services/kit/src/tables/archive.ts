/** ZIP archives as other programs write them. fflate's `unzipSync` checks no checksum, so the directory is read here. */
import { crc32 } from 'node:zlib'
import { inflateSync } from 'fflate'
import { excerpt, Refusal } from '../refusal.ts'

/** A sheet with 400,000 people has some 40 MB. */
const MAX_UNPACKED = 48 * 1024 * 1024
const MAX_COMMENT = 65_535
const SIGNATURE = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 } as const
const METHOD = { stored: 0, deflated: 8 } as const
/** In a field of 32 bits: the value is in the ZIP64 extra field. */
const ZIP64 = 0xffffffff

interface Entry {
  name: string
  method: number
  crc: number
  size: number
  packed: Uint8Array
}

/** Saving such a file in another format would keep its wrong values. */
export class DamagedArchive extends Refusal {
  constructor(problem: string) {
    super('bad-workbook', `this file is damaged (${problem}): get a new copy of the original`)
  }
}

export const isZip = (start: Uint8Array): boolean =>
  start[0] === 0x50 && start[1] === 0x4b && start[2] === 3 && start[3] === 4

/** Reads files of a ZIP archive by name, and checks their CRC-32. Null for a name that it does not have. @throws Refusal `bad-workbook` */
export function zipReader(bytes: Uint8Array): (name: string) => Uint8Array | null {
  const entries = new Map(readDirectory(bytes).map(entry => [entry.name, entry]))
  return name => {
    const entry = entries.get(name)
    return entry ? unpack(entry) : null
  }
}

/** The names of the files in a ZIP archive. @throws Refusal `bad-workbook` */
export const zipNames = (bytes: Uint8Array): readonly string[] => readDirectory(bytes).map(({ name }) => name)

/** Checks a workbook before sealed code reads it, which knows no checksums. Other files pass. @throws Refusal `bad-workbook` */
export function requireIntact(bytes: Uint8Array): void {
  if (!isZip(bytes)) return
  // Sealed code refuses a larger part itself, if it needs it.
  for (const entry of readDirectory(bytes))
    if (/^xl\/.*\.(xml|rels)$/.test(entry.name) && entry.size <= MAX_UNPACKED) unpack(entry)
}

function unpack({ name, method, crc, size, packed }: Entry): Uint8Array {
  if (size > MAX_UNPACKED)
    throw new Refusal('bad-workbook', `a sheet of ${size} bytes is too large: save the table as CSV UTF-8`)
  if (method !== METHOD.stored && method !== METHOD.deflated)
    throw new Refusal('bad-workbook', 'this archive is encrypted, or packed in a way that is not read here')
  let content = packed
  try {
    if (method === METHOD.deflated) content = inflateSync(packed, { out: new Uint8Array(size) })
  } catch {
    throw new DamagedArchive(`${excerpt(name)} cannot be unpacked`)
  }
  if (crc32(content) !== crc) throw new DamagedArchive(`the CRC-32 of ${excerpt(name)} is wrong`)
  return content
}

function readDirectory(bytes: Uint8Array): Entry[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  try {
    const { start, count } = findDirectory(view)
    const entries: Entry[] = []
    for (let at = start; view.getUint32(at, true) === SIGNATURE.entry;) {
      entries.push(readEntry(bytes, view, at))
      at += 46 + view.getUint16(at + 28, true) + view.getUint16(at + 30, true) + view.getUint16(at + 32, true)
    }
    if (entries.length !== count) throw new DamagedArchive('its directory is incomplete')
    return entries
  } catch (cause) {
    throw cause instanceof RangeError ? new DamagedArchive('its directory points outside the file') : cause
  }
}

const readUint64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true))

function findDirectory(view: DataView): { start: number; count: number } {
  const last = view.byteLength - 22
  for (let end = last; end >= Math.max(0, last - MAX_COMMENT); end--) {
    if (view.getUint32(end, true) !== SIGNATURE.end) continue
    if (end < 20 || view.getUint32(end - 20, true) !== SIGNATURE.zip64Locator)
      return { start: view.getUint32(end + 16, true), count: view.getUint16(end + 10, true) }
    const record = readUint64(view, end - 12)
    return { start: readUint64(view, record + 48), count: readUint64(view, record + 32) }
  }
  throw new DamagedArchive('its end is missing')
}

function readEntry(bytes: Uint8Array, view: DataView, at: number): Entry {
  const u16 = (offset: number) => view.getUint16(offset, true)
  const decoder = new TextDecoder(u16(at + 8) & 0x800 ? 'utf-8' : 'latin1')
  const readName = (offset: number, length: number) => decoder.decode(bytes.subarray(offset, offset + length))
  const name = readName(at + 46, u16(at + 28))
  const { size, packedSize, header } = readExtent(view, at)
  // No checksum covers the name. A workbook whose styles had lost theirs would show dates as numbers.
  if (readName(header + 30, u16(header + 26)) !== name) throw new DamagedArchive(`${excerpt(name)} has two names`)
  const data = header + 30 + u16(header + 26) + u16(header + 28)
  const isEncrypted = (u16(at + 8) & 1) === 1
  return {
    name,
    method: isEncrypted ? -1 : u16(at + 10),
    crc: view.getUint32(at + 16, true),
    size,
    packed: bytes.subarray(data, data + packedSize),
  }
}

/** The sizes of an entry, and the offset of its local header. */
function readExtent(view: DataView, at: number) {
  let extra = at + 46 + view.getUint16(at + 28, true)
  const extraEnd = extra + view.getUint16(at + 30, true)
  while (extra < extraEnd && view.getUint16(extra, true) !== 1) extra += 4 + view.getUint16(extra + 2, true)
  let wideFields = 0
  const read = (offset: number) => {
    const value = view.getUint32(at + offset, true)
    return value === ZIP64 ? readUint64(view, extra + 4 + 8 * wideFields++) : value
  }
  return { size: read(24), packedSize: read(20), header: read(42) }
}
