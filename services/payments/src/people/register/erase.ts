import type { Store } from '@nexus/runtime/database/sqlite'
import { eraseNotes } from '../../accounts/privacy.ts'
import { personKey } from '../../formats/same-person.ts'
import { erasePayouts } from '../../payouts/record.ts'
import { applicationsOf } from '../../policies/applications.ts'
import { eraseCorrespondence } from '../../policies/farmer/correspondence.ts'
import { erasePolicies } from '../../policies/privacy.ts'
import { personal } from '../../store/encryption/personal.ts'
import { attempt } from '../../store/ledger.ts'
import { eraseNameChecks } from '../../transfers/records.ts'
import { eraseRowChanges } from '../lists/row-changes.ts'
import { erasePayeeRecords } from '../payees/privacy.ts'
import { eraseScreenings } from '../sanctions/records.ts'
import type { KeptEntry, OpenVault } from '../vault/types.ts'
import { toScreenable } from './checks.ts'
import { eraseEntry, readEntries } from './entries.ts'
import { readScope } from './identity.ts'

export interface ErasedPerson {
  entries: number
  /** Her payments in lists. They go with their whole payout, or the list could pay her again. */
  inLists: number
}

export interface Erasure {
  isTrial: boolean
  /** Removes deleted rows from the ledger's file. */
  scrub(): void
}

/** @returns how many payments in lists she keeps */
function eraseInLedger(store: Store, vault: OpenVault, person: string, entries: readonly KeptEntry[]): number {
  eraseNotes(store, person, entries)
  if (readEntries(store, person).length <= entries.length) eraseCorrespondence({ store, vault }, person, entries)
  erasePayouts(store, person)
  // An uploaded file cannot lose one row, so her cooperative's lists of members go whole.
  store.run("DELETE FROM desk_lists WHERE provider = '' AND purpose = ?", readScope(person))
  eraseRowChanges(store, person)
  for (const entry of entries) {
    eraseEntry(store, entry.payee)
    eraseScreenings(store, toScreenable(entry))
    eraseNameChecks(store, entry.to)
  }
  if (readEntries(store, person).length === 0) erasePolicies(store, person)
  return [...new Set(entries.map(({ to }) => to))]
    .flatMap(to =>
      store.all<{ person: string }>('SELECT person FROM payments WHERE destination = ?', personal(store, to)),
    )
    .filter(one => personKey(one.person) === personKey(person)).length
}

/** Erases people's accounts, checks and payouts on chain. The vault goes last: after a stop, the same call finds them again. */
export function eraseEntries(
  store: Store,
  vault: OpenVault,
  entries: readonly KeptEntry[],
  { isTrial, scrub }: Erasure,
): ErasedPerson {
  const people = [...Map.groupBy(entries, ({ person }) => person)]
  const inLists = attempt(store, isTrial, () => {
    for (const [person] of people) erasePayeeRecords(store, vault.recipientKey(person))
    return people.reduce((sum, [person, own]) => sum + eraseInLedger(store, vault, person, own), 0)
  })
  if (!isTrial && entries.length > 0) {
    scrub()
    for (const { payee } of entries) vault.remove(payee)
  }
  return { entries: entries.length, inLists }
}

/** Erases one person, even if she is owed money. */
export function eraseFromRegister(store: Store, vault: OpenVault, erasure: Erasure & { person: string }): ErasedPerson {
  const person = vault.personListedAs?.(erasure.person) ?? erasure.person
  const entries = vault.isOnBook ? vault.entries(person) : vault.all().filter(one => one.person === person)
  // Somebody whose row was refused is not in the vault.
  const rows = entries.length === 0 ? applicationsOf(store, { person }) : []
  if (rows.length === 0) return eraseEntries(store, vault, entries, erasure)
  attempt(store, erasure.isTrial, () => {
    eraseCorrespondence({ store, vault }, person, [])
    eraseRowChanges(store, person)
    erasePolicies(store, person)
  })
  if (!erasure.isTrial) erasure.scrub()
  return { entries: rows.length, inLists: 0 }
}
