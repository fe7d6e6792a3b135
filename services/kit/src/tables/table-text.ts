import { Refusal } from '../refusal.ts'
import type { Remedy } from '../remedies.ts'
import { isZip } from './archive.ts'
import { proposing } from './ask-once.ts'
import { createDecoder, type Decode, isUndecodable } from './text.ts'
import { workbookText } from './workbook.ts'

const SAVE = 'save the table as CSV UTF-8 or as a workbook'
const NAME_ENCODING: readonly Remedy[] = [{ name: 'encoding', value: true, isAlternative: true }]

/** How files begin that hold tables in a form that is not read, and what to do with them. */
const OTHERS: readonly { begins: readonly number[]; advice: string }[] = [
  { begins: [0xd0, 0xcf, 0x11, 0xe0], advice: 'this is a workbook of an old Excel: save the table as CSV UTF-8' },
  { begins: [0x1f, 0x8b], advice: 'this file is packed (gzip): unpack it first' },
  { begins: [0x25, 0x50, 0x44, 0x46], advice: 'this is a PDF: save the table as CSV UTF-8' },
]

/**
 * The text of a table, from a text file or the first sheet of a workbook. Lines end with LF or CRLF.
 * @param encoding that of a text file, such as `windows-1250`; UTF-8 if left out
 * @throws Refusal
 */
export const tableText = (bytes: Uint8Array, encoding?: string): string =>
  isZip(bytes) ? workbookText(bytes) : createTableDecoder(encoding)(bytes, true)

/** As `tableText`, for a table that another file names, such as a design. Every later reader must read it alike, so it is UTF-8. */
export const namedTableText = (bytes: Uint8Array): string =>
  isZip(bytes) ? workbookText(bytes) : createTableDecoder('utf-8', [])(bytes, true)

/** Converts a table's file to UTF-8, for a reader that takes bytes. A workbook stays as it is. @throws Refusal */
export const toUtf8 = (bytes: Uint8Array, encoding: string | undefined): Uint8Array =>
  encoding === undefined || isZip(bytes) ? bytes : new TextEncoder().encode(tableText(bytes, encoding))

/** Creates the decoder of a table's text file. Its first piece must have the end of the first line. */
export function createTableDecoder(encoding?: string, remedies = NAME_ENCODING): Decode {
  const decode = createDecoder(encoding, SAVE, remedies)
  function decodeOrPropose(piece: Uint8Array, isLast: boolean): string {
    try {
      return decode(piece, isLast)
    } catch (error) {
      // Excel saves CSV so in Western countries. The person sees the letters before she confirms it.
      const isOpen = isUndecodable(error) && encoding === undefined && remedies.length > 0
      throw isOpen && !piece.includes(0) ? proposing(error, { encoding: 'windows-1252' }) : error
    }
  }
  let endsLinesWithCr: boolean | undefined // as old spreadsheets for the Mac do
  return (piece, isLast) => {
    const other = endsLinesWithCr === undefined && OTHERS.find(({ begins }) => begins.every((b, i) => piece[i] === b))
    if (other) throw new Refusal('not-a-table', other.advice)
    const text = decodeOrPropose(piece, isLast)
    endsLinesWithCr ??= !text.includes('\n')
    return endsLinesWithCr ? text.replaceAll('\r', '\n') : text
  }
}
