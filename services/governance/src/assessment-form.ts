import { inputError } from '@nexus/kit/errors'
import { decodeText } from '@nexus/kit/tables/text'

/** PDF and zipped office files, whose text cannot be checked here. */
const DOCUMENT = /^(?:%PDF|PK)/
const BLANK = /^(?:Published on|Signed by) (?:…|\.\.\.)/

/** Whatever is no heading, no question, and has a word. */
const isAnswer = (line: string): boolean => /\p{L}{2}/u.test(line) && !/^#|[?؟？]$/.test(line)

/** Refuses a form of docs/how-to/seats.md that is not filled in, in any language. @throws NexusError `empty-assessment` */
export function requireFilledIn(bytes: Uint8Array, file: string): void {
  if (DOCUMENT.test(String.fromCharCode(...bytes.subarray(0, 4)))) return
  const refuse = (what: string) =>
    inputError('empty-assessment', `${file}: ${what}. Fill in the form of docs/how-to/seats.md`, { file })
  const linesOf = (text: string) => text.split(/\r\n?|\n/).map(line => line.trim())
  const text = decodeText(bytes)
  const blank = linesOf(text).findIndex(line => BLANK.test(line))
  if (blank >= 0) throw refuse(`line ${blank + 1} still has a blank`)
  if (!linesOf(text).some(isAnswer)) throw refuse('the assessment has no answers')
  for (const section of text.split(/^## +/m).slice(1)) {
    const [title, ...lines] = linesOf(section)
    if (!lines.some(line => isAnswer(line) && !line.startsWith('Signed by'))) throw refuse(`"${title}" has no answer`)
  }
}
