/** Keeps the rows that got no sale, and drops them once their people are admitted. */

import { readPhone } from '@nexus/kit/destination'
import { plainWords } from '../formats/letters.ts'
import { isOtherName, readScope } from '../people/register/identity.ts'
import { bookNowMs } from '../store/calendar.ts'
import {
  type Application,
  applicationsOf,
  findApplications,
  removeApplication,
  saveApplication,
} from './applications.ts'
import { isDeparture } from './membership.ts'
import type { SellerDeps } from './premiums/deps.ts'
import type { Buyer, SalesRequest } from './premiums/sales-request.ts'
import type { Objection } from './reasons.ts'
import { isSettled } from './settled-rows.ts'

export type RefusedRow = Buyer & Objection
export type RefusalContext = Pick<SalesRequest, 'cover' | 'payer' | 'consent' | 'by'>

/** A list of bank accounts has no `country`. */
type RefusalDeps = Pick<SellerDeps, 'store' | 'buyers' | 'country' | 'currency'> & { clock: { nowMs(): number } }

const KEEP_MS = 366 * 86_400_000

/**
 * A person has one row, her last. That a list has her as deceased or withdrawn is kept beside it.
 * @param isListed whether it is a row of a list, which is not kept again once an officer has settled it
 */
export function keepRefusal(deps: RefusalDeps, request: RefusalContext, row: RefusedRow, isListed = true): void {
  const { store, buyers, clock, currency } = deps
  const { name = '', nationalId = '', network = '', language = '', place = '', sumAmount, reason, problem } = row
  const person = row.person && buyers.spelling(row.person)
  const number = deps.country ? readPhone(row.phone, deps.country) : { to: row.phone }
  const phone = 'to' in number ? number.to : row.phone
  const cover = request.cover ?? ''
  if (isListed && !isDeparture(reason) && isSettled(deps, { person, phone, sumAmount, cover })) return
  const key = JSON.stringify([person || phone, plainWords(name), isDeparture(reason)])
  saveApplication(store, {
    id: `A${buyers.recipientKey(`\0application ${key}`).slice(2, 18).toUpperCase()}`,
    person,
    name,
    phone,
    nationalId,
    network,
    language,
    cooperative: readScope(person),
    place,
    cover,
    sumAmount,
    currency,
    status: row.isHeld ? 'held' : 'refused',
    reason,
    problem,
    payer: request.payer ?? '',
    consent: request.consent,
    officer: request.by,
    atMs: bookNowMs(store, clock.nowMs()),
  })
}

export function clearRefusals({ store }: SellerDeps, { person, phone, name = '', isConfirmed }: Buyer): void {
  function isHers(row: Application): boolean {
    if (row.person === person) return row.phone === phone || !isOtherName(row.name, name)
    // Her ID was missing, or somebody else's.
    return (row.reason === 'bad-row' || row.reason === 'other-person') && !isOtherName(row.name, name)
  }
  for (const row of applicationsOf(store, { person, phone }))
    if (isHers(row) && (isConfirmed || !isDeparture(row.reason))) removeApplication(store, row.id)
}

export function pruneRefusals({ store, clock }: SellerDeps): void {
  const beforeMs = bookNowMs(store, clock.nowMs()) - KEEP_MS
  store.run('DELETE FROM settled_rows WHERE atMs < ?', beforeMs)
  for (const { id } of findApplications(store, "status IN ('held', 'refused') AND atMs < ?", beforeMs))
    removeApplication(store, id)
}
