/** Renders the description of a cover for an assistant. */

import { amountText } from '@nexus/cover/onchain/asset'
import type { Combine } from '@nexus/cover/onchain/pools/basket'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { ProductDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { rehearsalText } from '@nexus/cover/terms/offer-document'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getCover } from '@nexus/lib/actions/get-cover'
import { combineText, sellerText, subsidyText, windowsText } from '../../pool/terms-text.ts'
import {
  backtestText,
  isPlainName,
  nextText,
  partLimitText,
  partReadingText,
  payoutText,
  priceText,
  saleText,
  unlistedAssetText,
  windowText,
} from '../../pool/text.ts'
import type { Network } from '../../shared/network.ts'
import { othersWords } from '../others-words.ts'
import { paysAt } from './pays-at.ts'

/** Anyone can publish a feed. Anything longer than a name is marked as their words. */
export const untrustedName = (text: string) => (isPlainName(text) ? text : othersWords(text))

function subjectAnswer({ untrusted, feedId, windows }: Pick<ProductDescription, 'untrusted' | 'feedId' | 'windows'>) {
  const readings = windows && { readings: windowsText(windows) }
  if (!untrusted) return { feedId, ...readings }
  const { peril, place, feed } = untrusted
  return { peril: peril === feed.model ? untrustedName(peril) : peril, place: untrustedName(place), ...readings }
}

/** One index value says nothing about a basket, so each part has its own formula. */
const basketAnswer = (offer: OfferDescription, combine: Combine) => ({
  basket: combineText(combine, offer.parts.length),
  parts: offer.parts.map(part => ({
    ...subjectAnswer(part),
    period: windowText(part),
    limit: partLimitText(offer, part),
    ...paysAt(part.formula, undefined),
  })),
})

/** Only the terms of a document were checked. The rest is the seller's claim. */
function documentAnswer({ untrustedDocument, documentStatus, documentProblem }: OfferDescription) {
  if (!untrustedDocument) return documentStatus === 'none' ? {} : { documentWarning: documentProblem }
  const { name, place, source, backtest } = untrustedDocument
  return {
    document: {
      name: othersWords(name),
      place: othersWords(place.name),
      coordinates: place.coordinates,
      source: othersWords(source),
      ...(backtest && { statedBacktest: backtestText(backtest) }),
      statedRehearsal: rehearsalText(untrustedDocument),
    },
  }
}

/** @param index also says what the cover would pay at this value */
export function offerAnswer(offer: OfferDescription, index?: string) {
  const { pool, basket, subsidy } = offer
  return {
    id: offer.coverId,
    pool: pool.poolId,
    ...(!pool.isAssetListed && { warning: unlistedAssetText(pool) }),
    status: offer.status,
    outcome: offer.outcome,
    ...documentAnswer(offer),
    ...(!basket && subjectAnswer(offer)),
    period: windowText(offer),
    sale: saleText(offer),
    soldUntil: formatUtcSeconds(offer.saleEndsAt),
    premium: priceText(offer),
    ...(subsidy && { subsidy: subsidyText(subsidy, pool.asset) }),
    insured: amountText(offer.sumInsuredAssets, pool.asset),
    paid: amountText(offer.payoutAssets ?? 0n, pool.asset),
    payout: payoutText(offer),
    ...(offer.compensationAssets > 0n && { compensation: amountText(offer.compensationAssets, pool.asset) }),
    ...(basket ? basketAnswer(offer, basket.combine) : paysAt(offer.formula, index)),
    ...(basket && index !== undefined && { note: 'a basket has one index for each part, so `index` was not used' }),
  }
}

/** A cover of a pool with fixed offers, with its evidence. */
export async function poolCover(
  { client, manifest }: Network,
  id: bigint,
  { index }: { index?: string | undefined } = {},
) {
  const coverId = tokenIdText(id)
  if (!isCoverId(id) || !manifest.contracts?.['CoverPools'])
    throw inputError('no-such-cover', `there is no cover ${coverId}: find its ID with list_covers or show_pools`)
  const cover = await getCover(client, { manifest, coverId })
  const readings = cover.parts.map((part, n) => partReadingText(part, cover.partReadings[n] ?? null, false))
  return {
    ...offerAnswer(cover, index),
    seller: sellerText(cover.pool),
    ...(cover.untrustedDocument && { wording: cover.untrustedDocument.wording.map(othersWords) }),
    ...(cover.basket ? { partReadings: readings } : { reading: readings[0] }),
    ...(cover.reading && { aepId: cover.reading.aepId }),
    next: nextText(cover.next),
  }
}
