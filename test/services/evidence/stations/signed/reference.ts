/** The signed bytes, written from `standards/reading.md` with other libraries than the product's. */
import { p256 } from '@noble/curves/nist.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'

export interface PlainReading {
  sequence: number
  at: number
  metric: string
  value: string | null
  unit: string
}

const CODES: Record<string, number> = {
  ...{ rain: 1, temperature: 2, battery: 3, level: 4, down: 5 },
  ...{ mm: 1, Cel: 2, V: 3, m: 4, min: 5 },
  energy: 6,
  power: 7,
  volume: 8,
  flow: 9,
  running: 10,
  kWh: 6,
  kW: 7,
  m3: 8,
  'm3/h': 9,
  '1': 10,
}

const field = (value: number | bigint, bytes: number) =>
  BigInt.asUintN(bytes * 8, BigInt(value))
    .toString(16)
    .padStart(bytes * 2, '0')
const code = (word: string) => field(CODES[word] ?? 0, 1)

export function plainBody({ sequence, at, metric, value, unit }: PlainReading): string {
  const decimals = value === null ? 0 : value.length - 1 - (value.includes('.') ? value.indexOf('.') : value.length - 1)
  const scaled = value === null ? -(2n ** 63n) : BigInt(value.replace('.', ''))
  return field(sequence, 4) + field(at, 5) + code(metric) + code(unit) + field(decimals, 1) + field(scaled, 8)
}

export const plainBytes = (device: string, previous: string, reading: PlainReading): string =>
  `4e585231${device.slice(2)}${previous.slice(2)}${plainBody(reading)}`

export const plainHash = (bytes: string): string => `0x${bytesToHex(sha256(hexToBytes(bytes)))}`

/** RFC 6979, so that the same bytes always get the same signature. */
export const plainSign = (bytes: string, privateKey: string): string =>
  `0x${bytesToHex(p256.sign(hexToBytes(bytes), hexToBytes(privateKey.slice(2))))}`

export const isPlainSigned = (bytes: string, signature: string, publicKey: string): boolean =>
  p256.verify(hexToBytes(signature.slice(2)), hexToBytes(bytes), hexToBytes(`04${publicKey.slice(2)}`))

export const plainAcknowledgement = (device: string, sequence: number, hash: string): string =>
  `4e584131${device.slice(2)}${field(sequence, 4)}${hash.slice(2)}`
