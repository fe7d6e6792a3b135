import { randomBytes } from 'node:crypto'
import { closeSync, fsyncSync, mkdirSync, openSync } from 'node:fs'
import { mkdir, open, rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { inputError, NexusError, tryAgainError } from './errors.ts'

/** Beside the target, so that renaming it is one step of the file system; hidden, so that no listing takes it for a result. */
export const temporaryName = (path: string): string =>
  join(dirname(path), `.${basename(path)}.${randomBytes(6).toString('hex')}.tmp`)

/** Makes the names in a folder outlive a power cut: of new, renamed and deleted files. */
export function syncNames(folder: string): void {
  if (process.platform === 'win32') return // folders cannot be opened there, and renames are journalled
  const descriptor = openSync(folder, 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

export const syncFolder = async (path: string): Promise<void> => syncNames(path)

/** Makes a folder, with those above it, that outlives a power cut. */
export function makeFolder(folder: string): void {
  const first = mkdirSync(folder, { recursive: true })
  if (first === undefined) return // it was there
  const top = dirname(resolve(first))
  for (let above = dirname(resolve(folder)); above.length >= top.length; above = dirname(above)) {
    syncNames(above)
    if (above === top) return
  }
}

/** A full disk is no bug: with some room the same thing works. */
export const orFull = (path: string, cause: unknown): unknown =>
  ['ENOSPC', 'EDQUOT'].includes((cause as NodeJS.ErrnoException).code ?? '')
    ? tryAgainError('disk-full', `${path} cannot be written: the disk is full. Free some space`, { path }, cause)
    : cause

/** Says why a file was not written. An error of ours, such as `disk-full`, names the file already, and stays as it is. */
export function notWritten(file: string, cause: unknown, remedy?: string): NexusError {
  const known = orFull(file, cause)
  if (known instanceof NexusError) return known
  const problem = `${file} cannot be written: ${(cause as Error).message}`
  return inputError('not-written', remedy ? `${problem}. ${remedy}` : problem, { file }, cause)
}

/**
 * Writes a whole file or nothing, replacing what was there; when it returns, the file outlives a power cut.
 * @param bytes or the text in pieces, for a file that is longer than the memory
 * @param mode who may read it: 0o600 for files with data of people
 */
export async function writeFileDurably(
  path: string,
  bytes: Uint8Array | Iterable<string> | AsyncIterable<string>,
  mode = 0o666,
): Promise<void> {
  makeFolder(dirname(path))
  const temporary = temporaryName(path)
  try {
    const file = await open(temporary, 'wx', mode)
    try {
      await file.writeFile(bytes)
      await file.sync()
    } finally {
      await file.close()
    }
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw orFull(path, error)
  }
  await syncFolder(dirname(path))
}

/** Writes a folder of files whole or not at all. @throws Error with code ENOTEMPTY or EEXIST when the folder is there already */
export async function writeFolder(path: string, files: ReadonlyMap<string, Uint8Array>): Promise<void> {
  makeFolder(dirname(path))
  const temporary = temporaryName(path)
  try {
    const folders = new Set([temporary])
    for (const [name, bytes] of files) {
      const target = join(temporary, name)
      await mkdir(dirname(target), { recursive: true })
      await writeFile(target, bytes, { flag: 'wx', flush: true })
      for (let folder = dirname(target); folder.length > temporary.length; folder = dirname(folder)) folders.add(folder)
    }
    for (const folder of folders) syncNames(folder)
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { recursive: true, force: true })
    throw orFull(path, error)
  }
  await syncFolder(dirname(path))
}
