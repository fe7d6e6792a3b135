import { verificationError } from '@nexus/kit/errors'
import { leafHash, merkleRoot } from '../aep/merkle.ts'
import { CHECKPOINT } from './folder.ts'
import { isSignedBy, type Note, type PublicKey, readNote } from './notes.ts'
import {
  type Checkpoint,
  isContinued,
  isSame,
  type ReadFile,
  readCheckpoint,
  readEntries,
  readHashes,
  treeAt,
  WIDTH,
  widthOf,
} from './tree.ts'

export interface CheckedLog {
  checkpoint: Checkpoint
  note: Note
}

const wrong = (message: string, details: Record<string, unknown> = {}) =>
  verificationError('log-changed', message, details)

/**
 * Reads what a log says now. If something was seen of it before, all of that must still be in it.
 * @param seen an earlier checkpoint
 * @throws NexusError `log-changed`, `bad-checkpoint`
 */
export async function checkLog(read: ReadFile, key: PublicKey, seen: string | null): Promise<CheckedLog> {
  const found = await read(CHECKPOINT)
  const note = readNote(Buffer.from(found ?? '').toString('utf8'))
  const checkpoint = readSigned(note, key)
  const tree = treeAt(read, checkpoint.size)
  const before = seen === null ? null : readSigned(readNote(seen), key)
  if (before && checkpoint.size < before.size)
    throw wrong(
      `the log has ${checkpoint.size} entries, and had ${before.size}: this is an old copy, or some were taken out`,
    )
  if (!(await isContinued(tree, before ?? checkpoint, checkpoint)))
    throw wrong(
      before
        ? `the log changed what it said before: keep both checkpoints, they prove it. Its first ${before.size} entries are not those that were seen`
        : 'the files of the log do not fit what it signed',
      { before: before?.size ?? null, now: checkpoint.size },
    )
  return { checkpoint, note }
}

function readSigned(note: Note, key: PublicKey): Checkpoint {
  const checkpoint = readCheckpoint(note.text)
  if (!checkpoint || !isSignedBy(note, key)) throw wrong(`the checkpoint is not signed by ${key.name}`)
  if (checkpoint.origin === key.name) return checkpoint
  throw wrong(`the checkpoint is of ${checkpoint.origin}, and not of ${key.name}`)
}

/** All entries from a place on, compared with the tree. @throws NexusError `log-changed` */
export async function* entriesOf(read: ReadFile, size: number, from = 0): AsyncGenerator<[number, Uint8Array]> {
  for (let bundle = Math.floor(from / WIDTH); bundle * WIDTH < size; bundle++) {
    const entries = await readEntries(read, bundle, size)
    for (const [n, hash] of (await readHashes(read, 0, bundle, size)).entries()) {
      const [entry, place] = [entries[n], bundle * WIDTH + n]
      if (!entry || !isSame(leafHash(entry), hash)) throw wrong(`entry ${place} is not what the log signed`)
      if (place >= from) yield [place, entry]
    }
  }
}

/** Whether all entries are what the log signed. @throws NexusError `log-changed` */
export async function checkEntries(read: ReadFile, { size, root }: Checkpoint): Promise<void> {
  const tree = treeAt(read, size)
  for await (const _ of entriesOf(read, size));
  // each tile above the entries is the hash of the one below
  for (let level = 1; WIDTH ** level <= size; level++)
    for (let number = 0; widthOf(level, number, size) > 0; number++) {
      const hashes = await readHashes(read, level, number, size)
      for (const [n, hash] of hashes.entries()) {
        const below = await readHashes(read, level - 1, number * WIDTH + n, size)
        if (!isSame(merkleRoot(below), hash)) throw wrong(`the tiles at level ${level} do not fit the entries`)
      }
    }
  if (!isSame(await tree.range(0, size), root)) throw wrong('the entries do not fit what the log signed')
}
