import { findDeath } from '../people/payees/deaths.ts'
import { insuredName } from '../people/register/identity.ts'
import { applicationsNaming } from './applications.ts'
import type { SellerDeps } from './premiums/deps.ts'
import type { Sale } from './premiums/sale-types.ts'
import type { Objection, Reason } from './reasons.ts'

type MemberDeps = Pick<SellerDeps, 'store' | 'buyers'>

export const isDeparture = (reason: Reason): boolean => reason === 'deceased' || reason === 'withdrawn'

/** Why a person can buy nothing. What only a list says of her counts until an officer confirms her, or dismisses that row. */
export function whyInactive({ store, buyers }: MemberDeps, person: string, name?: string): Objection | null {
  if (person === '') return null
  if (findDeath(store, buyers, person))
    return { reason: 'deceased', problem: 'the register has this person as deceased: if that is wrong, undo it first' }
  const entries = buyers.entries(person)
  const newest = entries.at(-1)
  if (newest && buyers.get(newest.payee)?.isExcluded)
    return {
      reason: 'left-out',
      problem: 'the register leaves this person out, so she would get no payout: an officer can end that on the desk',
    }
  const listed = applicationsNaming(store, person, name || insuredName(entries)).find(row => isDeparture(row.reason))
  return listed ? { reason: listed.reason, problem: `a list has this person as ${listed.reason}`, isHeld: true } : null
}

/** She can die or leave while her sale is under way. */
export const whyBuyerLeft = (deps: MemberDeps, { payee }: Sale): Objection | null =>
  whyInactive(deps, deps.buyers.get(payee)?.person ?? '')
