/**
 * Without a book, the ledger has the register, and the provider's bridge reads its payees from a vault of files. On a book, none of this runs.
 * Both have each entry under its hash: the newer one counts, and an erasure outranks what is older. So the first run migrates a stored vault, a
 * restore of either side loses nobody, and a run can be stopped at any moment.
 */

import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { isEncrypted, personal } from '../../store/encryption/personal.ts'
import { vaultId } from '../vault/entry.ts'
import { FENCE_FILE } from '../vault/files.ts'
import type { OpenVault } from '../vault/types.ts'
import { takeInChecks } from './checks.ts'
import { entryDigest, eraseEntry, holdsVault } from './entries.ts'
import { exclusionFinder } from './exclusions.ts'
import { knownName } from './identity.ts'

const PAGE = 500

export const knowsVault = (store: Store, vault: OpenVault): boolean =>
  holdsVault(store, vault) || store.get('SELECT at FROM payees WHERE vault = ? LIMIT 1', vaultId(vault)) !== undefined

/** `digest` is empty once it is erased. */
type Kept = { payee: Hex; at: string; digest: string }

/** Brings the register up to date with some entries. @returns those that the vault lacks, or has in an older form */
function takeIn(store: Store, vault: OpenVault, payees: readonly Hex[]): Hex[] {
  const id = vaultId(vault)
  if (!vault.isOnBook && existsSync(path.join(vault.folder, FENCE_FILE))) return [] // it has begun to move into the book
  const marks = payees.map(() => '?').join(', ')
  const rows = store.all<Kept>(
    `SELECT payee, at, digest FROM payees WHERE vault = ? AND payee IN (${marks})`,
    id,
    ...payees,
  )
  const known = new Map(rows.map(row => [row.payee, row]))
  const outdated: Hex[] = []
  const changed = payees.flatMap(payee => {
    const kept = known.get(payee)
    const entry = vault.get(payee)
    if (vault.wasErased(payee) || (kept?.digest === '' && (entry?.at ?? '') <= kept.at)) {
      if (kept?.digest) eraseEntry(store, payee)
      if (entry) vault.remove(payee)
      return []
    }
    if (!entry || entry.at < (kept?.at ?? '')) {
      outdated.push(payee)
      return []
    }
    const text = JSON.stringify(entry)
    const digest = entryDigest(vault, text)
    if (digest === kept?.digest) return []
    store.run(
      `INSERT INTO payees (payee, vault, at, digest, entry) VALUES (?, ?, ?, ?, ?)
       ON CONFLICT (payee, vault) DO UPDATE SET at = excluded.at, digest = excluded.digest, entry = excluded.entry`,
      payee,
      id,
      entry.at,
      digest,
      personal(store, text),
    )
    return { ...entry, payee }
  })
  if (changed.length > 0) takeInChecks(store, changed)
  return outdated
}

/** A ledger in plain text gets nobody, because the vault promises encryption. @returns how many entries the vault got back */
export async function syncRegister(store: Store, vault: OpenVault): Promise<number> {
  if (!isEncrypted(store) || holdsVault(store, vault)) return 0
  // Another ledger gets no people of a book. If it has them from before, erasures must still reach it.
  if (vault.isOnBook && !knowsVault(store, vault)) return 0
  const id = vaultId(vault)
  const registered = store.all<Kept>("SELECT payee FROM payees WHERE vault = ? AND digest <> ''", id)
  const payees = [...new Set([...vault.payees(), ...registered.map(({ payee }) => payee)])]
  let restored = 0
  for (let first = 0; first < payees.length; first += PAGE)
    for (const payee of store.atomically(() => takeIn(store, vault, payees.slice(first, first + PAGE)))) {
      const kept = store.get<{ entry: string }>('SELECT entry FROM payees WHERE payee = ? AND vault = ?', payee, id)
      if (!kept?.entry) continue
      await vault.copy(JSON.parse(kept.entry))
      restored++
    }
  return restored
}

/** Tells the seller whom the register leaves out of all payouts. */
export async function shareExclusions(store: Store, vault: OpenVault): Promise<void> {
  if (holdsVault(store, vault)) return
  const findExclusion = exclusionFinder(store, '')
  for (const payee of vault.payees()) {
    const entry = vault.get(payee)
    if (!entry) continue
    const isExcluded = findExclusion?.({ person: entry.person, name: knownName(entry) }) !== undefined
    if (isExcluded !== (entry.isExcluded ?? false)) await vault.copy({ ...entry, isExcluded })
  }
}
