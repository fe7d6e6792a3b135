/** One person in several books, and which of them has her present payee. */

import { readVoucherAccount } from '../../formats/cash/account.ts'
import { isPhoneId, ussdId } from '../../policies/premiums/person.ts'
import { type Identity, insuredName, isStranger, ownEntries } from '../register/identity.ts'
import type { IndexedVault, KeptEntry } from '../vault/types.ts'
import type { OtherBook, OtherBookReader } from './open.ts'

export interface PersonRecord<B extends OtherBookReader = OtherBookReader> {
  book: B
  person: string
  /** Oldest first. A cash voucher is no number. */
  entries: KeptEntry[]
  newest: KeptEntry
}

export function readRecord<B extends OtherBookReader>(book: B, person: string): PersonRecord<B> | undefined {
  const entries = book.buyers.entries(person).filter(({ to }) => !readVoucherAccount(to))
  const newest = entries.at(-1)
  return newest && { book, person, entries, newest }
}

/** Two lists can give one ID to different people. So it takes a number, name or national ID as well. */
export function isSameHolder(first: readonly Identity[], second: readonly Identity[]): boolean {
  const [a, b] = [ownEntries(first), ownEntries(second)]
  if (a.some(one => b.some(other => one.to === other.to))) return true
  const summarise = (entries: readonly Identity[]): Identity => ({
    name: insuredName(entries),
    to: entries.at(-1)?.to ?? '',
    nationalId: entries.at(-1)?.nationalId,
  })
  const [one, other] = [summarise(a), summarise(b)]
  return !isStranger(one, other) && Boolean((one.name && other.name) || (one.nationalId && other.nationalId))
}

/** Why a newcomer's row needs an officer: if she is the other book's holder of her ID, that book would go on paying her old number. */
export function findDoubt(other: OtherBook, person: string, listed: Identity): string | undefined {
  const record = readRecord(other, other.buyers.spelling(person))
  if (!record || isSameHolder([listed], record.entries)) return undefined
  return `the book of generation ${other.generation} has this ID at another number, and no name shows that it is the same person (if it is, change her number there first)`
}

/** An ID as another vault has it. That of a buyer by USSD follows from her number and the vault's key. */
export function translateId(
  from: IndexedVault,
  to: IndexedVault,
  person: string,
  entries: readonly Identity[],
): string {
  const spelled = to.spelling(person)
  const listedId = isPhoneId(person) && from.entries(person).at(-1)?.listedId
  if (listedId && to.entries(spelled).length === 0) return to.spelling(listedId)
  const enrolledAt = entries.find(entry => ussdId(from, entry.to) === person)?.to
  return enrolledAt === undefined || to.entries(spelled).length > 0 ? spelled : ussdId(to, enrolledAt)
}

/** Her records in those of the books that have her. */
export const findRecords = <B extends OtherBookReader>(
  { book, person, entries }: PersonRecord,
  books: readonly B[],
): PersonRecord<B>[] =>
  books
    .flatMap(other => readRecord(other, translateId(book.buyers, other.buyers, person, entries)) ?? [])
    .filter(record => isSameHolder(entries, record.entries))

/** The same for all entries that pay the same person at the same number. */
export const targetOf = ({ to, name, isHeir }: Identity): string => (isHeir ? `${to} ${name}` : to)

const hasHad = ({ entries }: PersonRecord, entry: KeptEntry) => entries.some(one => targetOf(one) === targetOf(entry))

/** A sale renews the time of an entry. So a book that has never had the other's payee cannot have replaced it, whatever its time. */
const isBehind = (one: PersonRecord, other: PersonRecord): boolean =>
  !hasHad(one, other.newest) && (hasHad(other, one.newest) || Boolean(other.newest.isHeir && !one.newest.isHeir))

/** The last change counts. Every bridge finds the same one. */
export function findPresentPayee(own: PersonRecord, others: readonly PersonRecord[]): KeptEntry {
  const all = [own, ...others]
  const order = (entry: KeptEntry) => `${entry.at} ${targetOf(entry)}`
  const current = all.filter(one => !all.some(other => isBehind(one, other)))
  return (current.length > 0 ? current : all).map(one => one.newest).reduce((a, b) => (order(b) > order(a) ? b : a))
}
