import { toHex as base58ToHex, fromBytes as bytesToBase58 } from 'ox/Base58'
import { concatBytes, numberToBytes } from 'viem'

/** Multicodec prefixes, and the length of the key that follows. */
const codecs = {
  ed25519: { prefix: [0xed, 0x01], size: 32 },
  ed25519Secret: { prefix: [0x80, 0x26], size: 32 },
  secp256k1: { prefix: [0xe7, 0x01], size: 33 },
} as const
type Codec = keyof typeof codecs

export const encodeMultibase = (bytes: Uint8Array): string => `z${bytesToBase58(bytes)}`

/** Null unless the text is base58btc of exactly so many bytes. */
export function decodeMultibase(text: string, size: number): Uint8Array | null {
  if (!/^z[1-9A-HJ-NP-Za-km-z]{1,128}$/.test(text)) return null
  // The library drops a leading zero digit of its hex text, so its `toBytes` fails for one value in 16.
  const value = BigInt(base58ToHex(text.slice(1)))
  if (value >> BigInt(8 * size) !== 0n) return null
  const bytes = numberToBytes(value, { size })
  return encodeMultibase(bytes) === text ? bytes : null
}

export const encodeMultikey = (codec: Codec, key: Uint8Array): string =>
  encodeMultibase(concatBytes([Uint8Array.from(codecs[codec].prefix), key]))

/** Null unless the text is a key of this kind. */
export function decodeMultikey(codec: Codec, text: string, size: number = codecs[codec].size): Uint8Array | null {
  const { prefix } = codecs[codec]
  const bytes = decodeMultibase(text, prefix.length + size)
  return bytes && prefix.every((byte, n) => bytes[n] === byte) ? bytes.slice(prefix.length) : null
}
