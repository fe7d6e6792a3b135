import { open, stat } from 'node:fs/promises'
import { getHeapStatistics } from 'node:v8'
import { inputError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { isZip } from '@nexus/kit/tables/archive'
import { gatherDoubts } from '@nexus/kit/tables/ask-once'
import type { ListOptions } from '@nexus/kit/tables/list'
import type { Table } from '@nexus/kit/tables/table'
import { openPlainTable } from '@nexus/kit/tables/table-file'
import { createTableDecoder, tableText } from '@nexus/kit/tables/table-text'
import { workbookText } from '@nexus/kit/tables/workbook'
import { type AmountForm, BASE_UNITS } from './amounts.ts'
import { findUsualHeader, openGifts } from './gifts-table.ts'
import { csvRoundReader, type RoundRead, readJsonRound, type TableRead } from './input.ts'
import type { Round, RoundLimits } from './round.ts'

export interface FileLimits extends RoundLimits {
  /** Tables as text are read in pieces, JSON and workbooks as a whole. */
  readonly mostCsvBytes: number
  readonly mostJsonBytes: number
}
/** Of the heap, for a pair of project and contributor: where each has a name of its own 204 bytes were measured. */
const PAIR_BYTES = 300
export const FILE_LIMITS: FileLimits = {
  mostGifts: Math.min(12_000_000, Math.floor(getHeapStatistics().heap_size_limit / PAIR_BYTES)),
  mostCsvBytes: 1536 * 1024 * 1024,
  mostJsonBytes: 128 * 1024 * 1024,
}

const PIECE_BYTES = 1024 * 1024

export interface FileOptions extends ListOptions {
  readonly limits?: FileLimits
  /** Default: whole base units. */
  readonly amounts?: AmountForm
  /** Told in the end what was understood. */
  readonly onRead?: (table: TableRead, round: Round) => void
  readonly onProgress?: (bytes: number, of: number) => void
}

/**
 * Reads a round from a file: a workbook (.xlsx), JSON where the first character is one of JSON's, else a table as text.
 * Amounts in two currencies are refused, unless the file has a column in one currency. It is then read again by that column.
 * @throws NexusError (exit 2)
 */
export function readRoundFile(path: string, options: FileOptions = {}): Promise<Round> {
  return readOnce(path, options).catch((error: { convertedColumn?: string }) => {
    if (error.convertedColumn === undefined) throw error
    return readOnce(path, {
      ...options,
      amounts: { ...(options.amounts ?? BASE_UNITS), column: error.convertedColumn },
    })
  })
}

/** A larger table is a program's. If it has only the columns of a round, or is Gitcoin's, one pass reads it. */
const MAX_OFFICE_BYTES = 4 * PIECE_BYTES

/** Says whether a table needs the reading of all lists. Tallies need none. @param start its first piece, or the whole of a workbook */
function needsReading(start: Uint8Array, size: number, { encoding, columns = {}, amounts }: FileOptions): boolean {
  if (Object.keys(columns).length > 0) return true
  try {
    const text = isZip(start) ? workbookText(start) : createTableDecoder(encoding)(start, start.length >= size)
    const { own } = findUsualHeader(text, amounts?.column) ?? {}
    if (!own) return size <= MAX_OFFICE_BYTES
    return (
      own.form === 'contributions' &&
      (size <= MAX_OFFICE_BYTES || isZip(start) || (own.unread.length > 0 && own.amountKind !== 'base-units'))
    )
  } catch (error) {
    if (error instanceof Refusal) return size <= MAX_OFFICE_BYTES && !isZip(start)
    throw error
  }
}

/** @returns undefined if the file has not even a part of a round's columns, and its cells show none either */
function readGifts(source: Uint8Array | Table, options: FileOptions): RoundRead | undefined {
  const { limits = FILE_LIMITS, amounts = BASE_UNITS } = options
  function read(answers: FileOptions): RoundRead {
    const { table, header, isWorkbook } = openGifts(source, answers, amounts.column)
    return csvRoundReader(limits, withMark(amounts, answers.decimalMark ?? (isWorkbook ? '.' : undefined))).readTable(
      table,
      header,
    )
  }
  try {
    return read(options)
  } catch (error) {
    if (!(error instanceof Refusal) || 'convertedColumn' in error) throw error
    const refusal = gatherDoubts(error, options, read)
    if (refusal === error && error.code === 'no-column' && !options.columns) return undefined
    throw refusal
  }
}

const withMark = (amounts: AmountForm, mark: AmountForm['decimalMark'] | undefined): AmountForm =>
  mark && !amounts.decimalMark ? { ...amounts, decimalMark: mark } : amounts

async function readOnce(path: string, options: FileOptions): Promise<Round> {
  const { limits = FILE_LIMITS, amounts = BASE_UNITS, encoding, onProgress, onRead } = options
  const unreadable = (cause: unknown): never => {
    throw inputError('cannot-read', `cannot read ${path}: ${(cause as Error).message}`, { path }, cause)
  }
  // Before opening: a named pipe would wait for its writer.
  const status = await stat(path).catch(unreadable)
  if (!status.isFile()) throw inputError('not-a-file', `${path} is not a regular file`, { path })
  const file = await open(path, 'r').catch(unreadable)
  try {
    const { size } = status
    const piece = Buffer.alloc(PIECE_BYTES)
    const read = async () =>
      piece.subarray(0, (await file.read(piece, 0, piece.length, null).catch(unreadable)).bytesRead)
    let bytes = await read()
    const isWorkbook = isZip(bytes)
    const csv = csvRoundReader(limits, amounts, encoding)
    const isJson = !isWorkbook && /^\s*[[{]/.test(new TextDecoder(encoding).decode(bytes.subarray(0, 4096)))
    const isList = !isJson && !isWorkbook && size <= limits.mostCsvBytes && needsReading(bytes, size, options)
    const streamed = isList && size > MAX_OFFICE_BYTES ? openPlainTable(path, encoding) : undefined
    const gifts = streamed && readGifts(streamed, options)
    if (gifts) {
      onRead?.(gifts.table, gifts.round)
      return gifts.round
    }
    const isWhole = isWorkbook || isJson || (isList && size <= MAX_OFFICE_BYTES)
    const most = isWorkbook || isJson ? limits.mostJsonBytes : limits.mostCsvBytes
    const pieces: Buffer[] = []
    for (let done = 0; bytes.length > 0; bytes = await read()) {
      done += bytes.length
      if (Math.max(size, done) > most) throw tooLarge(path, Math.max(size, done), most)
      if (isWhole) pieces.push(Buffer.from(bytes))
      else csv.push(bytes)
      onProgress?.(done, size)
    }
    const whole = Buffer.concat(pieces)
    function readOthers(): RoundRead {
      if (isWorkbook) return readWorkbook(path, whole, limits, amounts)
      if (isJson) return readJsonRound(tableText(whole, encoding), limits, amounts)
      csv.push(whole)
      return csv.finish()
    }
    const hasGifts = isWhole && (isList || (isWorkbook && needsReading(whole, size, options)))
    const { table, round } = (hasGifts && readGifts(whole, options)) || readOthers()
    onRead?.(table, round)
    return round
  } finally {
    await file.close()
  }
}

const tooLarge = (path: string, bytes: number, most: number) =>
  inputError(
    'input-too-large',
    `${path} has ${bytes} bytes, more than the ${most} that are read: leave out columns that are not needed, or give the tallies of each project`,
    { path, bytes, most },
  )

/** The first sheet. */
function readWorkbook(path: string, bytes: Buffer, limits: RoundLimits, amounts: AmountForm): RoundRead {
  // Its numbers have a point, whatever the spreadsheet shows.
  const reader = csvRoundReader(limits, withMark(amounts, '.'))
  let text: string
  try {
    text = workbookText(bytes)
  } catch (cause) {
    if (!(cause instanceof Refusal)) throw cause
    throw cause.within(`${path}: `, { path })
  }
  reader.push(Buffer.from(text))
  return reader.finish()
}
