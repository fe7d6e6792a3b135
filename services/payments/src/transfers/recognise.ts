/**
 * INV-PAY-1 for lists without IDs. There a person's ID follows from her number, so a corrected number looks like a new person. This
 * finds the payments that such a row has under her earlier number, and holds the row where nobody can tell.
 */
import { readPhone } from '@nexus/kit/destination'
import { isPlaceholder } from '@nexus/kit/tables/words'
import type { Store } from '@nexus/runtime/database/sqlite'
import { plainWords } from '../formats/letters.ts'
import { personKey, phoneId, targetKey } from '../formats/same-person.ts'
import { isBank, type Template } from '../formats/template.ts'
import { accountKey } from '../people/lists/fingerprints.ts'
import type { PeopleRead, Person } from '../people/lists/people.ts'
import type { Problem } from '../people/lists/problem.ts'
import { type ListSource, readSource } from '../people/lists/source.ts'
import { idMatcher, isOtherName, memberId, readScope } from '../people/register/identity.ts'
import { eachPayment, type ImportRow, type Payment } from '../store/ledger.ts'

export type Earlier = Pick<Payment, 'id' | 'import' | 'row' | 'person' | 'destination' | 'bank' | 'amount' | 'state'>
export const EARLIER_COLUMNS = 'id, import, row, person, destination, bank, amount, state'

export interface NewList extends PeopleRead {
  template: Template
  file: string
  source?: ListSource
  /** The upload on the web page that it comes from. */
  list?: number | undefined
  /** The IDs of held rows that are right. In a list without IDs, a row's number serves too. */
  confirmed?: readonly string[] | undefined
  /** Returns the numbers that each row had before an officer corrected it. */
  findFormerNumbers?(): ReadonlyMap<number, readonly string[]>
}

/** What one pass over the purpose's payments has found. A place is an index into the list's people. */
export interface Comparison {
  imports: readonly ImportRow[]
  /** The payments whose ID follows from a number, and is not in the list. They are oldest first. */
  absent: readonly Earlier[]
  /** The imports that have people of the list. */
  shared: ReadonlySet<number>
  hasOwnPayment(place: number): boolean
  isRefused(payment: Earlier): boolean
  byPerson(key: string): number
  byTarget(key: string): number
}

export interface Recognised {
  /** The place of each earlier ID. */
  places: Map<string, number>
  /** By place: the payment of somebody whom a new row may be. */
  namesakes: Map<number, Earlier>
}

/** Whether an ID was made from a phone number or an account. */
export const isNumberId = (person: string): boolean => /(?:^|::)(?:tel-\d{8,15}$|account-)/.test(person)

/** Whether a row has no ID but its own number. */
export const lacksId = ({ person, to }: Person): boolean =>
  isNumberId(person) && person.replaceAll('-', '').endsWith(accountKey(to.replace('+', '')))

/** Order, case and accents do not count. An added name does, because many people share two of three names. */
const nameKey = (name: string): string => (isPlaceholder(name) ? '' : plainWords(name).split(' ').sort().join(' '))

/** Returns a function that tells whether an officer has said that a row is a person of her own. */
export function confirmationFinder({ confirmed = [], template }: NewList): (person: Person) => boolean {
  const hasId = idMatcher(confirmed)
  const numbers = new Set(
    confirmed.map(text => {
      const number = isBank(template) ? undefined : readPhone(text, template.country)
      return accountKey(number && 'to' in number ? number.to : text)
    }),
  )
  return one => confirmed.length > 0 && (hasId(one.person) || (lacksId(one) && numbers.has(accountKey(one.to))))
}

const readName = (store: Store, { id }: Earlier): string =>
  store.get<Pick<Payment, 'name'>>('SELECT name FROM payments WHERE id = ?', id)?.name ?? ''

const canTakeId = (person: Person | undefined, payment: Earlier): person is Person =>
  person !== undefined &&
  lacksId(person) &&
  isNumberId(payment.person) &&
  readScope(person.person) === readScope(payment.person)

/** Finds the rows that are an earlier person for certain: by a number of hers, or because an officer has corrected her row. */
function followNumbers(store: Store, list: NewList, found: Comparison): Map<string, number> {
  const { people } = list
  const places = new Map<string, number>()
  if (found.absent.length === 0) return places
  const newestFirst = found.absent.toReversed()
  function follow(findPlace: (payment: Earlier) => number | undefined, isNameChecked: (payment: Earlier) => boolean) {
    for (const payment of newestFirst) {
      const place = places.has(payment.person) ? -1 : (findPlace(payment) ?? -1)
      const person = people[place]
      if (!canTakeId(person, payment) || (found.hasOwnPayment(place) && found.isRefused(payment))) continue
      if (!isNameChecked(payment) || !isOtherName(readName(store, payment), person.name))
        places.set(payment.person, place)
    }
  }
  // A refused number may have been somebody else's.
  follow(({ destination, bank }) => found.byTarget(targetKey(destination, bank)), found.isRefused)
  const ofUpload = new Set(
    store
      .all<{ import: number }>('SELECT import FROM desk_imports WHERE list = ?', list.list ?? 0)
      .map(one => one.import),
  )
  const former = list.findFormerNumbers?.() ?? new Map<number, string[]>()
  if (ofUpload.size + former.size === 0) return places
  const byRow = new Map(people.entries().map(([place, { row }]) => [row, place]))
  const byFormer = new Map(
    former.entries().flatMap(([row, numbers]) => numbers.map(number => [accountKey(number), byRow.get(row)] as const)),
  )
  follow(
    payment => (ofUpload.has(payment.import) ? byRow.get(payment.row) : undefined),
    () => false,
  )
  follow(
    ({ destination }) => byFormer.get(accountKey(destination)),
    () => true,
  )
  return places
}

/** Returns the last payments of those who have one of these names, and whom the list does not have under their ID or number. */
function findMissing(
  store: Store,
  list: NewList,
  found: Comparison,
  places: ReadonlyMap<string, number>,
  names: ReadonlyMap<string, unknown>,
): Map<string, Earlier[]> {
  const missing = new Map<string, Earlier[]>()
  const absent = new Map(found.absent.map(one => [one.id, one]))
  const numbers = new Set(found.imports.map(({ number }) => number))
  const replaced = new Set(
    store
      .all<Pick<Payment, 'import' | 'replaces'>>('SELECT import, replaces FROM payments WHERE replaces IS NOT NULL')
      .flatMap(one => (numbers.has(one.import) ? [one.replaces] : [])),
  )
  let ids: Set<string> | undefined
  function isListed(payment: Earlier, name: string): boolean {
    const { person, destination, bank } = payment
    const rows = [places.get(person), found.byPerson(personKey(person)), found.byTarget(targetKey(destination, bank))]
    const listed = rows.flatMap(place => list.people[place ?? -1] ?? [])
    if (listed.length > 0) return found.isRefused(payment) || listed.some(one => !isOtherName(name, one.name))
    // Her row can have a problem.
    if (list.problems.length === 0) return false
    ids ??= new Set(list.ids.values().map(memberId))
    return ids.has(memberId(person)) || ids.has(phoneId(destination))
  }
  for (const number of numbers)
    for (const { id, name } of eachPayment(store, number, { columns: 'row, id, name' })) {
      const key = nameKey(name)
      if (!names.has(key) || replaced.has(id)) continue
      const payment =
        absent.get(id) ?? (key && store.get<Earlier>(`SELECT ${EARLIER_COLUMNS} FROM payments WHERE id = ?`, id))
      if (payment && !isListed(payment, name)) missing.get(key)?.push(payment) ?? missing.set(key, [payment])
    }
  return missing
}

/** Returns a function that tells whether the list is a new version of one that had a payment's person. */
function versionFinder(store: Store, { file, source }: NewList, found: Comparison): (payment: Earlier) => boolean {
  const versions = new Set(found.shared)
  for (const { number, file: earlier } of found.imports)
    if (earlier === file && (readSource(store, number)?.sheet ?? null) === (source?.sheet ?? null)) versions.add(number)
  const people = new Set(found.absent.filter(one => versions.has(one.import)).map(({ person }) => person))
  return ({ person }) => people.has(person)
}

/**
 * A new row with the name of a missing person settles her refusal, and is held if she has a payment that stands. Rows without a name are
 * compared only with earlier versions of their own list.
 */
export function recognise(store: Store, list: NewList, found: Comparison): Recognised {
  const places = followNumbers(store, list, found)
  const namesakes = new Map<number, Earlier>()
  const followed = new Set(places.values())
  const fresh = Map.groupBy(
    list.people.entries().filter(([place]) => !found.hasOwnPayment(place) && !followed.has(place)),
    ([, { name }]) => nameKey(name),
  )
  if (fresh.size === 0) return { places, namesakes }
  const missing = findMissing(store, list, found, places, fresh)
  const isOfList = versionFinder(store, list, found)
  const isConfirmed = confirmationFinder(list)
  const hasOnlyCorrections = fresh.keys().every(name => name !== '' && missing.has(name))
  for (const [name, all] of missing) {
    const payments = name === '' ? all.filter(isOfList) : all
    const rows = fresh.get(name) ?? []
    const isSettled = (payment: Earlier) =>
      found.isRefused(payment) && canTakeId(rows[0]?.[1], payment) && (hasOnlyCorrections || isOfList(payment))
    const doubts = payments.filter(one => !isSettled(one))
    // Two IDs of their own tell namesakes apart.
    const withoutId = doubts.find(one => isNumberId(one.person))
    const refusals = new Map(payments.filter(isSettled).map(one => [one.row, one]))
    const open = rows.filter(([place, person]) => {
      const doubt = lacksId(person) ? doubts[0] : withoutId
      if (doubt) namesakes.set(place, doubt)
      if (doubt || !lacksId(person) || isConfirmed(person)) return false
      const own = refusals.get(person.row)
      if (own) places.set(own.person, place)
      return !refusals.delete(person.row)
    })
    // Namesakes who have moved to other rows settle the refusals in order. Each is paid once, whichever she gets.
    const left = refusals.values()
    for (const [place] of name === '' ? [] : open) {
      const { value: refusal } = left.next()
      if (refusal) places.set(refusal.person, place)
    }
  }
  return { places, namesakes }
}

export function describeNamesake(person: Person, { row, import: number, state }: Earlier): Problem {
  const where = `row ${row} of import ${number} (${state})`
  const doubt =
    nameKey(person.name) === ''
      ? `this may be a new number of the person in ${where}, who is missing from this list`
      : `the person in ${where} has this name, and another number`
  const advice = state === 'refused' ? 'correct her number in that list' : 'leave this row out'
  return {
    row: person.row,
    kind: 'duplicate',
    column: 'person',
    problem: `${doubt}. If it is she, ${advice}${lacksId(person) ? ". The row's phone number or account serves as its ID" : ''}`,
    remedies: [{ name: 'confirmId', value: true, when: 'it is somebody else' }],
  }
}
