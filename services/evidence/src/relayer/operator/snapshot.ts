import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { copyStore } from '@nexus/runtime/backup/copy-store'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { migrations } from '../state.ts'

/** Copies the database of a relayer that may be running, and opens the copy. @throws NexusError as `copyStore` */
export function copyDatabase(file: string, copy: string): void {
  copyStore(file, copy)
  openStore(copy, migrations).close()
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
