/** What each part of an offer insures. */

import type { Readable } from '@nexus/actions/reading'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import { perilOf } from '../../terms/peril.ts'
import type { Windows } from './basket.ts'
import type { CoverPart, CoverParts, PartProduct } from './parts.ts'
import { formulaOf } from './read.ts'

export interface ProductDescription {
  productId: Hex
  feedId: Hex
  /** The payout at each value of the index. */
  formula: Formula
  /** The min evidence quality level, 1 to 4. */
  minEql: number
  acceptsProvisional: boolean
  /** The highest reading of its `windows` pays. Otherwise, only a reading of the whole period does. */
  paysAnyReading: boolean
  /** Null if the whole period counts. Also null in pools of the first version, where any window within the period counts. */
  windows: Windows | null
  /** Evidence counts for this long after the period. Pauses of the registry, and void or false evidence, add time. */
  reportSeconds: number
  /** Anyone can publish a feed, so its text is a stranger's. Null if the feed is unreadable. */
  untrusted: {
    feed: FeedSpec
    /** Such as `drought`; the name of the model if it is none of ours. */
    peril: string
    /** The data set that is measured, such as a station. */
    place: string
  } | null
}

/** A phase or place of a basket, or all of a single product. */
export interface PartDescription extends ProductDescription {
  windowStartsAt: number
  /** Exclusive. */
  windowEndsAt: number
  /** What its full payout is worth, in the unit of the basket's limit. It is 1 for a single product. */
  limit: bigint
  /** The products that count, one after the other, if there is no evidence. */
  fallbacks: ProductDescription[]
}

export type FeedReader = (feedId: Hex) => Promise<FeedSpec | null>

export function describeParts(
  network: Readable,
  { parts: [first, ...others] }: Pick<CoverParts, 'parts'>,
  readFeed: FeedReader,
  readFormula = ({ product }: PartProduct) => formulaOf(network, product),
): Promise<[PartDescription, ...PartDescription[]]> {
  async function describeProduct(one: PartProduct): Promise<ProductDescription> {
    const { productId, product, windows } = one
    const { feedId, minEql, acceptsProvisional, paysAnyReading, reportSeconds } = product
    const [formula, feed] = await Promise.all([readFormula(one), readFeed(feedId)])
    const untrusted = feed && { feed, peril: perilOf(feed.model, formula, feed.params), place: feed.source.dataset }
    return { productId, feedId, formula, minEql, acceptsProvisional, paysAnyReading, windows, reportSeconds, untrusted }
  }

  async function describePart(part: CoverPart): Promise<PartDescription> {
    const [product, ...fallbacks] = await Promise.all([describeProduct(part), ...part.fallbacks.map(describeProduct)])
    return { ...product, windowStartsAt: part.from, windowEndsAt: part.to, limit: part.limit, fallbacks }
  }

  return Promise.all([describePart(first), ...others.map(describePart)])
}
