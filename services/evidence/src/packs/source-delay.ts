/** How long after a window the data of a feed come. Alarms and reporting deadlines follow from it. */
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { isIndexFeed, MAX_EXTENSION_DAYS } from '../indices/mark.ts'
import type { Catalogue } from './create-catalogue.ts'
import { type FeedDataset, listDatasets, listSignedDatasets, PLAN } from './feed-sources.ts'
import { findGridSource } from './grid-sources.ts'
import { choicesIn, findNamedSource } from './named-sources.ts'
import { HOLD_DAYS } from './revisions.ts'
import type { SourceInterval } from './service.ts'

/** A window can end on the first day of a period, whose value comes only after its last. */
const REST_OF_PERIOD: Partial<Record<SourceInterval, number>> = { week: 6, month: 30 }

const DEFAULT_GAP_DAYS = 30
/** A service that still fails so long after its data were due gives way to its fallback. */
export const OUTAGE_DAYS = 14

/** Strangers write feeds, so a number of days can be any text. */
const readDays = (value: unknown): number => (/^\d{1,5}$/.test(`${value}`) ? Number(value) : 0)

function describeDelay(catalogue: Catalogue, feed: FeedSpec, source: FeedDataset) {
  const named = findNamedSource(catalogue, source) ?? findGridSource(catalogue, feed, source)
  const variable = named?.service.variables[choicesIn(named, source.options)?.['variable'] ?? '']
  const step = variable?.step ?? named?.service.step ?? 'day'
  const days =
    (variable?.delayDays ?? named?.service.delayDays ?? 0) +
    (REST_OF_PERIOD[step] ?? 0) +
    readDays(source.options['finalAfterDays'])
  const readers = catalogue.packs().flatMap(pack => pack.sources.filter(({ adapter }) => adapter === source.adapter))
  const hours =
    catalogue.datasets().find(({ id }) => id === source.dataset)?.settlesAfterHours ??
    Math.max(0, ...readers.map(({ settlesAfterHours = 0 }) => settlesAfterHours))
  return {
    seconds: Math.max(days * DAY, hours * 3_600, readDays(source.options['lateDays']) * DAY),
    isRevised: Boolean(named?.service.revisions),
  }
}

/** From the end of a window until all sources of the feed have final values, by their own word. A plan takes each reading as it comes. */
export const sourceDelaySeconds = (catalogue: Catalogue, feed: FeedSpec): number =>
  feed.source.adapter === PLAN
    ? 0
    : Math.max(0, ...listDatasets(feed).map(source => describeDelay(catalogue, feed, source).seconds))

/** For so long after a window, its source can still add to it, and nothing is sealed. @throws NexusError for unknown code */
export function settlingSeconds(catalogue: Catalogue, feed: FeedSpec): number {
  const { adapter, codeHash, dataset } = feed.source
  const known = catalogue.datasets().find(({ id }) => id === dataset)
  // The newest version speaks for the service, also to feeds of older code.
  const ofSource = Math.max(
    catalogue.source(adapter).settlesAfterSeconds,
    ...listSignedDatasets(feed).map(signed => catalogue.source(signed.adapter).settlesAfterSeconds),
    catalogue.source(adapter, codeHash).settlesAfterSeconds,
  )
  return known?.settlesAfterHours === undefined ? ofSource : known.settlesAfterHours * 3600
}

/**
 * The ages at which a window may first give final evidence, shortest first: when it can be sealed, and when each source is due.
 * A stated delay is a maximum, and some sources answer for a part of a window, so the longest alone would pay late.
 */
export function listDelaysSeconds(catalogue: Catalogue, feed: FeedSpec): number[] {
  const min = settlingSeconds(catalogue, feed)
  const stated = listDatasets(feed).map(source => describeDelay(catalogue, feed, source).seconds)
  return [...new Set([min, ...stated.filter(seconds => seconds > min)])].sort((a, b) => a - b)
}

/** For so long after its window, a feed leaves a gap open. */
export const gapSeconds = (feed: FeedSpec): number =>
  readDays(feed.params['gapDays'] ?? (feed.model === 'expression' ? DEFAULT_GAP_DAYS : 0)) * DAY

/** The sources' delay, or the time for which the feed leaves a gap open. Evidence is not late before. */
export const expectedWaitSeconds = (catalogue: Catalogue, feed: FeedSpec): number =>
  Math.max(sourceDelaySeconds(catalogue, feed), gapSeconds(feed))

/** The longest that an operator may wait after a window. Operators who hold different answers of a source agree only when that hold ends. */
export function longestWaitSeconds(catalogue: Catalogue, feed: FeedSpec): number {
  if (feed.source.adapter === PLAN) return DAY
  if (isIndexFeed(feed)) return gapSeconds(feed) + MAX_EXTENSION_DAYS * DAY
  const isRevised = listDatasets(feed).some(source => describeDelay(catalogue, feed, source).isRevised)
  const hasFallback = listDatasets(feed).some(({ part }) => part?.endsWith('-fallback'))
  return expectedWaitSeconds(catalogue, feed) + Math.max(isRevised ? HOLD_DAYS : 0, hasFallback ? OUTAGE_DAYS : 0) * DAY
}
