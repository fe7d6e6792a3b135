/** Reads the register's people with an account on chain. It needs no vault. */

import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { readVoucherAccount } from '../../formats/cash/account.ts'
import { personKey } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { vaultProof } from '../vault/entry.ts'
import type { KeptEntry, Vault } from '../vault/types.ts'
import { type Identity, knownName, memberId } from './identity.ts'
import { addToSearch, removeFromSearch } from './search-index.ts'

const PAGE = 2_000

/** Each entry once, however many copies of its vault there are. */
export function* eachEntry(store: Store): Generator<KeptEntry> {
  for (let after = ''; ;) {
    const rows = store.all<{ payee: Hex; entry: string }>(
      `SELECT payee, entry FROM payees WHERE payee > ? AND entry <> '' ORDER BY payee, at DESC LIMIT ${PAGE}`,
      after,
    )
    for (const { payee, entry } of rows) {
      if (payee !== after) yield { ...JSON.parse(entry), payee }
      after = payee
    }
    if (rows.length < PAGE) return
  }
}

/** Each person's newest name and number, by `personKey`. A cash voucher is no number. */
export function readNewest(store: Store): Map<string, Identity & { at: string }> {
  const newest = new Map<string, Identity & { at: string }>()
  for (const entry of eachEntry(store)) {
    const { to, at } = entry
    const key = personKey(entry.person)
    if (!readVoucherAccount(to) && at > (newest.get(key)?.at ?? '')) newest.set(key, { name: knownName(entry), to, at })
  }
  return newest
}

/** SQL: the book's own people. Other rows are copies of a vault of files. */
export const IN_BOOK = "vault = 'book' AND digest <> ''"

/** A person's entries in the book, oldest first, to show them. Whatever pays asks the vault, which authenticates them. */
export const readEntries = (store: Store, person: string): KeptEntry[] =>
  store
    .all<{ payee: Hex; entry: string }>(
      `SELECT payee, entry FROM payees WHERE person = ? AND ${IN_BOOK} ORDER BY at, payee`,
      personal(store, person),
    )
    .map(({ payee, entry }) => ({ ...JSON.parse(entry), payee }))

type Keyed = Pick<Vault, 'recipientKey'>

/** Whether this store is the book that has the vault's people, so that there is nothing to copy between them. */
export const holdsVault = (store: Store, vault: Vault): boolean =>
  vault.isOnBook === true && store.get('SELECT proof FROM book_vault WHERE proof = ?', vaultProof(vault)) !== undefined

export const entryDigest = (vault: Keyed, text: string): string => vault.recipientKey(`\0entry ${text}`).slice(2, 34)

/** The one place where the book gets an entry. Call it in a transaction. */
export function writeEntry(store: Store, vault: Keyed, { payee, ...entry }: KeptEntry): void {
  const { person, listedId = person, to, phone = '', at } = entry
  const text = JSON.stringify(entry)
  store.run(
    `INSERT INTO payees (payee, vault, at, digest, personKey, entry, person, member, account, phone) VALUES (?, 'book', ?, ?, ?, ?, ?, ?, ?, ?)
     ON CONFLICT (payee, vault) DO UPDATE SET at = excluded.at, digest = excluded.digest, personKey = excluded.personKey, entry = excluded.entry,
       person = excluded.person, member = excluded.member, account = excluded.account, phone = excluded.phone`,
    payee,
    at,
    entryDigest(vault, text),
    vault.recipientKey(person),
    ...[text, person, memberId(listedId), to, phone].map(value => personal(store, value)),
  )
  addToSearch(store, payee, { ...entry, name: knownName(entry) })
}

export function eraseEntry(store: Store, payee: Hex): void {
  removeFromSearch(store, payee)
  store.run(
    `DELETE FROM account_owners WHERE personKey IN (SELECT personKey FROM payees WHERE payee = ?)
     AND NOT EXISTS (SELECT 1 FROM payees WHERE payees.personKey = account_owners.personKey AND payee <> ?)`,
    payee,
    payee,
  )
  store.run(
    "UPDATE payees SET entry = '', digest = '', person = '', personKey = '', member = '', account = '', phone = '' WHERE payee = ?",
    payee,
  )
}
