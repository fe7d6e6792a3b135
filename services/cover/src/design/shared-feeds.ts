/** Finds the places of a pool that are paid for the same events, as earlier releases sold them. */
import type { FeedSpec } from '@nexus/kit/feed'
import { feedIdOf } from '@nexus/kit/feed'
import { z } from 'zod'
import { listOfferedFeeds } from './reader-faults.ts'
import { PRESSURE_MODEL, QUAKE_MODEL } from './regions.ts'

export const SHARED_FEED_REMEDY =
  'Sold covers keep their feed: sell no more of them, tell their holders which region pays, and make up a lost payout. For the next season, give each place its own box, radiusKm or points.'

export interface PlaceOnFeeds {
  place: string
  feeds: readonly FeedSpec[]
}

/** Whether a feed counts the events of a region or of a whole table. Places may well share a station that they name. */
export function countsEvents({ model, params, source }: FeedSpec): boolean {
  if (model === QUAKE_MODEL || model === PRESSURE_MODEL) return true
  return Object.entries(params).some(([key, value]) => {
    const [, variable] = /^(.+)\.calendar$/.exec(key) ?? []
    return variable !== undefined && value === 'event' && source.options[`${variable}.where`] === undefined
  })
}

/** One clause for each group of places with the same feed of events. */
export function describeSharedFeeds(offers: readonly PlaceOnFeeds[]): string[] {
  const uses = offers.flatMap(({ place, feeds }) => feeds.filter(countsEvents).map(feed => ({ place, feed })))
  const groups = [...Map.groupBy(uses, ({ feed }) => feedIdOf(feed)).values()]
    .map(same => [...new Set(same.map(({ place }) => JSON.stringify(place)))])
    .filter(places => places.length > 1)
  return [...new Set(groups.map(places => `${places.join(', ')} share one feed, so all are paid for the same events`))]
}

const withPlace = z.object({ document: z.object({ place: z.object({ name: z.string() }) }) })

/** The places that the offers of a pool file name. */
export const listOfferedPlaces = (offers: readonly unknown[]): PlaceOnFeeds[] =>
  offers.flatMap(offer => {
    const place = withPlace.safeParse(offer).data?.document.place.name
    return place === undefined ? [] : { place, feeds: listOfferedFeeds([offer]) }
  })
