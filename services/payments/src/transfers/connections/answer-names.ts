import { createHash } from 'node:crypto'

/** A name becomes a file here: one that leads elsewhere is none. */
export const isPlainName = (name: unknown): name is string =>
  typeof name === 'string' && /^\w[\w.%~-]{0,200}\.(xml|csv|xlsx)$/i.test(name)

const READABLE = /\.(xml|csv|xlsx)$/i

/** Our name for an answer of the bank. It is safe as a file name, and different answers get different ones. */
export function localName(name: string): string {
  if (isPlainName(name as unknown)) return name
  const [ending = '.xml'] = READABLE.exec(name) ?? []
  const stem = name
    .replace(READABLE, '')
    .replace(/[^\w.-]|^\W/g, '_')
    .slice(0, 100)
  return `${stem || '_'}-${createHash('sha256').update(name).digest('hex').slice(0, 8)}${ending}`
}

/** Banks give ISO 20022 files endings of their own, such as `.CRZ`. */
export const isReadable = (name: string, bytes: Uint8Array): boolean =>
  READABLE.test(name) ||
  /^\uFEFF?\s*<.*urn:iso:std:iso:20022/s.test(Buffer.from(bytes.subarray(0, 4_096)).toString('utf8'))

export const UNREADABLE = 'not read: it is neither ISO 20022, CSV nor Excel. Download it yourself, and unpack it'
