/**
 * INV-BOOK-3: what finds, pays or refunds a farmer is also outside the book, before her money is asked for or her cover bought.
 * The replica is trusted no more than the book: seals and signatures are checked again, and the journal still holds what it lacks.
 */

import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { scrub } from '../../store/encryption/convert.ts'
import { findJournal, isJournalError } from '../../store/journal/journal.ts'
import { holdsVault } from '../register/entries.ts'
import type { OpenVault } from '../vault/types.ts'
import { findFiles, openReplicaFiles, type ReplicaDeps, setFileState } from './files.ts'
import { restore } from './restore.ts'
import { installTriggers } from './triggers.ts'
import type { Replica } from './types.ts'
import { compact, flush, hasErasure, markStaleFiles } from './write.ts'

const readPlace = (store: Store): string | undefined => store.get<{ place: string }>('SELECT place FROM replica')?.place

/** It follows the journal, and leaves nothing where no erasure would reach it. */
function moveFrom({ store, vault, files, log }: ReplicaDeps, place: string): void {
  const old = openReplicaFiles(store, vault, place)
  const present = new Set(files.list()) // all, if these are two names of one folder
  try {
    for (const name of old.list().filter(one => !present.has(one))) {
      files.storage.write(name, old.storage.read(name))
      old.storage.remove(name)
    }
  } catch (error) {
    if (!isJournalError(error) || error.details['place'] !== place) throw error
    log.warn({ place }, "the replica's old place cannot be used: move its files to the new one")
  } finally {
    old.storage.close()
  }
}

/**
 * Brings a bridge's book up to date. Call it before anything reads people or sales.
 * @param book the book's folder or URL
 * @param named the journal's place in the configuration
 * @returns undefined for a bridge without a journal
 * @throws NexusError `journal-unusable`: an older book must not sell or pay
 */
export function openReplica(
  { store, vault, log }: Omit<ReplicaDeps, 'files'>,
  book: string,
  named?: string,
): Replica | undefined {
  const place = named ?? findJournal(store)?.place
  if (place === undefined) return undefined
  const files = openReplicaFiles(store, vault, place)
  const deps = { store, vault, files, log }
  function catchUp(): string[] {
    const { erased, unread } = restore(deps)
    if (erased > 0) scrub(store, book)
    return unread
  }
  try {
    const earlier = readPlace(store)
    if (earlier === undefined) store.run('INSERT INTO replica (place, version, hasErasure) VALUES (?, 0, 0)', place)
    else if (earlier !== place) moveFrom(deps, earlier)
    store.run('UPDATE replica SET place = ?', place)
    catchUp()
    installTriggers(store, isPostgresUrl(book))
  } catch (error) {
    files.storage.close()
    throw error
  }

  let checks = 0
  let newest: string | undefined
  return {
    flush: () => flush(deps),
    compact() {
      flush(deps)
      if (hasErasure(store)) markStaleFiles(deps)
      return compact(deps)
    },
    check() {
      const unread = catchUp()
      // One file each time, so that damage is found while the book can still repair it.
      const written = findFiles(store, "state = 'written'")
      const sample = written[checks++ % written.length]
      if (sample && !files.read(sample)) setFileState(store, sample, 'unwritten')
      if (newest !== written.at(-1)) markStaleFiles(deps)
      newest = written.at(-1)
      if (unread.length === 0) return null
      return `the book cannot take in ${unread.length} of its replica's files in ${place}, such as ${unread[0]}`
    },
    close: files.storage.close,
  }
}

/**
 * Makes an erasure reach the replica, also while no bridge runs.
 * @param onDeferred is called if the replica cannot be used from here. The bridge then erases the copies
 */
export function eraseWithReplica<T>(
  store: Store,
  vault: OpenVault,
  erase: () => T,
  onDeferred = (_warning: string) => {},
): T {
  const place = holdsVault(store, vault) ? readPlace(store) : undefined
  if (place === undefined) return erase()
  const deps = { store, vault, files: openReplicaFiles(store, vault, place), log: silentLog }
  function attempt(work: () => boolean): boolean {
    try {
      return work()
    } catch (error) {
      if (isJournalError(error)) return false
      throw error
    }
  }
  function purge(): boolean {
    flush(deps)
    markStaleFiles(deps)
    while (compact(deps));
    return true
  }
  try {
    // An empty folder may be another computer's path.
    const isCurrent = attempt(() => deps.files.list().length > 0 && restore(deps).unread.length === 0)
    const result = erase()
    if (!isCurrent || !attempt(purge))
      onDeferred(`the book's replica in ${place} cannot be changed from here: the bridge erases it there when it runs`)
    return result
  } finally {
    deps.files.storage.close()
  }
}
