import { createReadStream } from 'node:fs'
import { tableText } from '@nexus/kit/tables/table-text'
import { MAX_RECORD_LENGTH } from '../../../../oracles/shared/intake/records.ts'
import { decodeText, encodingOf } from '../../../../oracles/shared/intake/text.ts'
import { isZip } from '../../../../oracles/shared/intake/zip.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { readInputFile } from '../packs/input-file.ts'

/** Whole lines of a file. */
export interface Block {
  text: string
  /** 1-based number of its first line in the file. */
  line: number
}

/** The first bytes of a text of one byte a character have no zeros; later ones can, where the power of a logger failed. */
const START_BYTES = 64

/**
 * Reads a text file piece by piece, so that its size does not matter, in any encoding that tables come in. A workbook comes as one piece.
 * @throws Refusal `line-too-long`, `not-text`
 */
export async function* readBlocks(path: string, blockBytes = 1 << 20): AsyncGenerator<Block> {
  let decode: Decode | null = null
  let [rest, line] = ['', 1]
  for await (const bytes of createReadStream(path, { highWaterMark: blockBytes }) as AsyncIterable<Uint8Array>) {
    if (decode === null && isZip(bytes)) {
      yield { text: tableText(await readInputFile(path)), line }
      return
    }
    decode ??= decoderFor(bytes)
    const text = withLineFeeds(rest + decode(bytes, false))
    const end = text.lastIndexOf('\n') + 1
    if (end > 0) {
      yield { text: text.slice(0, end), line }
      line += countLines(text, end)
    }
    rest = text.slice(end)
    if (rest.length > MAX_RECORD_LENGTH)
      throw new Refusal('line-too-long', `line ${line} has more than ${MAX_RECORD_LENGTH} characters`, { line })
  }
  rest = withLineFeeds(rest + (decode?.(new Uint8Array(), true) ?? ''))
  if (rest !== '') yield { text: rest, line }
}

type Decode = (bytes: Uint8Array, isLast: boolean) => string

function decoderFor(start: Uint8Array): Decode {
  const encoding = encodingOf(start)
  if (!encoding.startsWith('utf-16') && start.subarray(0, START_BYTES).includes(0))
    throw new Refusal('not-text', 'this is not a text file: save it as TOA5 or CSV')
  // one byte is one character there, so that pieces can be decoded alone
  if (encoding === 'windows-1252') return bytes => decodeText(bytes.filter(byte => byte !== 0)).text
  // not strict: a damaged line must not hide those after it
  const decoder = new TextDecoder(encoding)
  return (bytes, isLast) => decoder.decode(bytes, { stream: !isLast }).replaceAll('\0', '')
}

/** Very old programs end lines with CR alone. A CR at the end can belong to an LF that is still to come. */
const withLineFeeds = (text: string): string => (text.includes('\n') ? text : text.replace(/\r(?!$)/g, '\n'))

function countLines(text: string, end: number): number {
  let lines = 0
  for (let at = text.indexOf('\n'); at >= 0 && at < end; at = text.indexOf('\n', at + 1)) lines += 1
  return lines
}
