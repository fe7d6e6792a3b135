/** Renders the description of a cover for an assistant. */
import { amountText } from '@nexus/cover/onchain/asset'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getCover } from '@nexus/lib/actions/get-cover'
import {
  isPlainName,
  nextText,
  payoutText,
  priceText,
  readingText,
  saleText,
  unlistedAssetText,
  windowText,
} from '../../pool/text.ts'
import type { Network } from '../../shared/network.ts'
import { othersWords } from '../others-words.ts'
import { paysAt } from './pays-at.ts'

/** Anyone can publish a feed. Anything longer than a name is marked as their words. */
export const untrustedName = (text: string) => (isPlainName(text) ? text : othersWords(text))

/** @param index also says what the cover would pay at this value */
export function offerAnswer(offer: OfferDescription, index?: string) {
  const { pool, untrusted } = offer
  const isOwnPeril = untrusted?.peril !== untrusted?.feed.model
  return {
    id: offer.coverId,
    pool: pool.poolId,
    ...(!pool.isAssetListed && { warning: unlistedAssetText(pool) }),
    status: offer.status,
    outcome: offer.outcome,
    ...(untrusted
      ? { peril: isOwnPeril ? untrusted.peril : untrustedName(untrusted.peril), place: untrustedName(untrusted.place) }
      : { feedId: offer.feedId }),
    period: windowText(offer),
    sale: saleText(offer),
    soldUntil: formatUtcSeconds(offer.saleEndsAt),
    premium: priceText(offer),
    insured: amountText(offer.sumInsuredAssets, pool.asset),
    paid: amountText(offer.payoutAssets ?? 0n, pool.asset),
    payout: payoutText(offer),
    ...(offer.compensationAssets > 0n && { compensation: amountText(offer.compensationAssets, pool.asset) }),
    ...paysAt(offer.formula, index),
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
  return {
    ...offerAnswer(cover, index),
    reading: readingText(cover),
    ...(cover.reading && { aepId: cover.reading.aepId }),
    next: nextText(cover.next),
  }
}
