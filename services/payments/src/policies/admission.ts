/** INV-PREM-4, INV-PREM-6: who may buy what. Lists, the desk, USSD, the shop and late premiums all ask here. */
import type { Remedy } from '@nexus/kit/remedies'
import type { Hex } from 'viem'
import { moneyText } from '../formats/currency.ts'
import { OTHERS_NUMBER } from '../people/register/identity.ts'
import { whyInactive } from './membership.ts'
import { type OtherStanding, readOtherStanding } from './other-books/sales.ts'
import type { Policy } from './policies.ts'
import { listSoldWith, placeKey, readPlace, type SoldOffer } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { isPhoneId, isRegistered, isSelfSold } from './premiums/person.ts'
import type { Sale } from './premiums/sale-types.ts'
import { policySales } from './premiums/sales.ts'
import type { SalesRequest } from './premiums/sales-request.ts'
import { capLeft, sumSponsored } from './premiums/subsidy.ts'
import type { Objection, Reason } from './reasons.ts'
import { type Applicant, findRelations, type Relations } from './relations.ts'
import { isLive } from './status.ts'
import { isElsewhere, isSameSeason, readTerms, type Terms } from './terms.ts'

export interface Admission {
  applicant: Applicant
  channel: SalesRequest['channel']
  cover: Hex
  /** What her sum rises by. */
  addedAmount: bigint
  /** Why her whole sum looks mistyped. */
  sumDoubt?: string | undefined
  /** Sales that do not count, because this one takes their place. */
  ignored: readonly Sale[]
  terms: Terms
  catalogue: readonly SoldOffer[]
}

export interface Admitted {
  /** She would have been held without her officer's confirmation. */
  isOverruled: boolean
  warning?: string
}

interface Case extends Admission, Relations {
  liveSales(policy: Policy): Sale[]
  /** She has this policy already, or an officer has confirmed it. */
  isEstablished: boolean
  otherBooks: OtherStanding
}

const held = (reason: Reason, problem: string): Objection => ({ reason, problem, isHeld: true })

function checkStatus(deps: SellerDeps, { applicant: { person, name }, twins, neighbours }: Case): Objection | null {
  // She can leave one cooperative for another.
  const death = twins.map(twin => whyInactive(deps, twin.person)).find(one => one?.reason === 'deceased')
  // Whoever enrols herself at a member's number is taken for that member.
  const members = isRegistered(person) ? [] : neighbours.filter(isRegistered).map(id => whyInactive(deps, id))
  return whyInactive(deps, person, name) ?? death ?? (members.every(Boolean) ? (members[0] ?? null) : null)
}

const SOLD_WITHOUT_ID =
  ' (an earlier list had no IDs: if this is the same person, say so on the desk, or she gets a second cover)'

function checkPhone({ buyers }: SellerDeps, found: Case): Objection | null {
  const { applicant, cover, neighbours, atPhone, liveSales } = found
  const isNew = buyers.entries(applicant.person).at(-1)?.to !== applicant.phone
  if (!isNew && found.isEstablished) return null
  const [shared] = atPhone.filter(policy => policy.cover === cover).flatMap(liveSales)
  const hint = neighbours.some(isPhoneId) ? SOLD_WITHOUT_ID : ''
  if (shared) return held('shared-phone', `this number has sale ${shared.id} of this cover, under another ID${hint}`)
  if (!isNew || !isRegistered(applicant.person)) return null
  if (neighbours.some(isRegistered)) return held('shared-phone', OTHERS_NUMBER)
  return applicant.repeats?.includes('phone') ? held('shared-phone', 'another row has the same number') : null
}

function checkNationalId(_: SellerDeps, found: Case): Objection | null {
  const { applicant, cover, terms, own } = found
  const { nationalId, repeats } = applicant
  const isNew = Boolean(nationalId) && !own.some(policy => policy.nationalId === nationalId)
  if (!isNew && found.isEstablished) return null
  const other = found.withNationalId.find(
    policy => found.liveSales(policy).length > 0 && isSameSeason(terms(policy.cover), terms(cover)),
  )
  if (other) {
    const what = found.twins.includes(other) ? 'under another ID' : 'under another ID and name'
    return held('same-person', `this national ID has policy ${other.number} this season, ${what}`)
  }
  return isNew && repeats?.includes('nationalId') ? held('same-person', 'another row has the same national ID') : null
}

/** Where officers have listed her, if that is not the offer's place. A village that has no offer decides nothing. */
function findListedPlace({ store, buyers }: SellerDeps, found: Case): string | undefined {
  const { applicant, cover, terms, catalogue } = found
  const listed = found.hers.filter(
    ({ number, status }) => status !== 'cancelled' && !policySales(store, number).every(isSelfSold),
  )
  const people = isRegistered(applicant.person) ? [applicant.person] : found.neighbours
  const places = [
    ...listed.flatMap(one => (isSameSeason(terms(one.cover), terms(cover)) ? readPlace(terms(one.cover)) : [])),
    ...people
      .flatMap(person => buyers.entries(person).findLast(entry => entry.place)?.place ?? found.otherBooks.places)
      .filter(place => catalogue.some(sold => placeKey(sold.place) === placeKey(place))),
  ]
  return places.some(place => placeKey(place) === placeKey(readPlace(terms(cover)))) ? undefined : places[0]
}

function checkPlace(deps: SellerDeps, found: Case): Objection | null {
  const { applicant, cover, terms, liveSales } = found
  if (found.own.some(policy => policy.cover === cover && liveSales(policy).length > 0)) return null
  const other = found.hers.find(one => liveSales(one).length > 0 && isElsewhere(terms(one.cover), terms(cover)))
  if (other !== undefined) {
    const fact = `this ID or number has a cover for ${readPlace(terms(other.cover))} this season`
    if (!applicant.place) return held('other-place', fact)
    const remedy = { name: 'sellSecondOffer', value: cover, when: 'she wants a second one' } as const
    return { reason: 'other-place', problem: `${fact}, which cannot be moved`, remedies: [remedy] }
  }
  const listed = found.channel === 'self' ? findListedPlace(deps, found) : undefined
  return listed === undefined ? null : { reason: 'other-place', problem: `this person is listed in ${listed}` }
}

function checkOtherBooks(_: SellerDeps, { otherBooks, isEstablished, cover, terms }: Case): Objection[] {
  const { objections, covers } = otherBooks
  if (isEstablished) return objections.filter(({ isHeld }) => !isHeld)
  const { windowStartsAt, windowEndsAt } = terms(cover)
  const other = covers.find(({ offer }) => offer.startsAt < windowEndsAt && windowStartsAt < offer.endsAt)
  if (!other) return objections
  const problem = `this person has policy ${other.policy} this season, in the book of generation ${other.generation}`
  return [...objections, held('same-person', problem)]
}

function checkCap(deps: SellerDeps, found: Case): Objection | null {
  const { applicant, cover, terms, addedAmount, hers, liveSales, otherBooks } = found
  if (!terms(cover).subsidy) return null
  const left = capLeft(deps, applicant.person, hers.flatMap(liveSales), terms, sumSponsored(deps, otherBooks))
  if (left === null || addedAmount <= left) return null
  const problem = `this person can insure only ${moneyText(left, deps.currency)} more with a sponsor: see premiums.maxSubsidised`
  return { reason: 'over-cap', problem }
}

const checkSum = (_: SellerDeps, { sumDoubt, addedAmount }: Case): Objection | null =>
  sumDoubt && addedAmount > 0n ? held('bad-sum', sumDoubt) : null

function findObjections(deps: SellerDeps, admission: Admission, isConfirmed: boolean): Objection[] {
  const { applicant, cover, ignored } = admission
  const relations = findRelations(deps, { ...applicant, isConfirmed })
  const liveSales = ({ number }: Policy) =>
    policySales(deps.store, number).filter(sale => isLive(sale) && !ignored.some(({ id }) => id === sale.id))
  const isEstablished = relations.own.some(one => one.cover === cover && (one.confirmedBy || liveSales(one).length > 0))
  const otherBooks = readOtherStanding(deps, { ...applicant, isConfirmed })
  const found = { ...admission, ...relations, liveSales, isEstablished, otherBooks }
  const checks = [checkStatus, checkOtherBooks, checkPhone, checkNationalId, checkPlace, checkCap, checkSum]
  return checks.flatMap(check => check(deps, found) ?? [])
}

export const CONFIRM: readonly Remedy[] = [{ name: 'confirmSale', value: true, when: 'the row is right' }]

/** Call it in the transaction that stores the sale. */
export function admit(deps: SellerDeps, admission: Admission): Objection | Admitted {
  const all = findObjections(deps, admission, false)
  // An officer who names one buyer and one cover means that cover, such as for a second farm.
  const meant = all.find(({ reason, isHeld }) => !admission.channel && isHeld && reason === 'other-place')
  const objections = all.filter(one => one !== meant)
  const [first] = objections
  const admitted = { isOverruled: first !== undefined, ...(meant && { warning: `${meant.problem} too` }) }
  if (!first) return admitted
  if (admission.applicant.isConfirmed) return findObjections(deps, admission, true).find(one => !one.isHeld) ?? admitted
  if (!first.isHeld) return first
  // One confirmation answers them all, so the officer sees them all.
  const doubts = objections.flatMap(({ isHeld, problem }) => (isHeld ? problem : []))
  return { ...held(first.reason, doubts.join(', and ')), remedies: CONFIRM }
}

/** Why a person cannot buy or top up this cover herself, whatever the sum. */
export async function whyNotAdmit(deps: SellerDeps, applicant: Applicant, cover: Hex): Promise<Reason | null> {
  const catalogue = await listSoldWith(deps, cover)
  const terms = await readTerms(deps, applicant, cover)
  const verdict = admit(deps, { applicant, channel: 'self', cover, addedAmount: 1n, ignored: [], terms, catalogue })
  return 'problem' in verdict ? verdict.reason : null
}
