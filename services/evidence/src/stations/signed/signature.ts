import { createPublicKey, type KeyObject, sign, verify } from 'node:crypto'
import type { Hex } from '@nexus/kit/canonical'

/** Order of P-256 (FIPS 186-5). */
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n
const FORM = { dsaEncoding: 'ieee-p1363' } as const

/** Signs the SHA-256 of these bytes with P-256: r and s, 64 bytes. Contracts accept only the lower s, so it is taken. */
export function signBytes(bytes: Uint8Array, key: KeyObject): Hex {
  const signature = sign('sha256', bytes, { key, ...FORM }).toString('hex')
  const s = BigInt(`0x${signature.slice(64)}`)
  const low = s > ORDER / 2n ? ORDER - s : s
  return `0x${signature.slice(0, 64)}${low.toString(16).padStart(64, '0')}`
}

/** @param publicKey its coordinates x and y, 64 bytes */
export function isSigned(bytes: Uint8Array, signature: Hex, publicKey: Hex): boolean {
  try {
    return verify('sha256', bytes, { key: importKey(publicKey), ...FORM }, Buffer.from(signature.slice(2), 'hex'))
  } catch {
    return false // not a point of the curve
  }
}

const coordinates = (publicKey: Hex) => Buffer.from(publicKey.slice(2), 'hex')

/** Importing a key takes half as long as checking a signature. */
const imported = new Map<Hex, KeyObject>()
const MAX_IMPORTED = 10_000

function importKey(publicKey: Hex): KeyObject {
  const known = imported.get(publicKey)
  if (known) return known
  const key = createPublicKey({
    key: {
      kty: 'EC',
      crv: 'P-256',
      x: coordinates(publicKey).subarray(0, 32).toString('base64url'),
      y: coordinates(publicKey).subarray(32).toString('base64url'),
    },
    format: 'jwk',
  })
  if (imported.size >= MAX_IMPORTED) imported.clear()
  imported.set(publicKey, key)
  return key
}

/** The coordinates of a P-256 key, private or public. */
export function publicKeyOf(key: KeyObject): Hex {
  const { x = '', y = '' } = (key.type === 'private' ? createPublicKey(key) : key).export({ format: 'jwk' })
  return `0x${Buffer.concat([Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]).toString('hex')}`
}
