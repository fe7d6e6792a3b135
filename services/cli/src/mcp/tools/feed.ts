/** What a feed measures, and where. Anyone can publish a feed, so only its numbers stay unmarked. */

import { publishedFeed, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import type { CommandNetwork } from '../../shared/network.ts'
import { othersName, othersWords } from '../others-words.ts'
import { perilText } from '../wording.ts'

const numberOf = (value: unknown): number => (/^-?\d+(\.\d+)?$/.test(`${value}`) ? Number(value) : Number.NaN)

export function feedAnswer({ model, params, source }: FeedSpec, formula: Formula) {
  const given = { ...source.options, ...params }
  const latitude = numberOf(given['lat'])
  const longitude = numberOf(given['lon'])
  const radiusKm = numberOf(given['radiusKm'])
  return {
    peril: perilText(model, formula, params),
    place: /\s/.test(source.dataset) ? othersWords(source.dataset) : othersName(source.dataset),
    ...(Math.abs(latitude) <= 90 && Math.abs(longitude) <= 360 && { coordinates: { latitude, longitude } }),
    ...(radiusKm > 0 && { radiusKm }),
  }
}

export async function readFeedAnswer(network: CommandNetwork, part: { terms: { feedId: Hex }; formula: Formula }) {
  const { feedId } = part.terms
  const feed = await publishedFeed(network, feedId).catch(unlessUnreadable)
  return feed ? feedAnswer(feed.spec, part.formula) : { peril: 'unknown' as const, place: feedId }
}
