import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

const LARGE_BYTES = 4 * 1_024 ** 2
let isSmall = false

/**
 * V8 keeps up to 128 MB for new objects, and lets old garbage grow to several times what is in use. A gateway's computer has no room for
 * that beside years of files, so this trades processor time for memory. Only a full collection gives the young generation back.
 */
export function keepHeapSmall(folderBytes: number): void {
  if (isSmall || folderBytes < LARGE_BYTES) return
  isSmall = true
  for (const flag of ['--heap-growing-percent=25', '--semi-space-growth-factor=1', '--expose-gc'])
    setFlagsFromString(flag)
  collectGarbage(folderBytes)
}

/** Before a step that copies so many bytes. */
export function collectGarbage(bytes: number): void {
  if (isSmall && bytes >= LARGE_BYTES)
    runInNewContext('gc({ type: "major", execution: "sync", flavor: "last-resort" })')
}
