import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey } from '../../formats/same-person.ts'
import { eachPayment, type ImportRow } from '../../store/ledger.ts'
import { indexByKey } from '../lists/key-index.ts'
import type { Person } from '../lists/people.ts'
import type { Problem } from '../lists/problem.ts'
import { deceasedFinder } from '../payees/deaths.ts'
import { readNewest } from './entries.ts'
import { exclusionFinder } from './exclusions.ts'
import {
  type Identity,
  idMatcher,
  isOtherName,
  isScoped,
  isStranger,
  knownName,
  OTHERS_NUMBER,
  readScope,
  STRANGER,
} from './identity.ts'

/** A row that has kept the ID of an earlier number also has `listedId`, which follows from its number now. */
export type Listed = Person & { listedId?: string }

const DIFFERENCES = ['new', 'same', 'otherNumber', 'otherName', 'otherPerson'] as const
type Difference = (typeof DIFFERENCES)[number]
/** How many rows of a list differ from the register in each way. */
export type Differences = Record<Difference, number>

export const noDifferences = (): Differences => ({ new: 0, same: 0, otherNumber: 0, otherName: 0, otherPerson: 0 })

export function compareIdentity(known: Identity | undefined, listed: Identity): Difference {
  if (!known) return 'new'
  if (isStranger(known, listed)) return 'otherPerson'
  if (known.to !== listed.to) return 'otherNumber'
  return isOtherName(knownName(known), knownName(listed)) ? 'otherName' : 'same'
}

const WORDS: Record<Difference, string> = {
  new: 'new',
  same: 'unchanged',
  otherNumber: 'with another number',
  otherName: 'with another name',
  otherPerson: 'with the ID of somebody else',
}

/** Null if no known person has changed. */
export function differencesText(counts: Differences): string | null {
  if (counts.otherNumber + counts.otherName + counts.otherPerson === 0) return null
  const parts = DIFFERENCES.filter(kind => counts[kind] > 0).map(
    kind => `${counts[kind].toLocaleString('en')} ${WORDS[kind]}`,
  )
  return `Compared with the register: ${parts.join(', ')}`
}

/**
 * How each person differs from her newest name and number: those of an approved payment, or of her account on chain.
 * @param purpose its own payments do not count
 * @param visit sees each known name and number, a person's newest last
 * @returns a function of her place in the list
 */
export function findDifferences(
  store: Store,
  people: readonly Person[],
  purpose = '',
  visit?: (key: string, known: Identity) => void,
): (place: number) => Difference {
  const found = new Uint8Array(people.length)
  const imports = store.all<ImportRow>(
    'SELECT number, importedAt FROM imports WHERE approvedAt IS NOT NULL AND purpose <> ? ORDER BY number',
    purpose,
  )
  const registered = readNewest(store)
  if (imports.length + registered.size > 0 && people.length > 0) {
    const findPlace = indexByKey(people, ({ person }) => personKey(person))
    const compare = (key: string, known: Identity) => {
      visit?.(key, known)
      const place = findPlace(key)
      const listed = people[place]
      if (listed) found[place] = DIFFERENCES.indexOf(compareIdentity(known, listed))
    }
    for (const [key, known] of registered) compare(key, known)
    for (const { number, importedAt } of imports)
      for (const { person, name, destination } of eachPayment(store, number, {
        columns: 'row, person, name, destination',
      })) {
        const key = personKey(person)
        if (importedAt >= (registered.get(key)?.at ?? '')) compare(key, { name, to: destination })
      }
  }
  return place => DIFFERENCES[found[place] ?? 0] ?? 'new'
}

/** Finds the rows whose number another member of their cooperative has. */
function numberWatcher(people: readonly Person[]) {
  const findPlace = indexByKey(people, ({ to }) => to)
  const rows = new Map<string, number>()
  function visit(key: string, { to }: Identity): void {
    const listed = people[findPlace(to)]
    if (listed && listed.person !== key && readScope(listed.person) === readScope(key)) rows.set(key, listed.row)
    else rows.delete(key)
  }
  return { visit, rows }
}

/**
 * Compares people with the register and its exclusions. A stranger under a member's ID or number is held. Without a cooperative she is only counted: lists of
 * different purposes may each number their rows from 1.
 */
export function compareWithRegister(
  store: Store,
  people: readonly Listed[],
  {
    purpose,
    list,
    confirmed = [],
  }: { purpose: string; list?: number | undefined; confirmed?: readonly string[] | undefined },
): { differences: Differences; held: Problem[] } {
  const watcher = people.some(({ person }) => isScoped(person)) ? numberWatcher(people) : undefined
  const differenceAt = findDifferences(store, people, purpose, watcher?.visit)
  const taken = new Set(watcher?.rows.values())
  const isConfirmed = idMatcher(confirmed)
  const findExclusion = exclusionFinder(store, purpose, list)
  const isDeceased = deceasedFinder(store)
  const differences = noDifferences()
  const held: Problem[] = []
  for (const [place, person] of people.entries()) {
    const { row } = person
    const difference = differenceAt(place)
    const asListed = person.listedId === undefined ? undefined : { ...person, person: person.listedId }
    const exclusion = findExclusion?.(person) ?? (asListed && findExclusion?.(asListed))
    differences[difference]++
    if (exclusion) {
      const problem = `left out by ${exclusion.excludedBy} on ${exclusion.excludedAt.slice(0, 10)}: an officer can end that on the page Register`
      held.push({ row, kind: 'left out', problem })
    } else if (isDeceased(person) || (asListed && isDeceased(asListed)))
      held.push({
        row,
        kind: 'left out',
        problem: 'this person is recorded as deceased: list the heir, or undo the death',
      })
    else if (difference === 'otherPerson' && isScoped(person.person))
      held.push({
        row,
        kind: 'duplicate',
        column: 'person',
        problem: `${STRANGER}: correct the ID, or spell the name as before`,
      })
    else if (taken.has(row) && (difference === 'new' || difference === 'otherNumber') && !isConfirmed(person.person))
      held.push({
        row,
        kind: 'duplicate',
        column: 'person',
        problem: `${OTHERS_NUMBER}: correct the ID or the number`,
        remedies: [{ name: 'confirmId', value: true, when: 'both are right' }],
      })
  }
  return { differences, held }
}
