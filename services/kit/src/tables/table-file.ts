/** Reads a large table from its file piece by piece, in Node. */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { MAX_RECORD_LENGTH, readRecords } from './records.ts'
import type { Table } from './table.ts'

/** No line of a piece is too long for a record. */
const PIECE_BYTES = MAX_RECORD_LENGTH / 2
/** As much as the search for a header looks at. */
const START_LENGTH = 131_072
const MAX_BYTES = 512 * 1024 * 1024

/** @returns undefined unless the file is ASCII without quotes, as programs write accounts: only then is each line a record */
export function openPlainTable(file: string): Table | undefined {
  const stats = statSync(file)
  if (!stats.isFile() || stats.size > MAX_BYTES) return undefined
  let start = ''
  for (const piece of readPieces(file)) {
    if (!piece.endsWith('\n') || /[^\t\r\n !#-~]|\r(?!\n)/.test(piece)) return undefined
    if (start.length < START_LENGTH) start += piece
  }
  return {
    start,
    visitRecords({ delimiter, headerLine }, visit) {
      let before = 0
      for (const piece of readPieces(file)) {
        readRecords(piece, { delimiter, headerLine: headerLine - before }, (fields, n) => visit(fields, before + n))
        before += piece.split('\n').length - 1
      }
    },
  }
}

/** Whole lines, without a byte order mark. Only a piece of an overlong line has no line end. */
function* readPieces(file: string): Generator<string> {
  const descriptor = openSync(file, 'r')
  try {
    const bytes = Buffer.alloc(PIECE_BYTES)
    for (let at = 0; ; ) {
      const text = bytes.toString('latin1', 0, readSync(descriptor, bytes, 0, PIECE_BYTES, at))
      const isLast = text.length < PIECE_BYTES
      const piece = isLast ? `${text}\n` : text.slice(0, text.lastIndexOf('\n') + 1 || undefined)
      yield at === 0 ? piece.replace(/^\xef\xbb\xbf/, '') : piece
      if (isLast) return
      at += piece.length
    }
  } finally {
    closeSync(descriptor)
  }
}
