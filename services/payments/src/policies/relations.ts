/** Which policies are a buyer's, under whatever ID. Every lookup uses an index. */

import { insuredName, isOtherName, ownEntries } from '../people/register/identity.ts'
import { personal } from '../store/encryption/personal.ts'
import { findPolicies, type Policy, policiesOf } from './policies.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { deriveRecipientId, isRegistered, phoneKeyOf } from './premiums/person.ts'
import type { Buyer } from './premiums/sales-request.ts'

/** Her ID is spelled as in the vault, and her number is in E.164. */
export type Applicant = Omit<Buyer, 'sumAmount'>

export interface Relations {
  /** Under her ID. */
  own: Policy[]
  /** The other IDs at her number. An heir's number is not the insured's. */
  neighbours: string[]
  /** Of other IDs at her number, unless an officer has confirmed that those are other people. */
  atPhone: Policy[]
  /** Of other IDs with her national ID. */
  withNationalId: Policy[]
  /** Those of them whose name does not contradict hers. */
  twins: Policy[]
  /** All that count as hers. */
  hers: Policy[]
}

const unique = (policies: readonly Policy[]) => [...new Map(policies.map(one => [one.number, one])).values()]

export const findNationalId = ({ buyers }: SellerDeps, { person, nationalId }: Applicant): string =>
  nationalId || ownEntries(buyers.entries(person)).findLast(entry => entry.nationalId)?.nationalId || ''

export function findRelations(deps: SellerDeps, applicant: Applicant): Relations {
  const { store, buyers } = deps
  const { person, phone } = applicant
  const own = findPolicies(store, 'recipientId = ?', deriveRecipientId(deps, person))
  const others = (policies: Policy[]) =>
    unique(policies).filter(one => !own.some(({ number }) => number === one.number))
  const nameOf = (id: string) => insuredName(buyers.entries(id))
  const name = applicant.name || nameOf(person)
  const nationalId = findNationalId(deps, applicant)
  const neighbours = buyers.peopleAt(phone).filter(id => id !== person && !buyers.entries(id).at(-1)?.isHeir)

  const wasConfirmed = (id: string) =>
    buyers.entries(id).at(-1)?.isConfirmed || policiesOf(store, id).some(({ confirmedBy }) => confirmedBy)
  function isOtherPerson(policy: Policy): boolean {
    if (!isRegistered(person) || policy.person === person) return false
    if (!applicant.isConfirmed && !wasConfirmed(person) && !wasConfirmed(policy.person)) return false
    if (nationalId && policy.nationalId) return nationalId !== policy.nationalId
    const otherName = nameOf(policy.person)
    return !name || !otherName || isOtherName(name, otherName)
  }
  const soldAtPhone = "number IN (SELECT policy FROM sales WHERE phoneKey = ? AND cause = '')"
  const atPhone = others([
    ...[person, ...neighbours].flatMap(id => policiesOf(store, id)),
    ...findPolicies(store, soldAtPhone, phoneKeyOf(buyers, phone)),
  ]).filter(policy => !isOtherPerson(policy))
  const withNationalId = nationalId ? others(findPolicies(store, 'nationalId = ?', personal(store, nationalId))) : []
  const twins = withNationalId.filter(policy => !isOtherName(name, nameOf(policy.person)))
  return { own, neighbours, atPhone, withNationalId, twins, hers: unique([...own, ...atPhone, ...twins]) }
}
