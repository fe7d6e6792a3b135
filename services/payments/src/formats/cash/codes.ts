/** Secrets that people read aloud and type: Crockford's base 32, with two check characters. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { latinDigits } from '../letters.ts'

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
export const VOUCHER_BITS = 128
export const RELEASE_BITS = 90
const CHECK_BITS = 10
const MAX_TEXT = 1_000

/** The first bits of a hash. */
function base32(hash: Uint8Array, bits: number): string {
  const number = BigInt(`0x${bytesToHex(hash)}`) >> BigInt(8 * hash.length - bits)
  const digits = number.toString(32).padStart(Math.ceil(bits / 5), '0')
  return digits.replace(/./g, digit => ALPHABET.charAt(Number.parseInt(digit, 32)))
}

const withCheck = (secret: string): string => secret + base32(sha256(utf8ToBytes(`check ${secret}`)), CHECK_BITS)

export const makeCode = (hash: Uint8Array, bits: number): string => withCheck(base32(hash, bits))

export const hashText = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)))

/** What a cell holds in place of a code. */
export const hashCode = (code: string): string => hashText(`nexus cash code ${code}`)

export const grouped = (code: string): string => code.replace(/(.{4})(?!$)/g, '$1-')

/** Enough of a hash for people to compare. */
export const shortId = (hash: string): string => grouped(hash.slice(0, 16).toUpperCase())

/** Tells apart the lists of one phone, each of which has a voucher 1. */
export const listTag = (id: string): string => id.slice(0, 4).toUpperCase()

/** Reads a code as people type it, or from a whole SMS. @returns null if it is mistyped */
export function readCode(text: string): string | null {
  if (text.length > MAX_TEXT) return null
  const plain = latinDigits(text).toUpperCase().replaceAll('O', '0').replace(/[IL]/g, '1')
  const candidates = [...(plain.match(/\b\w{4}(?:-\w{4}){4,6}\b/g) ?? []), plain].map(one => one.replace(/[\W_]/g, ''))
  return candidates.find(code => [20, 28].includes(code.length) && withCheck(code.slice(0, -2)) === code) ?? null
}
