import { randomBytes } from 'node:crypto'
import { linkSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { makeFolder, syncNames, temporaryName } from '@nexus/kit/durable'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '@nexus/runtime/private-file'

export const KEY_BYTES = 32

/** Writes a new secret that only its owner can read: whole or not at all, durably, and never over another. @throws Error with code EEXIST */
export function createSecretFile(file: string, text: string): void {
  const folder = path.dirname(path.resolve(file))
  makeFolder(folder)
  const temporary = temporaryName(file)
  try {
    writeFileSync(temporary, text, { mode: 0o600, flag: 'wx', flush: true })
    linkSync(temporary, file)
  } catch (error) {
    if (!['EPERM', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    writeFileSync(file, text, { mode: 0o600, flag: 'wx', flush: true }) // a file system without hard links
  } finally {
    rmSync(temporary, { force: true })
  }
  syncNames(folder)
}

export const createKeyFile = (file: string): void =>
  createSecretFile(file, `${randomBytes(KEY_BYTES).toString('hex')}\n`)

/** @returns undefined if the file holds no key @throws NexusError `secret-readable` */
export function readKeyFile(file: string): Buffer | undefined {
  requirePrivate(file)
  const key = Buffer.from(readLimited(file).toString().trim(), 'hex')
  return key.length === KEY_BYTES ? key : undefined
}
