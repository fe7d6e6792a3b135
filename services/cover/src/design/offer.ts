/** The offer that a design gets, and what it was made from. */
import type { Clause } from '@nexus/evidence/packs/clauses'
import type { Hex } from 'viem'
import type { CoverPrice } from '../backtest/price.ts'
import type { Combine, Windows } from '../onchain/pools/basket.ts'
import type { GroupDefinition } from '../onchain/pools/offer-file.ts'
import type { TechnicalPrice } from '../pricing/technical-price.ts'
import type { OfferDraft } from '../terms/offer-document.ts'
import type { TermsJson } from '../terms/terms.ts'

/** An entry of `offers` in a pool file, with everything inline. A design of one phase has `terms`; any other is a basket. */
export type Offer = (Single | Basket) & {
  /** The premium in per cent of the sum insured. */
  premiumPercent: number
  /** With a technical price: evidence counts until so many days after the period. */
  reportDays?: number
  document: OfferDraft
  /** Those of the design's marketplace pack. */
  clauses?: Clause[]
}

export interface Single {
  terms: TermsJson
  windows?: Windows
  parts?: never
  group?: never
}

/** Limits are in the smallest unit of the design's currency. */
export interface Basket {
  terms?: never
  parts: { terms: TermsJson; limit: string; windows?: Windows }[]
  combine: Combine
  limit: string
  /** Only for a design with `shared`, whose members have one part each. */
  group?: GroupDefinition
}

/** What an offer was made from. Amounts are in the smallest unit of the design's currency. */
export interface OfferBasis extends CoverPrice {
  place: string
  /** The feed of the first phase. */
  feedId: Hex
  phases: { name: string; feedId: Hex }[]
  /** The back-test without rounding to the currency: the part of any sum insured that a pool pays for each year, where 10^18 is all. */
  years: { year: number; payoutWad: bigint }[]
  /** Signs of a broken or moved instrument in the history, and reasons not to sell at this price: a sentence each. */
  doubts: string[]
  technicalPrice?: TechnicalPrice
}
