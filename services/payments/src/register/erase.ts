import type { Store } from '@nexus/runtime/sqlite'
import type { Vault } from '../fiat-bridge/vault.ts'
import { attempt } from '../ledger.ts'
import { erasePayouts } from '../payouts/record.ts'
import { personal } from '../personal.ts'
import { eraseNameChecks } from '../records.ts'
import { personKey } from '../same-person.ts'
import { eraseScreenings } from '../sanctions/records.ts'
import { toScreenable } from './checks.ts'

export interface ErasedPerson {
  entries: number
  /** Her payments in lists. They go with their whole payout, or the list could pay her again. */
  inLists: number
}

/**
 * Erases a person's account, checks and payouts on chain, even if she is owed money. The vault goes last: after a stop, the same call finds her again.
 * @param erasure.scrub removes deleted rows from the ledger's file
 */
export function eraseFromRegister(
  store: Store,
  vault: Vault,
  { person, isTrial, scrub }: { person: string; isTrial: boolean; scrub(): void },
): ErasedPerson {
  const entries = vault.all().filter(one => one.person === person)
  if (entries.length === 0) return { entries: 0, inLists: 0 }
  const inLists = attempt(store, isTrial, () => {
    erasePayouts(store, person)
    const kept = [...new Set(entries.map(({ to }) => to))]
      .flatMap(to =>
        store.all<{ person: string }>('SELECT person FROM payments WHERE destination = ?', personal(store, to)),
      )
      .filter(one => personKey(one.person) === personKey(person))
    for (const entry of entries) {
      eraseScreenings(store, toScreenable(entry))
      eraseNameChecks(store, entry.to)
    }
    return kept.length
  })
  if (!isTrial) {
    scrub()
    vault.erase(person)
  }
  return { entries: entries.length, inLists }
}
