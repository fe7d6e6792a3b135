import { indexTitle } from '../index/phrases.ts'
import type { Link } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import { isOnSale, type PoolCover } from './read.ts'
import type { usePoolsWords } from './words.ts'

/** Parts of a million in fixed point. */
export const priceOf = ({ premiumPpm }: Pick<PoolCover, 'premiumPpm'>): bigint => BigInt(premiumPpm) * 10n ** 12n

/** A cover in a list: what it insures, when, and at what price. */
export function coverLink(words: ReturnType<typeof usePoolsWords>, cover: PoolCover): Link {
  const { say, locale } = words
  const { pool, feed, terms, soldUntil, leftAssets } = cover
  const day = formats.day(locale, pool.now < pool.startsAt ? pool.startsAt : soldUntil)
  const sale =
    pool.now < pool.startsAt ? 'cover.from' : isOnSale(cover) && leftAssets === 0n ? 'cover.sold-out' : 'cover.until'
  const price = say('cover.costs', { price: formats.percent(locale, priceOf(cover)) })
  return {
    href: `#/cover/${cover.coverId}`,
    main: indexTitle(words, feed),
    side: formats.period(locale, terms.from, terms.to),
    about: pool.now < soldUntil ? `${price}, ${say(sale, { day })}` : price,
  }
}
