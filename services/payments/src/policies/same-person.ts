/** A held row can be about somebody whom the book has under another ID, such as from a list without IDs. */
import { insuredName, isOtherName } from '../people/register/identity.ts'
import type { IndexedVault } from '../people/vault/types.ts'
import type { Application } from './applications.ts'
import { isPhoneId } from './premiums/person.ts'

export interface Match {
  person: string
  name: string
  /** No list has given her an ID yet. */
  lacksId: boolean
  /** Neither her name nor her national ID contradicts the row. */
  agrees: boolean
}

/** The one person at a held row's number whom it can mean. An ID that has its own entries is never merged. */
export function findMatch(vault: IndexedVault, row: Application): Match | undefined {
  if (row.status !== 'held' || vault.entries(vault.spelling(row.person)).length > 0) return undefined
  const [only, other] = vault.peopleAt(row.phone).flatMap(person => {
    const entries = vault.entries(person)
    const entry = entries.at(-1)
    if (!entry || entry.isHeir) return []
    const name = insuredName(entries)
    const lacksId = isPhoneId(person) && !entry.listedId
    const hasOtherId = row.nationalId && entry.nationalId && row.nationalId !== entry.nationalId
    const agrees = !hasOtherId && !isOtherName(name, row.name)
    return lacksId || agrees ? [{ person, name, lacksId, agrees }] : []
  })
  return other ? undefined : only
}

/** Gives her the row's ID and name where she has none. Her account and her payee's hash stay. */
export function keepIdentity(vault: IndexedVault, person: string, row: Application): void {
  const entries = vault.entries(person)
  const newest = entries.at(-1)
  const known = newest && vault.get(newest.payee)
  if (!known) return
  vault.addSync({
    ...known,
    ...(isPhoneId(person) && !isPhoneId(row.person) && { listedId: known.listedId ?? row.person }),
    ...(!insuredName(entries) && row.name && { listedName: row.name }),
  })
}
