import { type DeflateOptions, deflateSync, inflateSync } from 'fflate/browser'

/** CRC-32 as zip files have it. */
export function crc32(bytes: Uint8Array): number {
  let crc = -1
  for (const byte of bytes) crc = (crc >>> 8) ^ (table[(crc ^ byte) & 0xff] ?? 0)
  return ~crc >>> 0
}

const table = Uint32Array.from({ length: 256 }, (_, n) => {
  let value = n
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0xedb88320 : value >>> 1
  return value
})

/** Its bytes can differ from those of Node's zlib. Both inflate to the same data. */
export const deflateRawSync = (data: Uint8Array | string, options: Pick<DeflateOptions, 'level'> = {}): Uint8Array =>
  deflateSync(typeof data === 'string' ? new TextEncoder().encode(data) : data, options)

export function inflateRawSync(data: Uint8Array, { maxOutputLength = Number.POSITIVE_INFINITY } = {}): Uint8Array {
  const bytes = inflateSync(data)
  if (bytes.length > maxOutputLength) throw new RangeError(`the data inflate to more than ${maxOutputLength} bytes`)
  return bytes
}
