/** A credential as a file, a link or a QR code. */
import { inputError } from '@nexus/kit/errors'
import * as Base64 from 'ox/Base64'
import { encodeQR } from 'qr'
import { stringToBytes } from 'viem'
import { type Credential, parseCredential } from './credential.ts'

export const MAX_CREDENTIAL_CHARACTERS = 16_384
/** What the largest QR code holds with low error correction. */
const MAX_QR_BYTES = 2_953

/** Browsers keep what follows the `#`, so no server sees the credential. */
export const toCredentialLink = (site: string, { document }: Credential): string =>
  `${site.replace(/#.*/, '')}#/credential/${Base64.fromString(JSON.stringify(document), { url: true, pad: false })}`

/** An SVG picture with the link or, without a site, the JSON. Null if the credential is too large for a QR code. */
export function toCredentialQr(credential: Credential, site?: string): string | null {
  const text = site ? toCredentialLink(site, credential) : JSON.stringify(credential.document)
  if (stringToBytes(text).length > MAX_QR_BYTES) return null
  // A transparent code cannot be scanned from a dark screen.
  return encodeQR(text, 'svg', { ecc: 'low', border: 4 }).replace(
    '>',
    '><rect width="100%" height="100%" fill="#fff"/>',
  )
}

export const isCredentialText = (text: string): boolean => /^\s*\{|#\/credential\//.test(text)

/** Reads the JSON or the link. @throws NexusError `bad-credential`, and those of `parseCredential` */
export function decodeCredential(text: string): Credential {
  if (text.length > MAX_CREDENTIAL_CHARACTERS)
    throw inputError('bad-credential', `not a credential: it has more than ${MAX_CREDENTIAL_CHARACTERS} characters`)
  return parseCredential(decodeJson(text.trim()))
}

function decodeJson(text: string): unknown {
  const [, code] = /#\/credential\/([\w-]+)$/.exec(text) ?? []
  try {
    return JSON.parse(code ? Base64.toString(code) : text)
  } catch (cause) {
    throw inputError('bad-credential', 'not a credential: expected its whole JSON text, or its whole link', {}, cause)
  }
}
