/** One key serves several ledgers, each with its own journal. A bookmark lets a new ledger find the journal of the one that was in its place. */
import { hash } from 'node:crypto'
import type { Cipher } from '../encryption/cipher.ts'
import type { Storage } from './storage.ts'

export interface Bookmark {
  place: string
  secret: string
}

export interface Bookmarks {
  read(storage: Storage): Bookmark | undefined
  write(storage: Storage, bookmark: Bookmark): void
}

/**
 * @param homes the names of the ledger's place; any of them finds the bookmark
 * @param cipher follows from the key alone. A ledger in plain text has none
 */
export function createBookmarks(homes: readonly string[], cipher: Cipher | undefined): Bookmarks {
  const fileNames = (proof = '') => homes.map(home => hash('sha256', `${proof}\n${home}`).slice(0, 32))
  const own = fileNames(cipher?.proof)
  const fromBeforeKey = cipher ? fileNames() : []
  function readAll(storage: Storage): Map<string, string> {
    const present = new Set(storage.list())
    return new Map([...own, ...fromBeforeKey].filter(name => present.has(name)).map(name => [name, storage.read(name)]))
  }
  return {
    read(storage) {
      const text = readAll(storage).values().find(Boolean)
      return text && JSON.parse(cipher?.isEncrypted(text) ? `${cipher.decrypt(text)}` : text)
    },
    write(storage, bookmark) {
      const plain = JSON.stringify(bookmark)
      const text = cipher?.encryptText(plain) ?? plain
      const kept = readAll(storage)
      for (const name of own) if (kept.get(name) !== text) storage.write(name, text)
      for (const name of fromBeforeKey) if (kept.get(name)) storage.write(name, '')
    },
  }
}
