import type { Remedy } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { personKey, targetKey } from '../../formats/same-person.ts'
import { indexByKey } from '../lists/key-index.ts'
import type { Person } from '../lists/people.ts'
import type { Problem } from '../lists/problem.ts'
import { openOtherBooks } from '../other-books/open.ts'
import { findDoubt } from '../other-books/records.ts'
import { findDeath } from '../payees/deaths.ts'
import type { OpenVault, VaultEntry } from '../vault/types.ts'
import { compareIdentity, type Differences, findDifferences, noDifferences } from './compare.ts'
import {
  hasCollision,
  idMatcher,
  insuredName,
  isScoped,
  memberId,
  OTHERS_NUMBER,
  OWN_IDS,
  readScope,
  STRANGER,
  shownId,
} from './identity.ts'
import { syncRegister } from './sync.ts'

export interface Enrolment {
  people: readonly Person[]
  consent: string
  by: string
  now(): string
  /** IDs that belong to the person in this list, whoever had them before. */
  confirmed?: readonly string[] | undefined
  isTrial?: boolean | undefined
}

export interface Enrolled {
  people: Person[]
  held: Problem[]
  differences: Differences
}

type Doubt = Pick<Problem, 'problem' | 'remedies'>

/** Returns a problem that the officer can overrule. @param when the case in which she should */
const confirmable = (problem: string, when: string, ...others: Remedy[]): Doubt => ({
  problem,
  remedies: [...others, { name: 'confirmId', value: true, when }],
})

/**
 * Gives people an account on chain, or corrects their number. The account follows from the ID as typed, so a row that would redirect another person's
 * payouts is held, and nobody is merged.
 * @param store the programme's ledger, if it has one
 */
export async function enrol(vault: OpenVault, request: Enrolment, store?: Store): Promise<Enrolled> {
  if (store && !request.isTrial) await syncRegister(store, vault)
  const people = request.people.map(one => {
    const person = vault.personListedAs?.(one.person)
    return person ? { ...one, person } : one
  })
  const differenceAt = store && findDifferences(store, people)
  const confirmed = idMatcher(request.confirmed ?? [])
  const findClash = clashFinder(vault, people)
  const byMember = Map.groupBy(vault.people(), memberId)
  const otherBooks = openOtherBooks(vault)
  const done: Enrolled = { people: [], held: [], differences: noDifferences() }
  for (const [place, listed] of people.entries()) {
    const { person, row } = listed
    const entries = vault.entries(person)
    const last = entries.at(-1)
    if (last && (last.isHeir || (store && findDeath(store, vault, person)))) {
      done.held.push({
        row,
        kind: 'left out',
        problem: 'this person is recorded as deceased: name an heir, or undo the death',
      })
      continue
    }
    const difference = last
      ? compareIdentity({ name: insuredName(entries), to: last.to, nationalId: last.nationalId }, listed)
      : (differenceAt?.(place) ?? 'new')
    const isConfirmed = confirmed(person) || confirmed(shownId(entries, person))
    const isTwin = (other: string) =>
      (isScoped(other) || isScoped(person)) && vault.entries(other).at(-1)?.to === listed.to
    const doubt = !last && otherBooks.map(other => findDoubt(other, person, listed)).find(Boolean)
    const twin = last ? undefined : byMember.get(memberId(person))?.find(isTwin)
    let problem: Doubt | undefined
    if ((difference === 'otherPerson' && (last || isScoped(person))) || hasCollision(entries))
      problem = confirmable(STRANGER, "the ID and its payouts are this person's", OWN_IDS)
    else if (twin !== undefined)
      problem = confirmable(
        'this ID and number are registered under another cooperative, or under none',
        'she is to have a second account',
        { name: 'earlierCooperative', value: readScope(twin) },
      )
    else if (doubt) problem = confirmable(doubt, 'this is somebody else')
    else {
      const clash = findClash(listed, last)
      if (clash) problem = confirmable(`${clash}: correct the list`, 'it is right')
    }
    done.differences[difference]++
    if (problem !== undefined && !isConfirmed) {
      done.held.push({ row, kind: 'duplicate', column: 'person', ...problem })
      continue
    }
    done.people.push(listed)
    const entry = toEntry(listed, request)
    if (problem !== undefined) entry.isConfirmed = true
    if (!request.isTrial) await vault.add(entry)
  }
  if (store && !request.isTrial) await syncRegister(store, vault)
  return done
}

/** A renumbered list gives each ID another person's number, and without names nothing else shows it. It judges by the vault as it was before the list. */
function clashFinder(vault: OpenVault, people: readonly Person[]) {
  const keyOf = ({ to, bank }: Pick<Person, 'to' | 'bank'>) => targetKey(to, bank)
  const owners = new Map<string, string[]>()
  for (const person of vault.people()) {
    const last = vault.entries(person).at(-1)
    if (last) owners.set(keyOf(last), [...(owners.get(keyOf(last)) ?? []), personKey(person)])
  }
  const findPlace = indexByKey(people, keyOf)
  const repeated = Map.groupBy(
    people.filter((one, place) => findPlace(keyOf(one)) !== place),
    keyOf,
  )
  return (listed: Person, last: VaultEntry | undefined): string | undefined => {
    const key = keyOf(listed)
    if (last && keyOf(last) === key) return undefined
    const twin = [people[findPlace(key)], repeated.get(key)?.[0]].find(one => one && one.row !== listed.row)
    const where = twin ? ` (see row ${twin.row})` : ''
    if (owners.get(key)?.some(owner => owner !== personKey(listed.person))) return `${OTHERS_NUMBER}${where}`
    if (twin) return `another row has the same number${where}`
    const taker = last && people[findPlace(keyOf(last))]
    if (!taker || owners.get(keyOf(taker))?.includes(personKey(taker.person))) return undefined
    return `row ${taker.row} has this person's number under another ID`
  }
}

function toEntry(listed: Person, { consent, by, now }: Enrolment): Omit<VaultEntry, 'salt'> {
  const { person, name, to, bank, town = '', country = '' } = listed
  const entry: Omit<VaultEntry, 'salt'> = { person, name, to, bank, town, country, consent, by, at: now() }
  for (const detail of [
    'phone',
    'language',
    'birthDate',
    'nationality',
    'listedName',
    'nationalId',
    'place',
    'verification',
  ] as const) {
    const value = listed[detail]
    if (value) entry[detail] = value
  }
  return entry
}
