/** Reads a large table from its file piece by piece, in Node. */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { isZip } from './archive.ts'
import { createRecordReader } from './records.ts'
import type { Table } from './table.ts'
import { createTableDecoder } from './table-text.ts'

/** The first piece is as much as the search for a header looks at. */
const PIECE_BYTES = 262_144
const MAX_BYTES = 512 * 1024 * 1024

/** @returns undefined for a workbook or a pipe, which must be read whole @throws Refusal */
export function openPlainTable(file: string, encoding?: string): Table | undefined {
  const stats = statSync(file)
  if (!stats.isFile() || stats.size > MAX_BYTES) return undefined
  const [first = new Uint8Array()] = readPieces(file)
  if (isZip(first)) return undefined
  return {
    start: createTableDecoder(encoding)(first, first.length < PIECE_BYTES),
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
    const bytes = Buffer.alloc(PIECE_BYTES)
    for (let count = readSync(descriptor, bytes); count > 0; count = readSync(descriptor, bytes))
      yield bytes.subarray(0, count)
  } finally {
    closeSync(descriptor)
  }
}
