/** The table of a cover on a published grid, which the operator's node cuts by itself. */
import path from 'node:path'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { askedSpan } from '../../../../oracles/sources/series/asked-span.ts'
import type { Catalogue } from './catalogue.ts'
import { VARIABLES } from './feed-sources.ts'
import { gridOfFeed, requireFeedGrid } from './grid-origin.ts'
import type { CutGrid, GridAccess } from './grid-request.ts'
import { gridPublisher } from './grid-sources.ts'
import { namedSource, namedSources, publisherUrl } from './named-sources.ts'
import { findTermsAddress } from './publishers.ts'
import { refusalAsInputError } from './refusal.ts'
import { gapSeconds, OUTAGE_DAYS } from './source-delay.ts'

/** @param folder keeps the tables */
export type OpenGrids = (catalogue: Catalogue, folder: string) => CutGrid

export const withGrids = (catalogue: Catalogue, open: OpenGrids | undefined, storeDir: string): Catalogue =>
  open ? { ...catalogue, cutGrid: open(catalogue, path.join(storeDir, 'grids')) } : catalogue

type Listed = Readonly<Record<string, GridAccess | { kind: 'http' | 'pinned' | 'stations' | 'evidence' }>>

/** The grids that a service cuts, by their publishers: those that its operator has listed, and those that need no login. */
export function listGrids(catalogue: Catalogue, sources: Listed = {}, usesCatalogue = true): Map<string, GridAccess> {
  const grids = new Map<string, GridAccess>()
  for (const { id, licence, service } of catalogue.cutGrid ? namedSources(catalogue) : []) {
    const listed = sources[id]
    if (!service.isGrid) continue
    if (listed?.kind === 'grid') grids.set(id, listed)
    else if (usesCatalogue && !service.login?.required) grids.set(id, { kind: 'grid', baseUrl: null, licence })
  }
  return grids
}

interface Asked {
  catalogue: Catalogue
  /** Of one dataset. */
  feed: FeedSpec
  window: Window
  sources?: Listed | undefined
  clock: { nowSeconds(): number }
}

const formatMonth = (at: number): string => new Date(at * 1000).toISOString().slice(0, 7)

/** A table that the operator has listed goes before a grid. That of a rail does so only for terms that name an address. */
export const prefersGrid = (
  feed: FeedSpec,
  access: { kind: string; ofRail?: boolean | undefined } | undefined,
): boolean => !access || access.kind === 'grid' || (access.ofRail === true && !findTermsAddress(feed, feed.source))

/** Null if the feed names no grid that is cut here. @throws NexusError `bad-grid-record` */
export function findCutGrid({ catalogue, feed, sources }: Pick<Asked, 'catalogue' | 'feed' | 'sources'>) {
  const origin = catalogue.cutGrid && feed.source.options['address'] === undefined ? gridOfFeed(feed) : null
  const publisher = gridPublisher(origin) ?? ''
  const access = listGrids(catalogue, sources).get(publisher)
  return origin && access ? { origin, publisher, access } : null
}

/** Null as `findCutGrid`. @throws NexusError `source-unavailable`, `other-grid` */
export async function obtainGrid({ catalogue, feed, window, sources, clock }: Asked) {
  const grid = findCutGrid({ catalogue, feed, sources })
  if (!grid || !catalogue.cutGrid) return null
  const { origin, publisher, access } = grid
  const named = namedSource(catalogue, publisher)
  const { since, delayDays } = named.service
  const [now, needed] = [clock.nowSeconds(), findNeededTime(feed, window)]
  const { bytes, fetchedAt } = await catalogue.cutGrid({
    origin,
    publisher,
    access,
    from: formatMonth(Math.min(now, Math.max(needed.from, Date.parse(since ?? '1940') / 1000))),
    to: formatMonth(Math.min(now, needed.to - 1)),
    now,
    acceptsGaps: now >= window.to + Math.max(gapSeconds(feed), (delayDays + OUTAGE_DAYS) * DAY),
  })
  // To other parsers, no bytes mean a source that has ended.
  if (bytes.length === 0 && feed.source.adapter !== VARIABLES)
    throw tryAgainError('source-unavailable', `${publisher} has published nothing of this window yet`)
  requireFeedGrid(feed, bytes, publisher)
  const retrievedAt = new Date(fetchedAt * 1000).toISOString()
  return { bytes, url: publisherUrl(named) ?? publisher, licence: access.licence, retrievedAt }
}

function findNeededTime({ model, params, source }: FeedSpec, window: Window): Window {
  // SPI is fitted to past years, whose sums begin up to four years earlier.
  if (model === 'spi') {
    const first = Math.min(Date.UTC(Number(params['calFrom']) || 1900, 0) / 1000, window.from)
    return { from: first - (Number(params['scaleMonths']) || 48) * 31 * DAY, to: window.to }
  }
  try {
    const span = askedSpan({ params, options: source.options, window })
    if (Number.isFinite(span.from + span.to)) return span
  } catch (error) {
    throw refusalAsInputError(error)
  }
  throw inputError('bad-param', 'the feed does not say which days it needs')
}
