import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Finding, MAX_FINDING_ROWS } from '../../formats/finding.ts'
import { personKey } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { eachPayment, importOf } from '../../store/ledger.ts'
import { isOtherName } from './identity.ts'

export interface Exclusion {
  number: number
  /** Empty for all purposes. */
  purpose: string
  person: string
  /** Empty if the ID alone counts. */
  name: string
  reason: string
  list: number | null
  excludedBy: string
  excludedAt: string
  endedBy: string | null
  endedAt: string | null
}

export interface ExclusionRequest {
  person: string
  name?: string
  purpose?: string
  reason: string
  list?: number
  by: string
  at: string
}

/** Keeps a person out of later lists and payouts. What is approved stays approved. @throws NexusError `no-reason` */
export function exclude(
  store: Store,
  { person, name = '', purpose = '', reason, list, by, at }: ExclusionRequest,
): void {
  if (reason.trim() === '') throw inputError('no-reason', 'say why this person is left out')
  store.run(
    'INSERT INTO exclusions (purpose, person, name, reason, list, excludedBy, excludedAt) VALUES (?, ?, ?, ?, ?, ?, ?)',
    purpose,
    personal(store, personKey(person)),
    personal(store, name),
    personal(store, reason),
    list ?? null,
    by,
    at,
  )
}

export function endExclusion(store: Store, number: number, by: string, at: string): void {
  store.run('UPDATE exclusions SET endedBy = ?, endedAt = ? WHERE number = ? AND endedAt IS NULL', by, at, number)
}

export const listExclusions = (store: Store): Exclusion[] =>
  store.all<Exclusion>('SELECT * FROM exclusions WHERE endedAt IS NULL ORDER BY number')

/**
 * @param ownList the upload that is being read: it knows itself which of its rows are left out
 * @returns a function that finds a person's exclusion, or null if nobody is excluded
 */
export function exclusionFinder(store: Store, purpose: string, ownList?: number) {
  const applying = listExclusions(store).filter(one => [purpose, ''].includes(one.purpose) && one.list !== ownList)
  if (applying.length === 0) return null
  const byPerson = Map.groupBy(applying, ({ person }) => person)
  return ({ person, name }: { person: string; name: string }): Exclusion | undefined =>
    byPerson.get(personKey(person))?.find(one => !isOtherName(one.name, name))
}

/** People of a waiting import who were left out of all payouts since it was made. */
export function exclusionFindings(store: Store, number: number): Finding[] {
  const find = importOf(store, number).approvedAt === null ? exclusionFinder(store, '') : null
  const rows = find
    ? [
        ...eachPayment(store, number, { columns: 'row, person, name' })
          .filter(find)
          .map(({ row }) => row),
      ]
    : []
  if (rows.length === 0) return []
  const text = 'The register leaves out people of this import, so it must be made again'
  return [{ check: 'register', text, problem: null, count: rows.length, rows: rows.slice(0, MAX_FINDING_ROWS) }]
}
