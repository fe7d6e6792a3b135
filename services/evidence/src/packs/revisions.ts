/** Which answer counts when a source changes values after they should be final. */
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Catalogue } from './catalogue.ts'
import type { Collection } from './collection.ts'
import { PLAN, splitFeed } from './feed-sources.ts'
import { findNamedSource } from './named-sources.ts'
import type { Service } from './service.ts'
import type { AskOptions, SourceDocument } from './source-documents.ts'

/** Terms accept evidence for 210 days after a season, and it needs up to 44 to become final. */
export const MAX_WAIT_DAYS = 150
/** So long after the source's usual delay, operators hold to the first final answer. */
export const HOLD_DAYS = 14

/** Covers of older parsers were sold on the source's present answer, so their sources do not count as revising. */
export async function revisingService(catalogue: Catalogue, { source }: FeedSpec): Promise<Service | null> {
  const service = source.adapter === PLAN ? undefined : findNamedSource(catalogue, source)?.service
  if (!service?.revisions) return null
  return (await catalogue.source(source.adapter, source.codeHash).loadRequest()).readsParts ? service : null
}

/** Whether each source of a feed says that it changes final data. A change is then no correction. */
export async function isAllRevising(catalogue: Catalogue, feed: FeedSpec): Promise<boolean> {
  const services = await Promise.all(splitFeed(feed).map(part => revisingService(catalogue, part)))
  return services.every(service => service !== null)
}

/**
 * The time in which an operator collects the first final answer of a window, and then reads no other. It has an end, the same for all:
 * operators who hold different answers would otherwise never sign.
 */
export function holdPeriod({ delayDays }: Service, { source }: FeedSpec, window: Window): Window {
  const openDays = Number(source.options['finalAfterDays']) || 0
  const lastDay = Math.min(openDays + delayDays + HOLD_DAYS, MAX_WAIT_DAYS)
  return { from: window.to + openDays * DAY, to: window.to + lastDay * DAY }
}

export interface HeldOptions {
  window: Window
  collection?: Collection | undefined
  /** Whether the hold has ended is judged at this time, in unix seconds. Default: now. */
  heldAt?: number | undefined
}

/** The first final answer of this window, if the operator has collected it and still holds to it. */
export async function heldDocuments(options: AskOptions & HeldOptions): Promise<readonly SourceDocument[] | undefined> {
  const { catalogue, feed, window, clock, collection, heldAt = clock.nowSeconds() } = options
  const service = collection && (await revisingService(catalogue, feed))
  if (!service || heldAt >= holdPeriod(service, feed, window).to) return undefined
  return collection.read(feedIdOf(feed), window)?.documents
}
