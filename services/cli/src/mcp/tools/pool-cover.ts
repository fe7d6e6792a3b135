/** Renders the description of a cover for an assistant. */

import type { Combine } from '@nexus/cover/onchain/pools/basket'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { ProductDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { getCover } from '@nexus/lib/actions/get-cover'
import type { CommandNetwork } from '../../shared/network.ts'
import { othersWords } from '../others-words.ts'
import { own } from '../own-words.ts'
import {
  amountText,
  assetOfPool,
  backtestText,
  combineText,
  documentProblemText,
  formatUtcSeconds,
  markAll,
  nextText,
  partLimitText,
  payoutText,
  priceText,
  readingText,
  rehearsalText,
  saleText,
  sellerText,
  subsidyText,
  unlistedAssetText,
  windowsText,
  windowText,
} from '../wording.ts'
import { feedAnswer } from './feed.ts'
import { paysAt } from './pays-at.ts'

function subjectAnswer({ untrusted, feedId, formula, windows }: ProductDescription) {
  const readings = windows && { readings: windowsText(windows) }
  return untrusted ? { ...feedAnswer(untrusted.feed, formula), ...readings } : { feedId, ...readings }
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
function documentAnswer(offer: OfferDescription) {
  const { untrustedDocument, documentStatus } = offer
  if (!untrustedDocument) return documentStatus === 'none' ? null : { documentWarning: documentProblemText(offer) }
  const { name, place, source, backtest } = untrustedDocument
  return {
    document: {
      name: othersWords(name),
      place: othersWords(place.name),
      coordinates: place.coordinates && markAll(place.coordinates),
      source: othersWords(source),
      ...(backtest && { statedBacktest: backtestText(backtest) }),
      statedRehearsal: rehearsalText(untrustedDocument),
    },
  }
}

/** @param index also says what the cover would pay at this value */
export function offerAnswer(offer: OfferDescription, index?: string) {
  const { pool, basket, subsidy } = offer
  const asset = assetOfPool(pool)
  return {
    id: offer.coverId,
    pool: pool.poolId,
    ...(!pool.isAssetListed && { warning: unlistedAssetText(pool) }),
    // The contract calls every cover `paid` that was settled on evidence.
    status: offer.outcome === 'no-payout' ? own`closed, no payout` : offer.status,
    outcome: offer.outcome,
    ...documentAnswer(offer),
    ...(!basket && subjectAnswer(offer.parts[0])),
    period: windowText(offer),
    sale: saleText(offer),
    soldUntil: formatUtcSeconds(offer.saleEndsAt),
    premium: priceText(offer),
    ...(subsidy && { subsidy: subsidyText(offer) }),
    insured: amountText(offer.sumInsuredAssets, asset),
    paid: amountText(offer.payoutAssets ?? 0n, asset),
    payout: payoutText(offer),
    ...(offer.compensationAssets > 0n && { compensation: amountText(offer.compensationAssets, asset) }),
    ...(basket ? basketAnswer(offer, basket.combine) : paysAt(offer.formula, index)),
    ...(basket &&
      index !== undefined && { note: own`a basket has one index for each part, so \`index\` was not used` }),
  }
}

/** A cover of a pool with fixed offers, with its evidence. */
export async function poolCover(
  { client, manifest }: CommandNetwork,
  id: bigint,
  { index }: { index?: string | undefined } = {},
) {
  const coverId = tokenIdText(id)
  if (!isCoverId(id) || !manifest.contracts?.['CoverPools'])
    throw inputError('no-such-cover', `there is no cover ${coverId}: find its ID with list_covers or show_pools`)
  const cover = await getCover(client, { manifest, coverId })
  const readings = cover.parts.map((part, n) => readingText(part, cover.partReadings[n] ?? null))
  return {
    ...offerAnswer(cover, index),
    seller: sellerText(cover.pool),
    ...(cover.untrustedDocument && { wording: cover.untrustedDocument.wording.map(othersWords) }),
    ...(cover.basket
      ? { partReadings: readings, partPacks: cover.partReadings.map(one => one?.aepId ?? null) }
      : { reading: readings[0] }),
    ...(cover.reading && { aepId: cover.reading.aepId }),
    next: nextText(cover.next),
  }
}
