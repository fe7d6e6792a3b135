import { tryAgainError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { isOtherPeril, placeKey, readPlace } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import type { Offer } from './premiums/offer.ts'
import { type Applicant, findRelations } from './relations.ts'

/** The offers that a decision needs. They are read first, so that it fits into one transaction. */
export type Terms = (cover: Hex) => Offer

/** Reads these offers, and those of all policies that may be hers. */
export async function readTerms(deps: SellerDeps, applicant: Applicant, ...covers: Hex[]): Promise<Terms> {
  const { hers, withNationalId } = findRelations(deps, { ...applicant, isConfirmed: false })
  const offers = new Map<Hex, Offer>()
  for (const cover of new Set([...covers, ...[...hers, ...withNationalId].map(policy => policy.cover)]))
    offers.set(cover, await deps.offers.recent(cover))
  return cover => {
    const offer = offers.get(cover)
    if (offer) return offer
    throw tryAgainError('no-answer', "this person's policies changed while they were read: repeat the request")
  }
}

export const isSameSeason = (a: Offer, b: Offer): boolean =>
  a.pool.poolId === b.pool.poolId || (a.windowStartsAt < b.windowEndsAt && b.windowStartsAt < a.windowEndsAt)

/** Of one season and peril, for different places. */
export const isElsewhere = (a: Offer, b: Offer): boolean =>
  isSameSeason(a, b) && placeKey(readPlace(a)) !== placeKey(readPlace(b)) && !isOtherPeril(a, b)
