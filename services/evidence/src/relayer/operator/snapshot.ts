import { createHash } from 'node:crypto'
import { closeSync, copyFileSync, existsSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { openStore, type Store } from '@nexus/runtime/sqlite'
import { migrations } from '../state.ts'

const MAX_ATTEMPTS = 100
const CHUNK_BYTES = 1 << 20
const journalOf = (file: string) => `${file}-journal`

/** Copies the database of a relayer that may be running, and opens the copy. @throws NexusError as `copyStore` */
export function copyDatabase(file: string, copy: string): void {
  copyStore(file, copy)
  openStore(copy, migrations).close()
}

/**
 * Copies the database of a service that may be running and keeps it locked. Never call it in the service's own process, which would lose
 * its lock.
 *
 * Why the copy is right: the database and its journal are read twice, one time after the other. If both readings are the same, nothing
 * has changed between them, so the copy is what was on the disk at one moment: what a kill at that moment would have left. SQLite
 * recovers from that when the copy is opened.
 * @throws NexusError `no-store`, `store-busy` (retryable)
 */
export function copyStore(file: string, copy: string): void {
  if (!existsSync(file)) throw inputError('no-store', `${file} does not exist: start the service once`, { file })
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    for (const [from, to] of [
      [journalOf(file), journalOf(copy)],
      [file, copy],
    ] as const) {
      rmSync(to, { force: true })
      if (existsSync(from)) copyFileSync(from, to)
    }
    if (hashOf(journalOf(copy)) === hashOf(journalOf(file)) && hashOf(copy) === hashOf(file)) return
  }
  throw tryAgainError('store-busy', `${file} changes all the time: stop the service and try again`, { file })
}

/** Works on a copy of the database of a relayer that may be running. @throws NexusError as `copyDatabase` */
export async function withDatabaseCopy<T>(file: string, work: (store: Store) => T | Promise<T>): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-'))
  try {
    const copy = path.join(folder, 'relayer.db')
    copyDatabase(file, copy)
    const store = openStore(copy, migrations)
    try {
      return await work(store)
    } finally {
      store.close()
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function hashOf(file: string): string {
  if (!existsSync(file)) return ''
  const hash = createHash('sha256')
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES)
  const opened = openSync(file, 'r')
  try {
    for (let read = readSync(opened, chunk); read > 0; read = readSync(opened, chunk))
      hash.update(chunk.subarray(0, read))
  } finally {
    closeSync(opened)
  }
  return hash.digest('hex')
}
