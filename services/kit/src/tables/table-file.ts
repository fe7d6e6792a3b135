/** Reads a large table from its file piece by piece, in Node. */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { isZip } from './archive.ts'
import { createRecordReader } from './records.ts'
import type { Table } from './table.ts'
import { createTableDecoder } from './table-text.ts'

/** The first piece is as much as the search for a header looks at. */
const START_BYTES = 262_144
/** The text of a larger piece is in use for so long that it moves to the old heap, where each pass would leave a copy of the file. */
const PIECE_BYTES = 16_384
const MAX_BYTES = 512 * 1024 * 1024

/** @returns undefined for a workbook or a pipe, which must be read whole @throws Refusal */
export function openPlainTable(file: string, encoding?: string): Table | undefined {
  const stats = statSync(file)
  if (!stats.isFile() || stats.size > MAX_BYTES) return undefined
  const [first = new Uint8Array()] = readPieces(file)
  if (isZip(first)) return undefined
  return {
    start: createTableDecoder(encoding)(first, first.length < START_BYTES),
    visitRecords(dialect, visit) {
      const [decode, read] = [createTableDecoder(encoding), createRecordReader(dialect, visit)]
      for (const piece of readPieces(file)) read(decode(piece, false), false)
      read(decode(new Uint8Array(), true), true)
    },
  }
}

/** Each piece overwrites the one before it. */
function* readPieces(file: string): Generator<Uint8Array> {
  const descriptor = openSync(file, 'r')
  try {
    const bytes = Buffer.alloc(START_BYTES)
    const read = (length: number) => readSync(descriptor, bytes, { length })
    for (let count = read(START_BYTES); count > 0; count = read(PIECE_BYTES)) yield bytes.subarray(0, count)
  } finally {
    closeSync(descriptor)
  }
}
