import type { Store } from '@nexus/runtime/sqlite'
import { eachPayment, type ImportRow } from '../ledger.ts'
import { indexByKey } from '../lists/key-index.ts'
import type { Person, Problem } from '../people.ts'
import { personKey } from '../same-person.ts'
import { readNewest } from './entries.ts'
import { exclusionFinder } from './exclusions.ts'
import { type Identity, isOtherName, isScoped, isStranger, knownName, STRANGER } from './identity.ts'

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
 * @returns a function of her place in the list
 */
export function findDifferences(store: Store, people: readonly Person[], purpose = ''): (place: number) => Difference {
  const found = new Uint8Array(people.length)
  const imports = store.all<ImportRow>(
    'SELECT number, importedAt FROM imports WHERE approvedAt IS NOT NULL AND purpose <> ? ORDER BY number',
    purpose,
  )
  const registered = readNewest(store)
  if (imports.length + registered.size > 0 && people.length > 0) {
    const findPlace = indexByKey(people, ({ person }) => personKey(person))
    const compare = (key: string, known: Identity) => {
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

/**
 * Compares people with the register and its exclusions. A stranger under a member's ID is held. Without a cooperative she is only counted: lists of
 * different purposes may each number their rows from 1.
 */
export function compareWithRegister(
  store: Store,
  people: readonly Person[],
  { purpose, list }: { purpose: string; list?: number | undefined },
): { differences: Differences; held: Problem[] } {
  const differenceAt = findDifferences(store, people, purpose)
  const findExclusion = exclusionFinder(store, purpose, list)
  const differences = noDifferences()
  const held: Problem[] = []
  for (const [place, person] of people.entries()) {
    const { row } = person
    const difference = differenceAt(place)
    const exclusion = findExclusion?.(person)
    differences[difference]++
    if (exclusion) {
      const problem = `left out by ${exclusion.excludedBy} on ${exclusion.excludedAt.slice(0, 10)}: an officer can end that on the page Register`
      held.push({ row, kind: 'left out', problem })
    } else if (difference === 'otherPerson' && isScoped(person.person))
      held.push({
        row,
        kind: 'duplicate',
        column: 'person',
        problem: `${STRANGER}: correct the ID, or spell the name as before`,
      })
  }
  return { differences, held }
}
