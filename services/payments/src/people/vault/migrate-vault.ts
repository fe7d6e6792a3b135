import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { syncNames } from '@nexus/kit/durable'
import type { Store } from '@nexus/runtime/database/sqlite'
import { fence } from '../../store/fence.ts'
import { linkBook, linkFile, type VaultFiles } from '../../store/place.ts'
import { keepOwner } from '../register/accounts.ts'
import { isLeftOut, takeInChecks } from '../register/checks.ts'
import { entryDigest, eraseEntry, writeEntry } from '../register/entries.ts'
import { bookVault } from './book-vault.ts'
import { vaultId } from './entry.ts'
import { FENCE_FILE, openVaultFiles } from './files.ts'
import type { IndexedVault, KeptEntry } from './types.ts'

type Kept = { vault: string; at: string; digest: string; entry: string }

/**
 * Moves a vault's files into the book, with what the ledger's register knew of them: the newer entry counts, and an erasure outranks what is older.
 * The steps are: stop writers, copy in one transaction, link, delete. After a kill between any two, the next call finishes. Files that a restore
 * brings back later are taken in by the same rule.
 * @param alongside runs in the same transaction, after the people are there
 */
export function migrateVault(
  store: Store,
  place: string,
  files: VaultFiles,
  alongside = (_vault: IndexedVault) => {},
): IndexedVault {
  const old = openVaultFiles(files.folder, files.keyFile)
  const at = (name: string) => path.join(files.folder, name)
  if (old.size() > 0) {
    writeFileSync(at(FENCE_FILE), 'These people are in the book now. Upgrade Nexus.\n', { mode: 0o600, flush: true })
    syncNames(files.folder)
  }
  const names = existsSync(files.folder) ? readdirSync(files.folder) : []
  const moved = names.filter(name => /^[0-9a-f]{64}(\.erased)?$/.test(name) && name !== FENCE_FILE)
  const isLinked = existsSync(linkFile(files.folder))
  let vault: IndexedVault
  try {
    vault = store.atomically(() => {
      const people = bookVault(store, files)
      const registered = isLinked
        ? []
        : store.all<{ payee: Hex }>('SELECT payee FROM payees WHERE vault = ?', vaultId(old))
      const payees = [...moved.map((name): Hex => `0x${name.slice(0, 64)}`), ...registered.map(({ payee }) => payee)]
      for (const payee of new Set(payees)) moveEntry(store, old, payee, !isLinked)
      for (const list of old.accounts.lists()) people.accounts.keepList(list)
      fence(store, place)
      alongside(people)
      return people
    })
  } catch (error) {
    if (!isLinked) rmSync(at(FENCE_FILE), { force: true }) // the files are still the vault
    throw error
  }
  linkBook(files, place)
  for (const name of moved) rmSync(at(name), { force: true })
  return vault
}

function moveEntry(store: Store, old: IndexedVault, payee: Hex, isFirst: boolean): void {
  const file = old.get(payee)
  // The register has a vault under its path, which may have changed. A provider's copy has another key.
  const rows = store
    .all<Kept>('SELECT vault, at, digest, entry FROM payees WHERE payee = ? ORDER BY at DESC, digest', payee)
    .filter(({ digest, entry }) => digest === '' || digest === entryDigest(old, entry))
  const [kept] = rows
  const isFileNewer = file && (!kept || file.at > kept.at || (isFirst && file.at === kept.at && kept.digest !== ''))
  const found = isFileNewer ? file : kept?.digest && JSON.parse(kept.entry)
  for (const { vault } of rows)
    if (vault !== 'book') store.run('DELETE FROM payees WHERE payee = ? AND vault = ?', payee, vault)
  if (!found || old.wasErased(payee)) {
    const erasedAt = kept?.at ?? new Date().toISOString()
    store.run(
      "INSERT OR IGNORE INTO payees (payee, vault, at, digest, entry) VALUES (?, 'book', ?, '', '')",
      payee,
      erasedAt,
    )
    eraseEntry(store, payee)
    return
  }
  const entry: KeptEntry = { ...found, payee }
  if (entry.isExcluded && isLeftOut(store, entry)) delete entry.isExcluded
  writeEntry(store, old, entry)
  keepOwner(store, old.recipientKey(entry.person))
  takeInChecks(store, [entry])
}
