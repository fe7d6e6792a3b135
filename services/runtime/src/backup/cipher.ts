import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '../files/private-file.ts'

const NONCE_BYTES = 12
const TAG_BYTES = 16
/** What encryption adds to an object. */
export const OVERHEAD_BYTES = NONCE_BYTES + TAG_BYTES

/** AES-256-GCM. An object is bound to its name, so that a store cannot swap two. */
export interface BackupCipher {
  /** Names the key, and tells nothing about it. */
  id: string
  /** A keyed hash: the store cannot test a guess of the content. */
  digest(bytes: Uint8Array): string
  encrypt(name: string, bytes: Uint8Array): Buffer
  /** Undefined if the object was changed. */
  decrypt(name: string, bytes: Uint8Array): Buffer | undefined
}

/** @throws NexusError `bad-config`, `secret-readable` */
export function openBackupCipher(keyFile: string): BackupCipher {
  const text = existsSync(keyFile) ? readLimited(keyFile).toString().trim() : ''
  if (!/^[0-9a-f]{64}$/i.test(text))
    throw inputError(
      'bad-config',
      `${keyFile} must hold the key of the backups, 64 hex digits: put your copy there. "openssl rand -hex 32" makes a first one`,
      { file: keyFile },
    )
  requirePrivate(keyFile)
  const derive = (use: string) =>
    Buffer.from(hkdfSync('sha256', Buffer.from(text, 'hex'), '', `nexus backup 1 ${use}`, 32))
  const [contentKey, nameKey] = [derive('content'), derive('names')]
  return {
    id: derive('id').toString('hex', 0, 8),
    digest: bytes => createHmac('sha256', nameKey).update(bytes).digest('hex'),
    encrypt(name, bytes) {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv('aes-256-gcm', contentKey, nonce).setAAD(Buffer.from(name))
      return Buffer.concat([nonce, cipher.update(bytes), cipher.final(), cipher.getAuthTag()])
    },
    decrypt(name, bytes) {
      if (bytes.length < OVERHEAD_BYTES) return undefined
      const decipher = createDecipheriv('aes-256-gcm', contentKey, bytes.subarray(0, NONCE_BYTES))
      decipher.setAAD(Buffer.from(name)).setAuthTag(bytes.subarray(-TAG_BYTES))
      try {
        return Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()])
      } catch {
        return undefined
      }
    },
  }
}
