import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto'
import { Refusal } from '@nexus/kit/refusal'
import { byInput, type Remedy } from '@nexus/kit/remedies'
import { p256 } from '@noble/curves/nist.js'
import { bytesToHex, decodeAbiParameters, encodeAbiParameters, type Hex, hexToBytes } from 'viem'
import { MIN_RSA_BITS, rsaKeyLayout } from './public-key.ts'
import { isSignedBySlhDsa, SLH_DSA, slhDsaKey } from './slh-dsa-key.ts'

export const keyKinds = ['p256', 'rsa', 'slh-dsa'] as const
export type KeyKind = (typeof keyKinds)[number]

/** The private key of a seat that has no account. */
export interface SeatKey {
  kind: KeyKind
  /** As the ERC-7913 verifier of the kind takes it: x ‖ y, the ABI encoding of exponent and modulus, or 32 bytes. */
  publicKey: Hex
  /** p256: r ‖ s with the lower s, over the digest as it is. rsa: PKCS #1 v1.5 over the SHA-256 of the digest. slh-dsa: FIPS 205. */
  sign(digest: Hex): Hex
}

const fromBase64url = (text: string): Hex => bytesToHex(Buffer.from(text, 'base64url'))
const toBase64url = (bytes: Hex): string => Buffer.from(hexToBytes(bytes)).toString('base64url')

/**
 * A P-256, RSA or SLH-DSA-SHA2-128s private key in PEM (PKCS#8, SEC 1, PKCS#1).
 * @param passphrase of an encrypted one
 * @throws NexusError `bad-key-file`
 */
export function readSeatKey(pem: string, file: string, passphrase?: string): SeatKey {
  const bad = (why: string, cause?: unknown, remedies: Remedy[] = []) =>
    new Refusal(
      'bad-key-file',
      `invalid key file ${file}: expected a P-256, RSA or SLH-DSA-SHA2-128s private key, ${why}`,
      { file },
      { remedies, cause },
    )
  const parsed = () => {
    try {
      return createPrivateKey(passphrase === undefined ? pem : { key: pem, passphrase })
    } catch (cause) {
      if (!pem.includes('ENCRYPTED')) throw bad('as PEM', cause)
      throw bad('and the passphrase that it is encrypted with', cause, [byInput('give it with', 'pemPassphrase')])
    }
  }
  const key = parsed()
  if (key.asymmetricKeyType === SLH_DSA) return slhDsaKey(key)
  const { kty, crv, d, x, y, e, n } = key.export({ format: 'jwk' })
  if (kty === 'EC' && crv === 'P-256' && d && x && y) return p256Key({ d, x, y })
  if (kty !== 'RSA' || !e || !n) throw bad(`found ${crv ?? kty}`)
  const bits = key.asymmetricKeyDetails?.modulusLength ?? 0
  if (bits < MIN_RSA_BITS) throw bad(`and RSA with at least ${MIN_RSA_BITS} bits, found ${bits}`)
  return {
    kind: 'rsa',
    publicKey: encodeAbiParameters(rsaKeyLayout, [fromBase64url(e), fromBase64url(n)]),
    sign: digest => bytesToHex(sign('sha256', hexToBytes(digest), key)),
  }
}

/**
 * Node's own signing hashes once more what it is given, and the verifier does not: hence the curve from `@noble/curves`, which makes
 * no promise of constant time.
 */
function p256Key({ d, x, y }: Record<'d' | 'x' | 'y', string>): SeatKey {
  const secret = Buffer.from(d, 'base64url')
  return {
    kind: 'p256',
    publicKey: bytesToHex(Buffer.concat([Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')])),
    sign: digest => bytesToHex(p256.sign(hexToBytes(digest), secret, { prehash: false, lowS: true })),
  }
}

export function isSignedBy(kind: KeyKind, publicKey: Hex, digest: Hex, signature: Hex): boolean {
  try {
    if (kind === 'slh-dsa') return isSignedBySlhDsa(publicKey, digest, signature)
    if (kind === 'rsa')
      return verify('sha256', hexToBytes(digest), rsaPublicKey(publicKey), Buffer.from(hexToBytes(signature)))
    const options = { prehash: false, lowS: true }
    const key = Uint8Array.from([4, ...hexToBytes(publicKey)])
    return p256.verify(hexToBytes(signature), hexToBytes(digest), key, options)
  } catch {
    return false // no key of that kind, or no signature
  }
}

function rsaPublicKey(publicKey: Hex): KeyObject {
  const [exponent, modulus] = decodeAbiParameters(rsaKeyLayout, publicKey)
  const jwk = { kty: 'RSA', e: toBase64url(exponent), n: toBase64url(modulus) }
  return createPublicKey({ format: 'jwk', key: jwk })
}
