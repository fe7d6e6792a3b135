import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { printable } from '@nexus/kit/printable'
import { indexTitle } from '../index/phrases.ts'
import type { Link } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import type { usePoolsWords } from './words.ts'

const SALE_TEXTS = { upcoming: 'cover.from', 'on-sale': 'cover.until', 'sold-out': 'cover.sold-out' } as const

/** What the chain says comes first, and a stranger's words follow in quotes. */
export function coverName(words: ReturnType<typeof usePoolsWords>, offer: OfferDescription): string {
  const { untrustedDocument: said } = offer
  const insured = offer.basket ? words.say('basket.title') : indexTitle(words, offer.untrusted?.feed ?? null)
  return said ? `${insured}: “${printable(said.name)}, ${printable(said.place.name)}”` : insured
}

/** A cover in a list: what it insures, when, and at what price. */
export function coverLink(words: ReturnType<typeof usePoolsWords>, offer: OfferDescription): Link {
  const { say, locale } = words
  const { pool, sale } = offer
  const day = formats.day(locale, sale === 'upcoming' ? pool.startsAt : offer.saleEndsAt)
  const price = say('cover.costs', { price: formats.percent(locale, BigInt(offer.premiumPpm) * 10n ** 12n) })
  return {
    href: `#/cover/${offer.coverId}`,
    main: coverName(words, offer),
    side: formats.period(locale, offer.windowStartsAt, offer.windowEndsAt),
    about: sale === 'closed' || sale === 'suspended' ? price : `${price}, ${say(SALE_TEXTS[sale], { day })}`,
  }
}
