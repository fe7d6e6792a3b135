import { readFile, rm } from 'node:fs/promises'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, verificationError } from '@nexus/kit/errors'
import { lockFolder } from '@nexus/runtime/files/lock'
import { leafHash, merkleRoot } from '../aep/merkle.ts'
import { isSignedBy, noteText, readNote, type SecretKey, signatureOf } from './notes.ts'
import {
  type Checkpoint,
  checkpointText,
  isSame,
  type ReadFile,
  readCheckpoint,
  readEntries,
  readHashes,
  tilePath,
  treeAt,
  WIDTH,
} from './tree.ts'

/** The length of an entry has two bytes. */
const MAX_ENTRY_BYTES = 65_535
export const CHECKPOINT = 'checkpoint'

/** Reads the files of a log in a folder. */
export const filesIn =
  (folder: string): ReadFile =>
  async name => {
    try {
      return await readFile(path.join(folder, name))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
      throw error
    }
  }

/** The last checkpoint of a log. @throws NexusError `bad-checkpoint`, `foreign-log` */
async function lastCheckpoint(folder: string, key: SecretKey): Promise<Checkpoint> {
  const found = await filesIn(folder)(CHECKPOINT)
  if (!found) return { origin: key.name, size: 0, root: merkleRoot([]) }
  const note = readNote(Buffer.from(found).toString('utf8'))
  const checkpoint = readCheckpoint(note.text)
  if (checkpoint && isSignedBy(note, key)) return checkpoint
  throw inputError(
    'foreign-log',
    `the log in ${folder} is not signed by the key of ${key.name}: use the key of that log`,
  )
}

/** Entries that a log does not have yet, each once. */
async function newOf(read: ReadFile, size: number, entries: readonly Uint8Array[]): Promise<Uint8Array[]> {
  const hashes = new Map(entries.map(entry => [textOf(leafHash(entry)), entry]))
  // a log may have a million hashes: most are told apart by four bytes
  const starts = new Set([...hashes.keys()].map(hash => Buffer.from(hash, 'latin1').readUInt32BE()))
  for (let number = 0; number * WIDTH < size; number++)
    for (const hash of await readHashes(read, 0, number, size))
      if (starts.has(Buffer.from(hash.buffer, hash.byteOffset).readUInt32BE())) hashes.delete(textOf(hash))
  return [...hashes.values()]
}

const textOf = (hash: Uint8Array): string => Buffer.from(hash).toString('latin1')

/**
 * Adds entries that the log does not have yet, and signs its new state. Adding the same again changes nothing.
 * @returns how many were new, and the size of the log
 */
export async function addEntries(
  folder: string,
  key: SecretKey,
  entries: readonly Uint8Array[],
): Promise<{ added: number; size: number }> {
  const long = entries.find(entry => entry.length > MAX_ENTRY_BYTES)
  if (long) throw inputError('entry-too-long', `an entry has ${long.length} bytes: at most ${MAX_ENTRY_BYTES} fit`)
  const release = lockFolder(folder)
  try {
    const read = filesIn(folder)
    const { size, root } = await lastCheckpoint(folder, key)
    if (!isSame(await treeAt(read, size).range(0, size), root))
      throw verificationError('log-changed', `files of the log in ${folder} were changed: restore them from a copy`)
    const added = await newOf(read, size, entries)
    const next = size + added.length
    if (added.length > 0 || size === 0) {
      await write(folder, size, added)
      // the checkpoint comes last: if the process dies before, nothing was added
      const text = checkpointText({ origin: key.name, size: next, root: await treeAt(read, next).range(0, next) })
      const note = noteText({ text, signatures: [signatureOf(text, key)] })
      await writeFileDurably(path.join(folder, CHECKPOINT), Buffer.from(note))
    }
    return { added: added.length, size: next }
  } finally {
    release()
  }
}

/** Writes the tiles and bundles that change. Full ones never change again. */
async function write(folder: string, size: number, entries: readonly Uint8Array[]): Promise<void> {
  const read = filesIn(folder)
  const tails: { number: number; hashes: Uint8Array[] }[] = []
  const tail = async (level: number) => {
    const number = Math.floor(size / WIDTH ** (level + 1))
    const found = tails[level] ?? { number, hashes: await readHashes(read, level, number, size) }
    tails[level] = found
    return found
  }
  const add = async (level: number, hash: Uint8Array): Promise<void> => {
    const last = await tail(level)
    last.hashes.push(hash)
    if (last.hashes.length < WIDTH) return
    await writeWhole(folder, tilePath(level, last.number), last.hashes)
    await add(level + 1, merkleRoot(last.hashes))
    tails[level] = { number: last.number + 1, hashes: [] }
  }

  let bundle = await readEntries(read, Math.floor(size / WIDTH), size)
  for (const [n, entry] of entries.entries()) {
    bundle.push(entry)
    await add(0, leafHash(entry))
    if (bundle.length < WIDTH) continue
    await writeWhole(folder, tilePath('entries', (size + n + 1) / WIDTH - 1), withLengths(bundle))
    bundle = []
  }
  const next = size + entries.length
  if (bundle.length > 0)
    await writePart(folder, tilePath('entries', Math.floor(next / WIDTH), bundle.length), withLengths(bundle))
  for (const [level, last] of tails.entries())
    if (last && last.hashes.length > 0)
      await writePart(folder, tilePath(level, last.number, last.hashes.length), last.hashes)
}

const withLengths = (entries: readonly Uint8Array[]): Uint8Array[] =>
  entries.flatMap(entry => {
    const length = Buffer.alloc(2)
    length.writeUInt16BE(entry.length)
    return [length, entry]
  })

/** Whole or not at all, and outlives a power cut: so the files that the last checkpoint needs are there at any moment. */
const writePart = (folder: string, name: string, parts: readonly Uint8Array[]): Promise<void> =>
  writeFileDurably(path.join(folder, name), Buffer.concat(parts))

/** A full file takes the place of its earlier parts. */
async function writeWhole(folder: string, name: string, parts: readonly Uint8Array[]): Promise<void> {
  await writePart(folder, name, parts)
  await rm(path.join(folder, `${name}.p`), { recursive: true, force: true })
}

/** Puts the signatures of others under the present checkpoint. */
export async function addSignature(folder: string, line: string): Promise<void> {
  const release = lockFolder(folder)
  try {
    const file = path.join(folder, CHECKPOINT)
    const note = readNote(await readFile(file, 'utf8'))
    const signatures = [...new Set([...note.signatures, `${line.trim()}\n`])]
    await writeFileDurably(file, Buffer.from(noteText({ ...note, signatures })))
  } finally {
    release()
  }
}
