/**
 * From the book to the replica. The book notes a file before it is written, so a crash never puts the replica ahead, and the records
 * of a file that was not written are copied again. Several processes can do this at once. Call nothing here in a transaction.
 */
import type { Store } from '@nexus/runtime/database/sqlite'
import { type FileState, findFiles, nameFile, noteFile, type ReplicaDeps, setFileState } from './files.ts'
import { forgetChanges, isErasure, noteRecord, type RecordVersion, readRecord } from './records.ts'

/** Other processes wait while a file's records are read. */
const MAX_RECORDS = 1_000
const MAX_SMALL_FILES = 32

const LIVE = 'FROM replica_records WHERE file = replica_files.name'

/** By the clock, so that it is also above the versions in files that this book has not seen. */
function nextVersion(store: Store): number {
  const last = store.get<{ version: number }>('SELECT version FROM replica')?.version ?? 0
  const version = Math.max(Date.now(), last + 1)
  store.run('UPDATE replica SET version = ?', version)
  return version
}

function takeChanges(store: Store, version: number): RecordVersion[] {
  const rows = store.all<RecordVersion>(`SELECT kind, key FROM replica_changes ORDER BY number LIMIT ${MAX_RECORDS}`)
  const changed = [...new Map(rows.map(({ kind, key }) => [`${kind} ${key}`, { kind, key, version }])).values()]
  for (const one of changed) forgetChanges(store, one)
  return changed
}

const findRecords = (store: Store, state: FileState, limit = MAX_RECORDS): RecordVersion[] =>
  store.all(
    `SELECT kind, key, version FROM replica_records WHERE file IN (SELECT name FROM replica_files WHERE state = ?) LIMIT ${limit}`,
    state,
  )

/** The next check of the files puts its last copy back. */
function skipDamaged({ store, log }: ReplicaDeps, { kind, key }: RecordVersion): [] {
  const record = 'FROM replica_records WHERE kind = ? AND key = ?'
  store.run(
    `UPDATE replica_files SET state = 'unread' WHERE state <> 'unwritten' AND name IN (SELECT file ${record})`,
    kind,
    key,
  )
  store.run(`DELETE ${record}`, kind, key)
  log.error({ kind, record: key }, 'a record of the book is damaged, and is not copied')
  return []
}

function writeFile(deps: ReplicaDeps, source: 'changes' | FileState): void {
  const { store, vault, files } = deps
  const { name, records } = store.atomically(() => {
    const version = nextVersion(store)
    const wanted = source === 'changes' ? takeChanges(store, version) : findRecords(store, source)
    const records = wanted.flatMap(one => readRecord(store, vault, one) ?? skipDamaged(deps, one))
    const name = nameFile(version, records)
    noteFile(store, name, records.length, 'unwritten')
    for (const record of records) noteRecord(store, record, name)
    if (source === 'changes' && records.some(isErasure)) store.run('UPDATE replica SET hasErasure = 1')
    return { name, records }
  })
  files.write(name, records)
  setFileState(store, name, 'written')
}

const hasChanges = (store: Store): boolean => store.get('SELECT kind FROM replica_changes LIMIT 1') !== undefined
const hasRecords = (store: Store, state: FileState): boolean => findRecords(store, state, 1).length > 0

/** When it returns, the replica has all that the book has committed. */
export function flush(deps: ReplicaDeps): void {
  for (;;) {
    const isChanged = hasChanges(deps.store) // first: another process may be moving these into a file
    if (hasRecords(deps.store, 'unwritten')) writeFile(deps, 'unwritten')
    else if (isChanged) writeFile(deps, 'changes')
    else return
  }
}

export const hasErasure = (store: Store): boolean =>
  store.get('SELECT place FROM replica WHERE hasErasure = 1') !== undefined

/** A file goes once half of it is outdated, so the work stays linear. After an erasure, no outdated record stays. */
export function markStaleFiles({ store, files }: ReplicaDeps): void {
  if (hasErasure(store)) for (const name of files.listUnfinished()) files.storage.remove(name)
  store.atomically(() => {
    const outdated = `(SELECT count(*) ${LIVE}) ${hasErasure(store) ? '< size' : '* 2 <= size'}`
    store.run(`UPDATE replica_files SET state = 'stale' WHERE state = 'written' AND ${outdated}`)
    const small = findFiles(store, `state = 'written' AND size < ${MAX_RECORDS / 4}`)
    if (small.length > MAX_SMALL_FILES) for (const name of small) setFileState(store, name, 'stale')
    if (!hasChanges(store)) store.run('UPDATE replica SET hasErasure = 0')
  })
}

/** One step of replacing stale files. @returns whether it did anything */
export function compact(deps: ReplicaDeps): boolean {
  const { store, files } = deps
  const isMoving = hasRecords(store, 'stale')
  if (isMoving) writeFile(deps, 'stale')
  const empty = findFiles(store, `state IN ('stale', 'unwritten') AND NOT EXISTS (SELECT 1 ${LIVE})`)
  flush(deps) // their records may be in a file that another process has not written yet
  for (const name of empty.slice(0, MAX_SMALL_FILES)) {
    files.storage.remove(name)
    store.run('DELETE FROM replica_files WHERE name = ?', name)
  }
  return isMoving || empty.length > 0
}
