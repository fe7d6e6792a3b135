/** Reads the file of a large list line by line, in Node. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import type { Address, Hex } from 'viem'
import { type ListView, readListHead } from './list.ts'
import { type PackedRecipients, packedEntries, packedRecipients } from './packed-entries.ts'

/** For a list that is parsed whole. */
export const MAX_LIST_BYTES = 256 * 1024 * 1024

const HEAD_END = ',"entries":['
const ENTRY = /^\{"account":"(0x[0-9a-f]{40})","weight":"([1-9]\d{0,18})","salt":"(0x[0-9a-f]{64})"\}(,?)$/
/** A recipient that is not the last. */
const RECIPIENT = /\{"account":"(0x[0-9a-f]{40})","recipientId":"(0x[0-9a-f]{64})"\},/y
const RECIPIENTS_START = '"recipients":['
const MIN_ENTRY_BYTES = 140
const MIN_RECIPIENT_BYTES = 130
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
    if (!stats.isFile() || stats.size > 2 * MAX_LIST_BYTES) return undefined
    const packed = packedRecipients(Math.ceil(stats.size / MIN_RECIPIENT_BYTES))
    const lines = readLines(descriptor, stats.size, head => takeRecipients(head, packed))
    const head = parseHead(lines.next().value ?? '')
    if (!head) return undefined
    const entries = packedEntries(Math.ceil(stats.size / MIN_ENTRY_BYTES))
    for (let hasMore = true; hasMore;) {
      const [, account, weight, salt, comma] = ENTRY.exec(lines.next().value ?? '') ?? []
      if (!weight) return undefined
      entries.push({ account: account as Address, weight: BigInt(weight), salt: salt as Hex }) // by the pattern
      hasMore = comma === ','
    }
    if (lines.next().value !== ']}') return undefined
    for (const line of lines) if (line !== '') return undefined
    const list = readListHead(head, entries)
    if (!list.fiat) return list
    for (const recipient of list.fiat.recipients) packed.push(recipient)
    return { ...list, fiat: { ...list.fiat, recipients: packed } }
  } finally {
    closeSync(descriptor)
  }
}

/** The head has all recipients on one line. @returns what was read of it, without the recipients that it has moved to `packed` */
function takeRecipients(head: string, packed: PackedRecipients): string {
  const start = head.indexOf(RECIPIENTS_START) + RECIPIENTS_START.length
  if (start < RECIPIENTS_START.length) return head
  for (let at = start; ; at = RECIPIENT.lastIndex) {
    RECIPIENT.lastIndex = at
    const [, account, recipientId] = RECIPIENT.exec(head) ?? []
    if (!account) return head.slice(0, start) + head.slice(at)
    packed.push({ account: account as Address, recipientId: recipientId as Hex }) // by the pattern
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

/** Lists are ASCII. Lines end with LF or CRLF. @param shorten is given the first line whenever it has grown */
function* readLines(descriptor: number, size: number, shorten: (head: string) => string): Generator<string, undefined> {
  const chunk = Buffer.alloc(CHUNK_BYTES)
  let [begun, isHead] = ['', true]
  for (let at = 0; at < size;) {
    const length = readSync(descriptor, chunk, 0, Math.min(CHUNK_BYTES, size - at), at)
    if (length === 0) break
    at += length
    const [first = '', ...others] = chunk.toString('latin1', 0, length).split('\n')
    begun += first
    if (isHead) begun = shorten(begun)
    if (isHead && begun.length > CHUNK_BYTES) return // another layout
    if (others.length > 0) isHead = false
    for (const next of others) {
      yield begun.trimEnd()
      begun = next
    }
  }
  yield begun.trimEnd()
}
