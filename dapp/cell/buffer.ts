import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'

class Bytes extends Uint8Array {
  override toString(): string {
    return bytesToHex(this)
  }
  writeUIntBE(value: number, offset: number, length: number): void {
    this.set(hexToBytes(value.toString(16).padStart(2 * length, '0')), offset)
  }
  writeUInt8(value: number, offset: number): void {
    this.writeUIntBE(value, offset, 1)
  }
  writeUInt32BE(value: number, offset: number): void {
    this.writeUIntBE(value, offset, 4)
  }
  writeBigInt64BE(value: bigint, offset: number): void {
    new DataView(this.buffer).setBigInt64(offset, value)
  }
}

/** The part of Node's `Buffer` with which the gauges' readings are encoded. */
export const Buffer = {
  alloc: (length: number) => new Bytes(length),
  concat: (parts: Uint8Array[]) => new Bytes(concatBytes(...parts)),
  from(value: string | Uint8Array, encoding?: 'hex'): Bytes {
    if (typeof value !== 'string') return new Bytes(value)
    return new Bytes(encoding === 'hex' ? hexToBytes(value) : utf8ToBytes(value))
  },
}
