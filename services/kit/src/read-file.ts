import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { inputError } from './errors.ts'
import { parseLimitedJson } from './json-limits.ts'
import { decodeText } from './tables/text.ts'

/** Both lie above the largest configuration: a gateway with 10,000 devices and 100,000 registers. */
export const MAX_FILE_BYTES = 64 * 1_024 ** 2
const MAX_FILE_ENTRIES = 250_000
const PIPE_BYTES = 65_536

/**
 * Reads a file that a user has named. A large one is refused by its size, and a pipe when it passes the limit.
 * @throws NexusError `file-too-large`, and what `readFileSync` throws
 */
export function readLimited(file: string, maxBytes = MAX_FILE_BYTES): Buffer {
  const tooLarge = (size: number) =>
    inputError('file-too-large', `${file} is too large: ${size} bytes, the limit is ${maxBytes}`, { file, size })
  const descriptor = openSync(file, 'r')
  try {
    const { size } = fstatSync(descriptor)
    if (size > maxBytes) throw tooLarge(size)
    let bytes = Buffer.alloc((size || PIPE_BYTES) + 1)
    let length = 0
    for (;;) {
      const count = readSync(descriptor, bytes, length, bytes.length - length, null)
      if (count === 0) return bytes.subarray(0, length)
      length += count
      if (length > maxBytes) throw tooLarge(length)
      if (length === bytes.length) bytes = Buffer.concat([bytes], Math.min(2 * length, maxBytes + 1))
    }
  } finally {
    closeSync(descriptor)
  }
}

/** Reads settings. @throws as `readLimited`, `decodeText` and `parseLimitedJson` */
export const readJsonFile = (file: string): unknown => parseLimitedJson(decodeText(readLimited(file)), MAX_FILE_ENTRIES)
