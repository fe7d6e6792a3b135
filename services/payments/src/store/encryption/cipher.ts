import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'

/** Encrypts the values of one ledger. */
export interface Cipher {
  /** Names the key in the ledger, and reveals nothing of it. */
  proof: string
  /** Equal texts give equal results, so indexes and joins work. Empty text stays empty. */
  encryptText(text: string): string
  encryptBytes(bytes: Uint8Array): Uint8Array
  isEncrypted(value: string | Uint8Array): boolean
  /** @throws NexusError `ledger-damaged` */
  decrypt(value: string | Uint8Array): string | Uint8Array
}

/** Starts every encrypted value. Six characters that depend on the key follow, so no plain value is taken for one by accident. */
const MARK = '\u0001'
const MARK_BYTE = 1

/** AES key wrap with padding (RFC 5649) is the deterministic authenticated cipher that Node has. */
const WRAP = 'id-aes256-wrap-pad'
const WRAP_IV = Buffer.from('a65959a6', 'hex')
const NONCE_BYTES = 12
const TAG_BYTES = 16

/** A quick test that needs no key. */
export const mayBeEncrypted = (value: unknown): value is string | Uint8Array =>
  typeof value === 'string' ? value.startsWith(MARK) : value instanceof Uint8Array && value[0] === MARK_BYTE

/** The salt makes ledgers that share a key unlinkable. */
export function createCipher(key: Uint8Array, salt: string): Cipher {
  const derive = (use: string) => Buffer.from(hkdfSync('sha256', key, salt, `nexus ledger ${use}`, 32))
  const proof = derive('proof').toString('base64url')
  const prefix = MARK + proof.slice(0, 6)
  const prefixBytes = Buffer.from(prefix)
  const textKey = derive('text')
  const bytesKey = derive('bytes')
  // In wrap mode one `update` is the whole operation, and Node allows no second one.
  const wrap = (text: string) => createCipheriv(WRAP, textKey, WRAP_IV).update(text, 'utf8')
  const unwrap = (text: string) => createDecipheriv(WRAP, textKey, WRAP_IV).update(text, 'base64url')

  const decryptText = (text: string): string => {
    const plain = unwrap(text.slice(prefix.length))
    if (plain.length === 0) throw new Error('the value is cut short')
    return plain.toString()
  }
  const decryptBytes = (bytes: Uint8Array): Uint8Array => {
    const start = prefix.length + NONCE_BYTES
    const nonce = bytes.subarray(prefix.length, start)
    const decipher = createDecipheriv('aes-256-gcm', bytesKey, nonce, { authTagLength: TAG_BYTES })
    decipher.setAuthTag(bytes.subarray(-TAG_BYTES))
    const plain = decipher.update(bytes.subarray(start, -TAG_BYTES))
    decipher.final()
    return plain
  }

  return {
    proof,
    encryptText: text => (text === '' ? '' : prefix + wrap(text).toString('base64url')),
    encryptBytes(bytes) {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv('aes-256-gcm', bytesKey, nonce)
      return Buffer.concat([prefixBytes, nonce, cipher.update(bytes), cipher.final(), cipher.getAuthTag()])
    },
    isEncrypted: value =>
      typeof value === 'string' ? value.startsWith(prefix) : prefixBytes.equals(value.subarray(0, prefix.length)),
    decrypt(value) {
      try {
        return typeof value === 'string' ? decryptText(value) : decryptBytes(value)
      } catch (cause) {
        const advice = 'put back the newest copy, and do not start a new ledger: it would pay people again'
        throw inputError('ledger-damaged', `an encrypted value in the ledger was changed: ${advice}`, {}, cause)
      }
    },
  }
}
