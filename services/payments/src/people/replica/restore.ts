/** From the replica to the book. Only a higher version replaces a record, so files can come in any order, and any number of times. */

import type { Store } from '@nexus/runtime/database/sqlite'
import { errorFields } from '@nexus/runtime/service/log'
import { isHash } from 'viem'
import { readPayee } from '../payees/changes.ts'
import { eraseEntries } from '../register/erase.ts'
import { findFiles, hasErasures, noteFile, type ReplicaDeps, setFileState } from './files.ts'
import { type BookRecord, isErasure, noteRecord, writeRecord } from './records.ts'

export interface Restored {
  records: number
  /** Entries that the book still had. */
  erased: number
  /** Files that were not taken in whole. */
  unread: string[]
}

const readVersion = (store: Store, { kind, key }: BookRecord): number =>
  store.get<{ version: number }>('SELECT version FROM replica_records WHERE kind = ? AND key = ?', kind, key)
    ?.version ?? -1

/** Her texts, complaints and payouts are not in the replica. They go first, while her policies still lead to them. */
function repeatErasures({ store, vault, files }: ReplicaDeps, name: string): number {
  const entries = (files.read(name) ?? [])
    .filter(record => isErasure(record) && record.version > readVersion(store, record))
    .flatMap(({ key }) => (isHash(key) && readPayee(store, key)) || [])
  return store.atomically(() => eraseEntries(store, vault, entries, { isTrial: false, scrub() {} }).entries)
}

function takeFile({ store, log }: ReplicaDeps, name: string, records: readonly BookRecord[]) {
  let count = 0
  let isWhole = true
  for (const record of records) {
    const known = readVersion(store, record)
    try {
      if (record.version > known) {
        store.atomically(() => writeRecord(store, record))
        count++
      }
      if (record.version >= known) noteRecord(store, record, name)
    } catch (error) {
      isWhole = false
      log.error({ ...errorFields(error), record: record.key }, 'a record of the replica does not fit into the book')
    }
  }
  noteFile(store, name, records.length, isWhole ? 'written' : 'unread')
  const version = Number.parseInt(name, 10)
  store.run('UPDATE replica SET version = ? WHERE version < ?', version, version)
  store.run('UPDATE replica SET hasErasure = 1') // an old file may have come back
  return { count, isWhole }
}

/** Takes in the files that the book does not know, and has lost ones written again. Safe to stop at any moment. */
export function restore(deps: ReplicaDeps): Restored {
  const { store, files, log } = deps
  const expected = findFiles(store, "state <> 'unwritten'")
  const present = new Set(files.list())
  const known = new Set(findFiles(store, "state <> 'unread'"))
  const unknown = [...present].filter(name => !known.has(name))
  const done: Restored = { records: 0, erased: 0, unread: [] }
  for (const name of unknown.filter(hasErasures)) done.erased += repeatErasures(deps, name)
  for (const name of unknown) {
    const records = files.read(name)
    const taken = records && store.atomically(() => takeFile(deps, name, records))
    done.records += taken?.count ?? 0
    if (!taken?.isWhole) done.unread.push(name)
  }
  for (const name of expected) if (!present.has(name)) setFileState(store, name, 'unwritten')
  if (done.records > 0) log.warn({ records: done.records }, 'the book was older than its replica, and has caught up')
  return done
}
