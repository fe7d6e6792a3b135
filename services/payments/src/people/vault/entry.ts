/** The rules of a vault's entries, in the book or in files. */

import { createHmac, createSecretKey, randomBytes } from 'node:crypto'
import path from 'node:path'
import { canonicalBytes, fromHex, type Hex, sha256Hex, toHex } from '@nexus/kit/canonical'
import { readVoucherAccount } from '../../formats/cash/account.ts'
import { personKey } from '../../formats/same-person.ts'
import { readVaultKey } from '../../store/key-file.ts'
import { memberId } from '../register/identity.ts'
import type { IndexedVault, KeptEntry, Payee, Sanctions, VaultEntry } from './types.ts'

/** These can change without changing the hash of a payee. */
const DETAILS = [
  'phone',
  'language',
  'birthDate',
  'nationality',
  'listedName',
  'listedId',
  'saleRate',
  'soldAt',
  'isConfirmed',
  'nationalId',
  'place',
  'isHeir',
] as const

/** The hash in an order: it says nothing without the salt, which only the vault has. */
export const commitmentOf = ({ salt, name, to, bank, town, country }: Payee & { salt: Hex }): Hex =>
  sha256Hex(fromHex(salt), canonicalBytes([name, to, bank, town, country]))

/** A voucher's account names nobody, and the committee must find its order. So it has no salt. */
const NO_SALT: Hex = `0x${'00'.repeat(32)}`
export const voucherPayee = (to: string): Hex =>
  commitmentOf({ salt: NO_SALT, name: '', to, bank: '', town: '', country: '' })

export function recipientKeys(keyFile: string): (person: string) => Hex {
  const key = createSecretKey(readVaultKey(keyFile)) // or each HMAC would spend most of its time on checking the bytes
  return person => toHex(createHmac('sha256', key).update(`recipient ${person}`).digest())
}

/** Names a vault of files in a ledger's register. Two folders can share a key, and still have other people under the same IDs. */
export const vaultId = (vault: Pick<IndexedVault, 'folder' | 'recipientKey'>): string =>
  vault.recipientKey(`\0vault ${path.resolve(vault.folder)}`).slice(2, 18)

/** Names the key of a book's people. */
export const vaultProof = (vault: Pick<IndexedVault, 'recipientKey'>): string => vault.recipientKey('\0book')

export const byAge = (a: KeptEntry, b: KeptEntry): number =>
  a.at < b.at ? -1 : a.at > b.at ? 1 : a.payee < b.payee ? -1 : 1

const contentOf = ({ name, to, bank, town, country }: Payee) => JSON.stringify([name, to, bank, town, country])

/** What adding an entry means. `changed` is what must be written, if anything. @param own the person's entries, oldest first */
export function nextEntry(
  own: readonly KeptEntry[],
  entry: Omit<VaultEntry, 'salt'>,
): { payee: Hex; changed?: VaultEntry } {
  const insured = entry.isHeir ? undefined : own.findLast(({ isHeir }) => !isHeir)
  // The value is in the provider's file, which must never change. So another value makes another payee, and a list without one keeps hers.
  const same = own.filter(one => contentOf(one) === contentOf(entry))
  const verification = entry.verification ?? (entry.isHeir ? same.at(-1) : insured)?.verification
  const found = same.findLast(one => one.verification === verification)
  const nameCheck = found?.nameCheck && { nameCheck: found.nameCheck }
  const sanctions = found?.sanctions && { sanctions: found.sanctions }
  const salt = found?.salt ?? (readVoucherAccount(entry.to) ? NO_SALT : toHex(randomBytes(32)))
  const whole = { ...entry, ...(verification && { verification }), ...nameCheck, ...sanctions, salt }
  const last = own.at(-1)
  if (last?.saleRate) whole.saleRate ??= last.saleRate
  if (last?.listedId) whole.listedId ??= last.listedId
  if (last?.soldAt) whole.soldAt ??= last.soldAt
  if (last?.isExcluded) whole.isExcluded = true
  if (insured?.nationalId) whole.nationalId ??= insured.nationalId
  if (insured?.place) whole.place ??= insured.place
  if (found?.listedName) whole.listedName ??= found.listedName
  if (found?.isConfirmed) whole.isConfirmed = true
  const payee = commitmentOf(whole)
  // An account that counts again, after another one, becomes the newest.
  const isSame = DETAILS.every(detail => found?.[detail] === whole[detail])
  return found && isSame && found === last ? { payee } : { payee, changed: whole }
}

export const withSanctions = (entry: VaultEntry, { checks = [], decisions = [] }: Partial<Sanctions>): VaultEntry => ({
  ...entry,
  sanctions: {
    checks: [...(entry.sanctions?.checks ?? []), ...checks],
    decisions: [...(entry.sanctions?.decisions ?? []), ...decisions],
  },
})

export const paidAt = (vault: Pick<IndexedVault, 'entries' | 'entriesAt'>, phone: string): string[] =>
  [...new Set(vault.entriesAt(phone).map(({ person }) => person))].filter(
    person => vault.entries(person).at(-1)?.to === phone,
  )

export const findSpelling = (known: readonly string[], person: string): string =>
  known.includes(person) ? person : (known.findLast(other => personKey(other) === personKey(person)) ?? person)

/** How a vault finds a person by the ID in a list. */
export function idFinders({ peopleWithId, entries }: Pick<IndexedVault, 'peopleWithId' | 'entries'>) {
  const findListed = (known: readonly string[], id: string) =>
    known.find(
      other => memberId(other) !== memberId(id) && personKey(entries(other).at(-1)?.listedId ?? '') === personKey(id),
    )
  return {
    personListedAs: (id: string) => findListed(peopleWithId(id), id),
    spelling(id: string): string {
      const known = peopleWithId(id)
      const spelled = findSpelling(known, id)
      return known.includes(spelled) ? spelled : (findListed(known, id) ?? id)
    },
  }
}
