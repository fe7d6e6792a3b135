/** The replica's files: records as JSON, compressed, and encrypted under the vault's key. A file never changes. */
import { randomBytes } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'
import { createCipher } from '../../store/encryption/cipher.ts'
import { openStorage } from '../../store/journal/storage.ts'
import { readVaultKey } from '../../store/key-file.ts'
import type { OpenVault } from '../vault/types.ts'
import { type BookRecord, isErasure } from './records.ts'

export interface ReplicaDeps {
  store: Store
  vault: OpenVault
  files: ReplicaFiles
  log: Pick<Log, 'warn' | 'error'>
}

/** See store/tables/replica.ts. */
export type FileState = 'unwritten' | 'written' | 'stale' | 'unread'

const NAME = /\d{15}-[0-9a-f]{8}(-e)?/

/** Names sort by age, and say which files a restore must read first. */
export const nameFile = (version: number, records: readonly BookRecord[]): string =>
  `${`${version}`.padStart(15, '0')}-${randomBytes(4).toString('hex')}${records.some(isErasure) ? '-e' : ''}`
export const hasErasures = (name: string): boolean => name.endsWith('-e')
const isFile = (name: string): boolean => NAME.exec(name)?.[0] === name

/** Its folder follows from the key and the bridge, so even an empty book finds it. Every method throws `journal-unusable`. */
export function openReplicaFiles(store: Store, vault: OpenVault, place: string) {
  const bridge = store.get<{ bridge: string }>('SELECT bridge FROM book_bridge')?.bridge ?? ''
  const storage = openStorage(place, `replica-${vault.recipientKey(`\0replica ${bridge}`).slice(2, 18)}`)
  const cipher = createCipher(readVaultKey(vault.keyFile), 'replica')
  return {
    storage,
    /** Newest first. */
    list: (): string[] => storage.list().filter(isFile).sort().reverse(),
    /** What a kill has left of a write. */
    listUnfinished: (): string[] => storage.list().filter(name => NAME.test(name) && !isFile(name)),
    write(name: string, records: readonly BookRecord[]): void {
      const bytes = cipher.encryptBytes(deflateRawSync(JSON.stringify(records), { level: 1 }))
      storage.write(name, Buffer.from(bytes).toString('base64'))
    },
    /** @returns undefined if it is damaged */
    read(name: string): BookRecord[] | undefined {
      const bytes = Buffer.from(storage.read(name), 'base64')
      try {
        return JSON.parse(inflateRawSync(cipher.decrypt(bytes)).toString())
      } catch {
        return undefined
      }
    },
  }
}
export type ReplicaFiles = ReturnType<typeof openReplicaFiles>

/** @param where SQL */
export const findFiles = (store: Store, where: string): string[] =>
  store.all<{ name: string }>(`SELECT name FROM replica_files WHERE ${where} ORDER BY name`).map(({ name }) => name)

export const setFileState = (store: Store, name: string, state: FileState): void =>
  void store.run('UPDATE replica_files SET state = ? WHERE name = ?', state, name)

export function noteFile(store: Store, name: string, size: number, state: FileState): void {
  store.run('DELETE FROM replica_files WHERE name = ?', name)
  store.run('INSERT INTO replica_files (name, size, state) VALUES (?, ?, ?)', name, size, state)
}
