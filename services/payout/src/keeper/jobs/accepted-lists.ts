/** The keeper's own copies of lists. They outlive a power cut, and a file that is overwritten or deleted by mistake. */
import { closeSync, copyFileSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import type { ListView } from '@nexus/cover/terms/distribution/list'
import { syncNames, temporaryName } from '@nexus/kit/durable'

export const acceptedFolder = (folder: string): string => path.join(folder, 'accepted')

/** A distribution has one copy, whatever its files are called. */
export function acceptedFile(folder: string, { terms }: ListView): string {
  const name = `${terms.root}-${terms.asset}-${terms.claimsEndAt}.json`
  return path.join(acceptedFolder(folder), name.toLowerCase())
}

/** Changes whenever the file does. */
export function readStamp(file: string): string {
  const { size, mtimeMs, ctimeMs } = statSync(file)
  return `${size} ${mtimeMs} ${ctimeMs}`
}

export function syncFile(file: string): void {
  const descriptor = openSync(file, process.platform === 'win32' ? 'r+' : 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** Copies a list whole or not at all. @param stamp of the file when it was checked */
export function copyDurably(file: string, stamp: string, copy: string): void {
  mkdirSync(path.dirname(copy), { recursive: true })
  const temporary = temporaryName(copy)
  try {
    copyFileSync(file, temporary)
    if (readStamp(file) !== stamp) throw new Error(`${file} changed while it was read`)
    syncFile(temporary)
    renameSync(temporary, copy)
    // Whoever made the folder of lists may not have synced its name.
    for (const up of ['..', '../..', '../../..']) syncNames(path.resolve(copy, up))
  } finally {
    rmSync(temporary, { force: true })
  }
}
