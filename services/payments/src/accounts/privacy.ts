/** Only an officer's note can name a person. Documents take her name from the vault each time. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainWords } from '../formats/letters.ts'
import { knownName } from '../people/register/identity.ts'
import type { KeptEntry } from '../people/vault/types.ts'
import { policiesOf } from '../policies/policies.ts'
import { personal } from '../store/encryption/personal.ts'

/** Without the country's code or a leading zero. */
const PHONE_DIGITS = 9

/** The notes on her policies, and those with her name, number or policy number. */
export function findPersonNotes(store: Store, person: string, entries: readonly KeptEntry[]) {
  const policies = policiesOf(store, person).map(({ number }) => number)
  const names = entries.map(entry => plainWords(knownName(entry))).filter(Boolean)
  const numbers = [...policies, ...entries.map(({ to }) => to.slice(-PHONE_DIGITS))].filter(Boolean)
  return store
    .all<{ number: number; month: string; policy: string; note: string }>(
      "SELECT number, month, policy, note FROM account_notes WHERE note <> ''",
    )
    .filter(({ policy, note }) => {
      const words = plainWords(note).split(' ')
      const isNamed = names.some(name => name.split(' ').every(word => words.includes(word)))
      return isNamed || policies.includes(policy) || numbers.some(number => note.replace(/[\s-]/g, '').includes(number))
    })
}

/** @returns a function that hides the receipt of an erased person's policy, which would lead to her phone. The seal covers it, so the book keeps it */
export function receiptMasker(store: Store): (policy: string, receipt: string) => string {
  const rows = store.all<{ number: string }>('SELECT number FROM policies WHERE person = ?', personal(store, ''))
  const erased = new Set(rows.map(({ number }) => number))
  return (policy, receipt) => (receipt && erased.has(policy) ? '(erased)' : receipt)
}

/** Call it before her policies are erased. */
export function eraseNotes(store: Store, person: string, entries: readonly KeptEntry[]): void {
  for (const { number } of findPersonNotes(store, person, entries))
    store.run("UPDATE account_notes SET note = '' WHERE number = ?", number)
}
