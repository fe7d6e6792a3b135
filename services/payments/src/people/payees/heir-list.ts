import { NexusError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Person } from '../lists/people.ts'
import { noDifferences } from '../register/compare.ts'
import type { Enrolled, Enrolment } from '../register/enrol.ts'
import type { OpenVault } from '../vault/types.ts'
import { type Heir, nameHeir, requireValidHeir } from './deaths.ts'

function toHeir({
  row: _row,
  person: _person,
  amount: _amount,
  place: _place,
  nationalId: _id,
  listedName,
  ...details
}: Person): Heir {
  return { ...details, name: details.name || listedName || '' }
}

/** Names the heirs of a list, in which each has the ID of the deceased. */
export async function enrolHeirs(
  store: Store,
  vault: OpenVault,
  { people, consent, by, now, isTrial }: Enrolment,
): Promise<Enrolled> {
  const done: Enrolled = { people: [], held: [], differences: noDifferences() }
  for (const listed of people) {
    const { row } = listed
    const person = vault.personListedAs?.(listed.person) ?? listed.person
    const heir = toHeir(listed)
    try {
      requireValidHeir(store, vault, person, heir)
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      done.held.push({ row, kind: 'left out', problem: error.message })
      continue
    }
    if (!isTrial) await nameHeir(store, vault, { person, heir, consent, by, at: now() })
    done.people.push(listed)
  }
  return done
}
