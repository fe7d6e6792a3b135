import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { personKey } from '../../formats/same-person.ts'
import { eachPayment, type ImportRow } from '../../store/ledger.ts'
import type { Vault } from '../vault/types.ts'
import { eachEntry } from './entries.ts'
import type { Exclusion } from './exclusions.ts'
import { knownName, memberId } from './identity.ts'

export interface RegisterEvent {
  at: string
  by: string
  person: string
  name: string
  /** Empty for an exclusion. */
  to: string
  what: string
}

/** All that the register has of an ID, oldest first. A member's own number finds her in each cooperative. */
export function readHistory(store: Store, vault: Vault | undefined, id: string): RegisterEvent[] {
  const key = personKey(id)
  const isWanted = ({ person, listedId = person }: { person: string; listedId?: string }) =>
    [person, listedId].some(one => personKey(one) === key || memberId(one) === key)
  const events: RegisterEvent[] = []
  const entries = [...eachEntry(store).filter(isWanted), ...(vault?.all().filter(isWanted) ?? [])]
  for (const entry of new Map(entries.map(one => [one.payee, one])).values())
    events.push({
      at: entry.at,
      by: entry.by,
      person: entry.person,
      name: knownName(entry),
      to: entry.to,
      what: entry.isHeir ? 'named as heir' : 'registered for payouts on chain',
    })
  const columns = 'row, person, name, destination, amount, state'
  for (const one of store.all<ImportRow>('SELECT * FROM imports WHERE isReplaced = 0'))
    for (const { person, name, destination, amount, state } of eachPayment(store, one.number, { columns }).filter(
      isWanted,
    )) {
      const what = `${one.purpose}, import ${one.number}: ${moneyText(BigInt(amount), one.currency)}, ${state}`
      events.push({ at: one.importedAt, by: one.importedBy, person, name, to: destination, what })
    }
  for (const one of store.all<Exclusion>('SELECT * FROM exclusions').filter(isWanted)) {
    const { person, name } = one
    events.push({
      at: one.excludedAt,
      by: one.excludedBy,
      person,
      name,
      to: '',
      what: `left out of ${one.purpose || 'all payouts'}: ${one.reason}`,
    })
    if (one.endedAt)
      events.push({ at: one.endedAt, by: one.endedBy ?? '', person, name, to: '', what: 'included again' })
  }
  return events.sort((a, b) => a.at.localeCompare(b.at))
}
