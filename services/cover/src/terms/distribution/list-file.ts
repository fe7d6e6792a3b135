/** Reads the file of a large list line by line, in Node. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import type { Address, Hex } from 'viem'
import { type ListView, readListHead } from './list.ts'
import { packedEntries } from './packed-entries.ts'

export const MAX_LIST_BYTES = 256 * 1024 * 1024

const HEAD_END = ',"entries":['
const ENTRY = /^\{"account":"(0x[0-9a-f]{40})","weight":"([1-9]\d{0,18})","salt":"(0x[0-9a-f]{64})"\}(,?)$/
const MIN_ENTRY_BYTES = 140
const CHUNK_BYTES = 65_536

/**
 * Reads a list as `listLines` writes it, and checks its root.
 * @returns undefined if the file has any other layout: `readList` then reads it whole, or says what is wrong
 * @throws NexusError `bad-list`
 */
export function readListFile(file: string): ListView | undefined {
  const descriptor = openSync(file, 'r')
  try {
    const stats = fstatSync(descriptor)
    if (!stats.isFile() || stats.size > MAX_LIST_BYTES) return undefined
    const lines = readLines(descriptor, stats.size)
    const head = parseHead(lines.next().value ?? '')
    if (!head) return undefined
    const entries = packedEntries(Math.ceil(stats.size / MIN_ENTRY_BYTES))
    for (let hasMore = true; hasMore; ) {
      const [, account, weight, salt, comma] = ENTRY.exec(lines.next().value ?? '') ?? []
      if (!weight) return undefined
      entries.push({ account: account as Address, weight: BigInt(weight), salt: salt as Hex }) // by the pattern
      hasMore = comma === ','
    }
    if (lines.next().value !== ']}') return undefined
    for (const line of lines) if (line !== '') return undefined
    return readListHead(head, entries)
  } finally {
    closeSync(descriptor)
  }
}

function parseHead(line: string): unknown {
  if (!line.endsWith(HEAD_END)) return undefined
  try {
    return JSON.parse(`${line.slice(0, -HEAD_END.length)}}`)
  } catch {
    return undefined
  }
}

/** Lists are ASCII. Lines end with LF or CRLF. */
function* readLines(descriptor: number, size: number): Generator<string, undefined> {
  const chunk = Buffer.alloc(CHUNK_BYTES)
  let begun = ''
  for (let at = 0; at < size; ) {
    const length = readSync(descriptor, chunk, 0, Math.min(CHUNK_BYTES, size - at), at)
    if (length === 0) break
    at += length
    const [first = '', ...others] = chunk.toString('latin1', 0, length).split('\n')
    begun += first
    for (const next of others) {
      yield begun.trimEnd()
      begun = next
    }
  }
  yield begun.trimEnd()
}
