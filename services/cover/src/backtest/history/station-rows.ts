/** Finds the station of each row in the bytes of a table. This runs for every row of millions, so it makes no text of a name that it knows. */

const LF = 0x0a
const QUOTE = 0x22

export interface RowReader {
  delimiter: string
  /** Of the names, from 0. */
  column: number
  /** The number of a record's station, from its text; -1 if it has none. */
  stationIn(record: string): number
  /** Takes the rows of one station that follow each other. */
  add(station: number, bytes: Uint8Array, from: number, to: number): void
}

interface Name {
  /** As written, with blanks and quotes. */
  bytes: Uint8Array
  station: number
  /** Another name with the same hash. */
  other: Name | undefined
}

/** @returns a function that takes the whole records at the start of UTF-8 bytes, and says where they end */
export function rowScanner({ delimiter, column, stationIn, add }: RowReader): (bytes: Uint8Array) => number {
  const separator = delimiter.charCodeAt(0)
  const names = new Map<number, Name>()
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  const read = (bytes: Uint8Array, from: number, to: number) => stationIn(decoder.decode(bytes.subarray(from, to)))

  function nameAt(bytes: Uint8Array, from: number, to: number, record: number, end: number): Name {
    let hash = 0
    for (let at = from; at < to; at++) hash = (Math.imul(hash, 31) + (bytes[at] ?? 0)) & 0x3fff_ffff
    const other = names.get(hash)
    for (let name = other; name !== undefined; name = name.other) if (isAt(name.bytes, bytes, from, to)) return name
    const name = { bytes: bytes.slice(from, to), station: read(bytes, record, end), other }
    names.set(hash, name)
    return name
  }

  return bytes => {
    const length = bytes.lastIndexOf(LF) + 1
    const view = new DataView(bytes.buffer, bytes.byteOffset, length)
    let first = 0
    let record = 0
    let station = -1
    let name: Name | null = null
    for (;;) {
      let field = 0
      let fieldStart = record
      let from = record
      let to = record
      // blanks as delimiters, and quotes within a field, are left to the reader of records
      let isSimple = delimiter !== ' '
      let at = record
      for (; at < length; at++) {
        const byte = bytes[at] ?? 0
        if (byte === separator || byte === LF) {
          if (field++ === column) {
            from = fieldStart
            to = at
          }
          if (byte === LF) break
          fieldStart = at + 1
          if (field <= column) continue
          // past the name, only the end of the line and quotes matter
          while ((bytes[at + 1] ?? 0) > QUOTE) at++
        } else if (byte === QUOTE) {
          if (field <= column && at !== fieldStart && bytes[at - 1] !== QUOTE) isSimple = false
          for (at++; at < length && bytes[at] !== QUOTE;) at++
        }
      }
      if (at >= length) break
      const end = at + 1
      if (!isSimple) name = null
      else if (name === null || !isAt(name.bytes, bytes, from, to)) name = nameAt(bytes, from, to, record, end)
      const own = name === null ? read(bytes, record, end) : name.station
      const repeats = own === station && name !== null && field > column + 1 && to - record >= 3
      if (own !== station) {
        if (record > first) add(station, bytes, first, record)
        first = record
        station = own
      }
      record = repeats ? skipAlike(view, record, to + 1 - record, end) : end
    }
    if (record > first) add(station, bytes, first, record)
    return record
  }
}

/** Skips the records from `from` on that begin as `model` does, up to the end of its name, and have no quote after that. */
function skipAlike(view: DataView, model: number, prefix: number, from: number): number {
  const limit = view.byteLength - 8
  let record = from
  while (record + prefix < limit && isSame(view, record, model, prefix)) {
    let at = record + prefix
    for (;;) {
      if (at >= limit) return record
      // Four bytes at a time: the lowest flag marks the first byte that is a quote or below it.
      const word = view.getInt32(at, true)
      const flags = (word - 0x2323_2323) & ~word & 0x8080_8080
      if (flags === 0) at += 4
      else {
        at += (31 - Math.clz32(flags & -flags)) >> 3
        const byte = view.getUint8(at++)
        if (byte === LF) break
        if (byte === QUOTE) return record
      }
    }
    record = at
  }
  return record
}

/** Compares eight bytes at a time: text has no negative zero. @param length at least 4 */
function isSame(view: DataView, at: number, other: number, length: number): boolean {
  if (length < 8)
    return (
      view.getInt32(at, true) === view.getInt32(other, true) &&
      view.getInt32(at + length - 4, true) === view.getInt32(other + length - 4, true)
    )
  for (let n = length - 8; n > 0; n -= 8)
    if (view.getFloat64(at + n, true) !== view.getFloat64(other + n, true)) return false
  return view.getFloat64(at, true) === view.getFloat64(other, true)
}

function isAt(part: Uint8Array, bytes: Uint8Array, from: number, to: number): boolean {
  if (part.length !== to - from) return false
  // names differ at their end more often
  for (let n = part.length - 1; n >= 0; n--) if (part[n] !== bytes[from + n]) return false
  return true
}
