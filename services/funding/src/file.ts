import { open, stat } from 'node:fs/promises'
import { getHeapStatistics } from 'node:v8'
import { inputError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { isZip } from '@nexus/kit/tables/archive'
import { tableText } from '@nexus/kit/tables/table-text'
import { workbookText } from '@nexus/kit/tables/workbook'
import { type AmountForm, BASE_UNITS } from './amounts.ts'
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

export interface FileOptions {
  readonly limits?: FileLimits
  /** Default: whole base units. */
  readonly amounts?: AmountForm
  /** That of a text file, such as `windows-1250`. The default is UTF-8. */
  readonly encoding?: string | undefined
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

async function readOnce(
  path: string,
  { limits = FILE_LIMITS, amounts = BASE_UNITS, encoding, onProgress, onRead }: FileOptions,
): Promise<Round> {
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
    const isWhole = isWorkbook || isJson
    const most = isWhole ? limits.mostJsonBytes : limits.mostCsvBytes
    const pieces: Buffer[] = []
    for (let done = 0; bytes.length > 0; bytes = await read()) {
      done += bytes.length
      if (Math.max(size, done) > most) throw tooLarge(path, Math.max(size, done), most)
      if (isWhole) pieces.push(Buffer.from(bytes))
      else csv.push(bytes)
      onProgress?.(done, size)
    }
    const whole = Buffer.concat(pieces)
    const { table, round } = isWorkbook
      ? readWorkbook(path, whole, limits, amounts)
      : isJson
        ? readJsonRound(tableText(whole, encoding), limits, amounts)
        : csv.finish()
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
  const reader = csvRoundReader(limits, { ...amounts, decimalMark: amounts.decimalMark ?? '.' })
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
