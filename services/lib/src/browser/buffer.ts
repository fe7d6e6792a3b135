import { bytesToHex, hexToBytes, stringToBytes } from 'viem'

type Encoding = 'hex' | 'base64url'

class Bytes extends Uint8Array {
  override toString(encoding?: Encoding): string {
    if (encoding === 'hex') return bytesToHex(this).slice(2)
    const binary = Array.from(this, byte => String.fromCharCode(byte)).join('')
    return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  }
}

/** The part of Node's `Buffer` that the services' modules use. */
export const Buffer = {
  from(value: string | Uint8Array, encoding?: Encoding): Bytes {
    if (typeof value !== 'string') return new Bytes(value)
    if (encoding === 'hex') return new Bytes(hexToBytes(`0x${value}`))
    if (encoding === 'base64url')
      return Bytes.from(atob(value.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0)) as Bytes
    return new Bytes(stringToBytes(value))
  },
  compare(a: Uint8Array, b: Uint8Array): number {
    const length = Math.min(a.length, b.length)
    for (let i = 0; i < length; i++) {
      const difference = (a[i] ?? 0) - (b[i] ?? 0)
      if (difference !== 0) return Math.sign(difference)
    }
    return Math.sign(a.length - b.length)
  },
}
