/** Packed big-endian fields. viem's coders allocate too much for a million records. */
import { hash } from 'node:crypto'
import type { Hex } from 'viem'

export const sha256Of = (bytes: Uint8Array): Hex => `0x${hash('sha256', bytes)}`

export const lower = (hex: Hex): Hex => hex.toLowerCase() as Hex // the prefix stays

const DIGITS = '0123456789abcdef'
const VALUES = Int8Array.from({ length: 128 }, (_, code) => DIGITS.indexOf(String.fromCharCode(code).toLowerCase()))
const hashCodes = Array.from('0x'.padEnd(66, '0'), char => char.charCodeAt(0))

/** Reads or writes one field after the other. A value that does not fit its field throws a RangeError. */
export class Cursor {
  readonly bytes: Uint8Array
  readonly #view: DataView
  #at = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  }

  seek(at: number): this {
    this.#at = at
    return this
  }

  skip(size: number): this {
    return this.seek(this.#at + size)
  }

  putHex(hex: Hex, size = 32): this {
    let bits = hex.length === 2 + 2 * size ? 0 : -1
    for (let n = 2; n < hex.length && bits >= 0; n += 2) {
      bits = ((VALUES[hex.charCodeAt(n)] ?? -1) << 4) | (VALUES[hex.charCodeAt(n + 1)] ?? -1)
      this.#view.setUint8(this.#at++, bits)
    }
    if (bits < 0) throw new RangeError(`invalid value "${hex}": expected 0x and ${2 * size} hex digits`)
    return this
  }

  putNumber(value: number, size: number): this {
    let rest = value
    for (let n = size - 1; n >= 0; n--, rest = Math.floor(rest / 256)) this.#view.setUint8(this.#at + n, rest % 256)
    if (rest !== 0 || !Number.isInteger(value)) throw new RangeError(`${value} does not fit a uint${8 * size}`)
    return this.skip(size)
  }

  putUint128(value: bigint): this {
    if (value >> 128n !== 0n) throw new RangeError(`${value} does not fit a uint128`)
    this.#view.setBigUint64(this.#at, value >> 64n)
    this.#view.setBigUint64(this.#at + 8, value)
    return this.skip(16)
  }

  hash(): Hex {
    for (let n = 2; n < 66; n += 2) {
      const byte = this.#view.getUint8(this.#at++)
      hashCodes[n] = DIGITS.charCodeAt(byte >> 4)
      hashCodes[n + 1] = DIGITS.charCodeAt(byte & 15)
    }
    // A string that was joined from pieces would keep them all in memory.
    return String.fromCharCode(...hashCodes) as Hex // they begin with 0x
  }

  number(size: number): number {
    let value = 0
    for (let n = 0; n < size; n++) value = value * 256 + this.#view.getUint8(this.#at++)
    return value
  }

  uint128(): bigint {
    this.#at += 16
    return (this.#view.getBigUint64(this.#at - 16) << 64n) | this.#view.getBigUint64(this.#at - 8)
  }
}
