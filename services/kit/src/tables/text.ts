/** Turns bytes into text: UTF-8, or the encoding that the user names. No encoding is guessed. */

import { excerpt, Refusal } from '../refusal.ts'
import type { Remedy } from '../remedies.ts'

/** The encodings that a page offers. Commands and settings take every label of `TextDecoder`. */
export const USUAL_ENCODINGS: readonly string[] = [
  ...[1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257, 1258, 874].map(number => `windows-${number}`),
  ...['gbk', 'big5', 'shift_jis', 'euc-kr', 'macintosh', 'utf-16le', 'utf-16be', 'utf-8'],
]

/** Decodes the next piece of a file. A character may be cut between two pieces. @throws Refusal `which-encoding`, `not-text` */
export type Decode = (piece: Uint8Array, isLast: boolean) => string

/** Returns the standard name of an encoding, such as `windows-1252` for `latin1`. @throws Refusal `unknown-encoding` */
export function parseEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding
  } catch {
    throw new Refusal(
      'unknown-encoding',
      `unknown encoding "${excerpt(label)}": use a name such as windows-1252, macintosh or utf-16le`,
    )
  }
}

/** Whether an error is a decoder's refusal, which the right encoding may end. */
export const isUndecodable = (error: unknown): error is Refusal & { details: { problem: string } } =>
  error instanceof Refusal && 'problem' in error.details && ['which-encoding', 'not-text'].includes(error.code)

/** Creates the decoder of one file. It drops a byte order mark. @param advice ends each refusal */
export function createDecoder(label: string | undefined, advice: string, remedies: readonly Remedy[] = []): Decode {
  const encoding = parseEncoding(label ?? 'utf-8')
  const decoder = new TextDecoder(encoding, { fatal: true })
  let [firstLine, isFirst] = [1, true]

  function refuse(code: string, before: string, what: string): Refusal {
    const line = firstLine + countLineFeeds(before)
    const problem = `line ${line} ${what}`
    return new Refusal(code, `${problem}: ${advice}`, { line, problem }, { remedies })
  }

  return (piece, isLast) => {
    let text: string
    try {
      text = decoder.decode(piece, { stream: !isLast })
    } catch {
      // A later piece can begin with up to three bytes of a character that was cut.
      const marked = new TextDecoder(encoding).decode(piece)
      const at = Math.max(marked.indexOf('\uFFFD', isFirst ? 0 : 3), 0)
      throw refuse('which-encoding', marked.slice(0, at), `is not ${encoding.toUpperCase()} text`)
    }
    // UTF-16 without a byte order mark is valid UTF-8, with a zero at every other place.
    const zero = text.indexOf('\0')
    if (zero >= 0) throw refuse('not-text', text.slice(0, zero), 'has a zero character, so it is UTF-16 or no text')
    if (!isLast) firstLine += countLineFeeds(text)
    isFirst = false
    return encoding === 'windows-1258' ? text.normalize('NFC') : text // its accents are characters of their own
  }
}

/**
 * Decodes a document, such as settings in JSON. No option names its encoding, so it is UTF-8, unless its byte order mark names UTF-16, as
 * in the files that PowerShell writes. Tables go through `tableText`.
 * @throws Refusal `which-encoding`, `not-text`
 */
export const decodeText = (bytes: Uint8Array): string =>
  createDecoder(MARKED[bytes.subarray(0, 2).join()], 'save the file as UTF-8')(bytes, true)

const MARKED: Readonly<Record<string, string>> = { '255,254': 'utf-16le', '254,255': 'utf-16be' }

export function countLineFeeds(text: string): number {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return count
}
