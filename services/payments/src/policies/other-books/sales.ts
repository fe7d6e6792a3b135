/** What the other books know of a buyer. A list that is sold again after an upgrade must not insure her twice. */
import { tryAgainError } from '@nexus/kit/errors'
import { type OtherBook, openOtherBooks } from '../../people/other-books/open.ts'
import { findDoubt, isSameHolder, readRecord, translateId } from '../../people/other-books/records.ts'
import { insuredName } from '../../people/register/identity.ts'
import { whyInactive } from '../membership.ts'
import { findOffer, type OfferRecord } from '../offers/records.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { policySales, total } from '../premiums/sales.ts'
import type { Objection } from '../reasons.ts'
import { type Applicant, findNationalId, findRelations } from '../relations.ts'
import { isLive } from '../status.ts'

export interface OtherCover {
  generation: number
  policy: string
  offer: OfferRecord
  sumAmount: bigint
}

export interface OtherStanding {
  objections: Objection[]
  covers: OtherCover[]
  /** Where officers have listed her. */
  places: string[]
}

function listCovers(deps: SellerDeps, book: OtherBook, applicant: Applicant): OtherCover[] {
  const { store, buyers, generation } = book
  return findRelations({ ...deps, store, buyers }, applicant).hers.flatMap(({ number, cover }) => {
    const sales = policySales(store, number).filter(isLive)
    if (sales.length === 0) return []
    const offer = findOffer(store, cover)
    if (offer) return { generation, policy: number, offer, sumAmount: total(sales, 'sumAmount') }
    throw tryAgainError(
      'no-answer',
      `the bridge of generation ${generation} has not read the offer of policy ${number} yet: start it, and repeat the request`,
    )
  })
}

function readStanding(deps: SellerDeps, book: OtherBook, applicant: Applicant): OtherStanding {
  const { phone } = applicant
  const known = deps.buyers.entries(applicant.person)
  const name = applicant.name || insuredName(known)
  const nationalId = findNationalId(deps, applicant)
  const listed = { name, to: phone, nationalId }
  const entries = [...known, listed]
  const id = translateId(deps.buyers, book.buyers, applicant.person, entries)
  const record = readRecord(book, id)
  const hers = record && isSameHolder(entries, record.entries) ? record : undefined
  // Somebody else has her ID there, so only her number and national ID find her.
  const person = record && !hers ? `${id} (another holder)` : id
  const where = `the book of generation ${book.generation}`
  const objections: Objection[] = []
  const inactive = whyInactive(book, person, name)
  if (inactive) objections.push({ ...inactive, problem: `in ${where}, ${inactive.problem}` })
  const doubt = known.length === 0 && findDoubt(book, id, listed)
  if (doubt) objections.push({ reason: 'other-number', problem: doubt, isHeld: true })
  // Her first number here is copied there, so a typing error would redirect what she is owed.
  if (known.length === 0 && hers && hers.newest.to !== phone) {
    const fact = hers.entries.some(({ to }) => to === phone)
      ? 'has replaced this number'
      : 'has another number for this ID'
    const problem = `${where} ${fact}: correct the row, or change her number there`
    objections.push({ reason: 'other-number', problem })
  }
  return {
    objections,
    covers: listCovers(deps, book, { ...applicant, person, name, nationalId }),
    places: hers?.entries.flatMap(entry => entry.place ?? []).slice(-1) ?? [],
  }
}

/** @throws NexusError if a book or one of her offers cannot be read */
export function readOtherStanding(deps: SellerDeps, applicant: Applicant): OtherStanding {
  const all = openOtherBooks(deps.buyers).map(book => readStanding(deps, book, applicant))
  return {
    objections: all.flatMap(one => one.objections),
    covers: all.flatMap(one => one.covers),
    places: all.flatMap(one => one.places),
  }
}
