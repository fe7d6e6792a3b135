import { existsSync } from 'node:fs'
import type { Store } from '@nexus/runtime/sqlite'
import { findVaultKey } from '../encryption/key.ts'
import { listVaultFiles } from '../fiat-bridge/vault-files.ts'
import { openLedgerJournal } from '../journal/payments.ts'
import { readVaultKey } from '../key-file.ts'
import { openSharedLedger } from '../ledger.ts'
import { migrateVault } from './migrate-vault.ts'
import { openLinkedBook } from './open.ts'
import { type BookSettings, findBook, linkFile } from './place.ts'

/** Opens the book without a journal. It makes one only for a vault that never had one. */
export function connectBook(place: string, { vault }: BookSettings): Store {
  readVaultKey(vault.keyFile)
  return existsSync(linkFile(vault.folder)) ? openLinkedBook(place, vault) : openSharedLedger(place, vault.keyFile)
}

/**
 * Gives a new programme its book. A stored vault is left to the bridge's start, since an earlier release may still be using it. Safe to repeat.
 * @returns the book's folder or URL
 */
export function setUpBook(settings: BookSettings): string {
  const place = findBook(settings)
  const { vault } = settings
  if (existsSync(linkFile(vault.folder)) || listVaultFiles(vault.folder).length > 0) return place
  const store = connectBook(place, settings)
  try {
    migrateVault(store, place, vault)
  } finally {
    store.close()
  }
  return place
}

/** The book of a bridge's programme, for a desk or a command. @throws NexusError `no-ledger`, `bad-vault-key`, `vault-damaged` */
export function openBook(settings: BookSettings): Store {
  const place = setUpBook(settings)
  const store = connectBook(place, settings)
  return openLedgerJournal(store, place, { keyFile: findVaultKey(store, place, settings.vault.keyFile) })
}
