import { randomBytes } from 'node:crypto'
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readdirSync, renameSync, rmSync } from 'node:fs'
import path from 'node:path'
import { syncNames } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'

/**
 * Fills a new folder that only its owner can read: whole, or not at all, also after a power cut.
 * @returns its absolute path and what `fill` returns
 * @throws NexusError `folder-not-empty`: nothing is ever overwritten
 */
export async function newFolder<T>(name: string, fill: (temporary: string) => T | Promise<T>): Promise<[string, T]> {
  const folder = path.resolve(name)
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw inputError('folder-not-empty', `${folder} is not empty: choose a new folder, so that no key is overwritten`, {
      folder,
    })
  const temporary = `${folder}.${randomBytes(6).toString('hex')}.tmp`
  mkdirSync(temporary, { recursive: true, mode: 0o700 })
  try {
    const result = await fill(temporary)
    syncTree(temporary)
    renameSync(temporary, folder) // fails if somebody has put a file there meanwhile
    syncNames(path.dirname(folder))
    return [folder, result]
  } catch (error) {
    rmSync(temporary, { recursive: true, force: true })
    throw error
  }
}

function syncTree(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = path.join(folder, entry.name)
    if (entry.isDirectory()) syncTree(file)
    if (!entry.isFile()) continue
    const descriptor = openSync(file, process.platform === 'win32' ? 'r+' : 'r')
    try {
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
  }
  syncNames(folder)
}
