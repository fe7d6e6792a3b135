import { closeSync, openSync, readSync } from 'node:fs'
import { TextDecoder } from 'node:util'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import sax from 'sax'

const CHUNK_BYTES = 64 * 1024
const MAX_DEPTH = 50
/** No field that we read is longer. More of a text is left out. */
const MAX_TEXT = 1_000

export interface Element {
  /** Names from below the document, without prefixes: `BkToCstmrStmt/Stmt/Id`. */
  path: string
  text: string
  attributes: Readonly<Record<string, string>>
}

export interface Visitor {
  /** The namespace of the document, before anything else. */
  document(namespace: string): void
  open(path: string): void
  close(element: Element): void
}

/** Pieces of a file. Only one is in memory at a time. */
export function* chunksOf(file: string): Generator<Uint8Array> {
  const handle = openSync(file, 'r')
  try {
    const buffer = Buffer.alloc(CHUNK_BYTES)
    for (let size = readSync(handle, buffer); size > 0; size = readSync(handle, buffer)) yield buffer.subarray(0, size)
  } finally {
    closeSync(handle)
  }
}

/** Walks through an XML document of any size. Entities and document types, which can hide other files or endless text, are refused. @throws Refusal */
export function readXml(chunks: Iterable<Uint8Array>, visitor: Visitor): void {
  // Some banks write several documents into one file.
  const parser = sax.parser(true, { multipleDocuments: true })
  const stack: Element[] = []
  const refuse = (code: string, problem: string): never => {
    const line = parser.line + 1
    throw new Refusal(code, `line ${line}: ${problem}`, { line })
  }
  const addText = (text: string) => {
    const element = stack.at(-1)
    if (element && element.text.length < MAX_TEXT) element.text += text.slice(0, MAX_TEXT)
  }
  parser.onerror = ({ message }) => {
    // Some banks write an empty line before the declaration, which only `decoderFor` reads.
    if (/XML declaration/.test(message)) parser.resume()
    else if (/Unclosed root|Unexpected end/.test(message))
      refuse('cut-off', 'the file ends too early: download it again')
    else if (/before first tag/.test(message))
      refuse('not-xml', 'this is no XML file. For a spreadsheet, give the number of the import before the file')
    else
      refuse(
        'bad-xml',
        `this is no XML as banks write it (${excerpt(message.split('\n')[0] ?? '')}): download it again`,
      )
  }
  parser.ondoctype = () => refuse('unsafe-xml', 'the file has a document type (DOCTYPE), and files of banks have none')
  parser.onopentag = ({ name, attributes }) => {
    const [, prefix = '', local = name] = /^(?:(.+):)?(.+)$/.exec(name) ?? []
    if (stack.length === MAX_DEPTH) refuse('unsafe-xml', `elements are more than ${MAX_DEPTH} levels deep`)
    const parent = stack.at(-1)
    if (!parent) visitor.document(attributes[prefix ? `xmlns:${prefix}` : 'xmlns'] ?? '')
    const path = !parent ? '' : parent.path ? `${parent.path}/${local}` : local
    stack.push({ path, text: '', attributes })
    visitor.open(path)
  }
  parser.ontext = addText
  parser.oncdata = addText
  parser.onclosetag = () => {
    const element = stack.pop()
    if (element) visitor.close({ ...element, text: element.text.trim() })
  }
  let decoder: TextDecoder | undefined
  for (const chunk of chunks) {
    if (chunk.length === 0) continue
    decoder ??= decoderFor(chunk)
    parser.write(decoder.decode(chunk, { stream: true }))
  }
  if (!decoder) throw new Refusal('cut-off', 'the file is empty: download it again')
  parser.write(decoder.decode()).close()
}

/** Wrong bytes become a sign of their own: a name that the bank wrote badly must not hide all payments, and our IDs and amounts are plain ASCII. */
function decoderFor(start: Uint8Array): TextDecoder {
  const [a, b] = start
  if (a === 0x50 && b === 0x4b)
    throw new Refusal('packed', 'this is a ZIP archive: unpack it, and read the files in it')
  const declared = /^[^>]{0,100}encoding=["']([\w-]+)/.exec(Buffer.from(start.subarray(0, 200)).toString('latin1'))?.[1]
  const marked =
    (a === 0xff && b === 0xfe) || b === 0 ? 'utf-16le' : (a === 0xfe && b === 0xff) || a === 0 ? 'utf-16be' : null
  const isUtf8 = a === 0xef && b === 0xbb
  try {
    return new TextDecoder(marked ?? (isUtf8 ? 'utf-8' : (declared ?? 'utf-8')))
  } catch {
    throw new Refusal('not-text', `unknown encoding "${excerpt(declared ?? '')}": ask the bank for UTF-8`)
  }
}
