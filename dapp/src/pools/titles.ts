/** Names of covers and pools. They are the seller's words, so pages show the seller and the index beside them. */
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { printable } from '@nexus/kit/printable'
import { indexTitle } from '../index/phrases.ts'
import type { usePoolsWords } from './words.ts'

type Words = ReturnType<typeof usePoolsWords>

const MAX_NAMES = 3
const MAX_TITLE = 60

/** What the chain says is insured. */
const insuredText = (words: Words, offer: OfferDescription): string =>
  offer.basket ? words.say('basket.title') : indexTitle(words, offer.untrusted?.feed ?? null)

/** For votes: what the chain says comes first, and the seller's words follow in quotes. */
export function coverName(words: Words, offer: OfferDescription): string {
  const { untrustedDocument: said } = offer
  const insured = insuredText(words, offer)
  return said ? `${insured}: “${printable(said.name)}, ${printable(said.place.name)}”` : insured
}

function listed(names: readonly string[]): string {
  const distinct = [...new Set(names)]
  return `${distinct
    .slice(0, MAX_NAMES)
    .map(name => printable(name))
    .join(' · ')}${distinct.length > MAX_NAMES ? ' …' : ''}`
}

/** A pool has no name of its own: it goes by its offers. */
export function offersTitle(words: Words, offers: readonly OfferDescription[]): string {
  const [first] = offers
  if (!first) return words.say('pool.unnamed')
  const names = new Set(offers.map(offer => offer.untrustedDocument?.name ?? insuredText(words, offer)))
  const title = listed([...names])
  return names.size > 1 && title.length > MAX_TITLE
    ? words.say('pool.of-covers', { count: first.pool.coverIds.length })
    : title
}

/** Empty if no offer names its place. */
export const offersPlace = (offers: readonly OfferDescription[]): string =>
  listed(offers.flatMap(offer => offer.untrustedDocument?.place.name ?? []))

/** With its place, for lists. */
export const coverTitle = (words: Words, offer: OfferDescription): string =>
  [...new Set([offersTitle(words, [offer]), offersPlace([offer])])].filter(Boolean).join(', ')
