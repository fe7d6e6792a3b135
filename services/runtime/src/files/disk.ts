import { statfsSync } from 'node:fs'
import { tryAgainError } from '@nexus/kit/errors'

/** With less than this a service takes in nothing new, so that it can finish what it has begun. */
export const MIN_FREE_BYTES = 64 * 1024 * 1024

export interface Disk {
  folder: string
  freeBytes: number
  minFreeBytes: number
}

/** One list for the process, as with alarms: who serves `/ready` need not know who writes. */
const watched = new Set<Pick<Disk, 'folder' | 'minFreeBytes'>>()

/** Has `/ready` and the metrics tell of the disk with this folder. @returns what ends it */
export function watchDisk(folder: string, minFreeBytes = MIN_FREE_BYTES): () => void {
  const entry = { folder, minFreeBytes }
  watched.add(entry)
  return () => void watched.delete(entry)
}

/** Undefined for a folder that is gone. */
function freeBytes(folder: string): number | undefined {
  try {
    const { bavail, bsize } = statfsSync(folder)
    return bavail * bsize
  } catch {
    return undefined
  }
}

/** The disk with the least room above what it must keep, of those that this process writes to. */
export function fullestDisk(): Disk | undefined {
  let fullest: Disk | undefined
  for (const { folder, minFreeBytes } of watched) {
    const free = freeBytes(folder)
    if (free === undefined) continue
    if (!fullest || free - minFreeBytes < fullest.freeBytes - fullest.minFreeBytes)
      fullest = { folder, freeBytes: free, minFreeBytes }
  }
  return fullest
}

export const isFull = ({ freeBytes: free, minFreeBytes }: Disk): boolean => free < minFreeBytes

/** @throws NexusError `disk-full`, retryable */
export function requireRoom(folder: string, minFreeBytes = MIN_FREE_BYTES): void {
  const free = freeBytes(folder) ?? 0
  if (free < minFreeBytes)
    throw tryAgainError('disk-full', `the disk has ${free} bytes left, ${minFreeBytes} are needed: free some space`, {
      freeBytes: free,
      minFreeBytes,
    })
}
