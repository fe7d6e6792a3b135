/** A document as a series of QR codes, which can be scanned in any order. */
import { canonicalBytes } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import { type CashDocument, documentId, MAX_DOCUMENT_BYTES, readDocument } from './documents.ts'

/** Keeps a code coarse enough for a camera that looks at another phone's screen. */
const PART_LENGTH = 400
export const PART_ID_LENGTH = 12

export interface Part {
  /** The start of the document's ID. */
  document: string
  part: number
  parts: number
  data: string
}

export const partText = ({ document, part, parts, data }: Part): string => `NX1:${document}:${part}/${parts}:${data}`

export function splitDocument(whole: CashDocument): string[] {
  const document = documentId(whole).slice(0, PART_ID_LENGTH)
  const packed = btoa(strFromU8(deflateSync(canonicalBytes(whole)), true))
  const pieces = packed.match(new RegExp(`.{1,${PART_LENGTH}}`, 'g')) ?? []
  return pieces.map((data, index) => partText({ document, part: index + 1, parts: pieces.length, data }))
}

/** Finds the parts in whatever a scanner saved, such as lines or a table. */
export const findParts = (text: string): Part[] =>
  [...text.matchAll(/NX1:([0-9a-f]{12}):([1-9]\d{0,2})\/([1-9]\d{0,2}):([A-Za-z0-9+/=]{1,400})/g)].map(
    ([, document = '', part, parts, data = '']) => ({ document, part: Number(part), parts: Number(parts), data }),
  )

/** Joins the parts of one document. Of two with one number, the later counts. @throws NexusError `bad-document`, `forged` */
export function joinParts(found: readonly Part[]): { missing: number[] } | { whole: CashDocument } {
  const pieces = new Map(found.map(({ part, data }) => [part, data]))
  const numbers = Array.from({ length: found.at(-1)?.parts ?? 1 }, (_, index) => index + 1)
  const missing = numbers.filter(part => !pieces.has(part))
  if (missing.length > 0) return { missing }
  return { whole: readDocument(unpack(numbers.map(part => pieces.get(part)).join(''))) }
}

function unpack(packed: string): string {
  try {
    return strFromU8(inflateSync(strToU8(atob(packed), true), { out: new Uint8Array(MAX_DOCUMENT_BYTES) }))
  } catch (cause) {
    throw inputError('bad-document', 'a QR code was cut off or changed: scan them all again', {}, cause)
  }
}
