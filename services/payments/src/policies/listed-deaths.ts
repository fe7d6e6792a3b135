import type { Store } from '@nexus/runtime/database/sqlite'
import { isBank, type Template } from '../formats/template.ts'
import type { ProblemRow } from '../people/lists/people.ts'
import type { IndexedVault } from '../people/vault/vault.ts'
import { isEncrypted } from '../store/encryption/personal.ts'
import { keepRefusal } from './refusals.ts'

interface ImportedList {
  rows: ReadonlyMap<number, ProblemRow>
  template: Template
  consent: string
  by: string
}

/** Holds the payouts of registered people whom an imported list has as deceased, as a sold list does. Safe to repeat. */
export function holdListedDeaths(
  store: Store,
  vault: IndexedVault,
  { rows, template, consent, by }: ImportedList,
): void {
  if (!isEncrypted(store)) return // a ledger in plain text gets nobody of the vault
  const country = isBank(template) ? '' : template.country
  const deps = { store, buyers: vault, clock: { nowMs: Date.now }, country, currency: template.currency }
  const refusal = {
    sumAmount: 0n,
    reason: 'deceased',
    problem: 'an imported list has this person as deceased',
  } as const
  for (const { status, ...row } of rows.values())
    if (status === 'deceased' && vault.entries(vault.spelling(row.person)).length > 0)
      keepRefusal(deps, { consent, by }, { ...row, ...refusal })
}
