/** A node runs the operators' code on its listed sources. Nothing is signed, stored or anchored. */
import { setImmediate } from 'node:timers/promises'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import type { ReadStations } from '@nexus/evidence/packs/fetch'
import { parseOnce } from '@nexus/evidence/packs/parse-once'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { readPeriod } from '../rehearsal/attempt.ts'
import { valueSpan } from '../rehearsal/periods.ts'
import { presentTimes, rehearseOffers } from '../rehearsal/pool.ts'
import { redact, requireListed } from './listed.ts'
import { MAX_SEASONS, type StudioAnswer, type StudioRequest } from './protocol.ts'
import type { PublisherDeps } from './publishers.ts'

export interface ReadingDeps extends PublisherDeps {
  readStations: ReadStations
  /** Unix seconds of the newest block. */
  chainTime(): Promise<number>
}

const sourcesFor = ({ listed }: ReadingDeps, feed: FeedSpec) =>
  Object.fromEntries(listDatasets(feed).map(({ dataset }) => [dataset, requireListed(listed, dataset)]))

export async function rehearseListed(
  deps: ReadingDeps,
  { offers }: StudioRequest<'rehearsal'>,
): Promise<StudioAnswer<'rehearsal'>> {
  const { catalogue, readStations, listed, clock } = deps
  for (const { feed } of offers.flat()) sourcesFor(deps, feed)
  const times = presentTimes(await deps.chainTime(), clock.nowSeconds())
  const rehearsals = await rehearseOffers({ catalogue, readStations, offers, listed, sources: {}, times })
  return rehearsals.map(({ feeds }) =>
    feeds.map(feed => (feed.status === 'passed' ? feed : { ...feed, reason: redact(listed, feed.reason) })),
  )
}

/** Reads a source once. Null if it has nothing for this time. */
async function openFeed(deps: ReadingDeps, feed: FeedSpec, span: Window) {
  const { catalogue, readStations, clock } = deps
  const parse = parseOnce()
  const product = { minEql: 1, acceptsProvisional: true }
  const stage = { catalogue, parse, readStations, feed, product, sources: sourcesFor(deps, feed), only: null }
  const read = await readPeriod(stage, span, clock.nowSeconds())
  if (read.kind === 'empty') return null
  if (read.kind !== 'read') throw inputError(read.failure.cause, read.failure.reason)
  const { inputs, dataset } = read
  return {
    values: valueSpan(dataset),
    indexIn: async (window: Window) =>
      (await computeIndex({ catalogue, feed: unclamped(feed), window, inputs, parse })).result.index.value,
  }
}

/** An expression's feed clamps its index to the payout, and fills gaps. The studio shows what was measured. */
function unclamped(feed: FeedSpec): FeedSpec {
  if (feed.model !== 'expression') return feed
  const params = Object.entries(feed.params).filter(([name]) => !/^(?:payout|lastDay)$|\.fill$/.test(name))
  return { ...feed, params: Object.fromEntries(params) }
}

/** Seasons without a result leave gaps. */
const MAX_SPAN_YEARS = 2 * MAX_SEASONS

export async function indexSeasons(
  deps: ReadingDeps,
  { feed, windows }: StudioRequest<'seasons'>,
): Promise<StudioAnswer<'seasons'>> {
  const span = { from: Math.min(...windows.map(({ from }) => from)), to: Math.max(...windows.map(({ to }) => to)) }
  if (span.to - span.from > MAX_SPAN_YEARS * 366 * DAY)
    throw inputError('bad-request', `the seasons span more than ${MAX_SPAN_YEARS} years: leave out the oldest`)
  const source = await openFeed(deps, feed, span)
  const values: (string | null)[] = []
  for (const window of windows) {
    await setImmediate() // the observatory's own work goes on in between
    values.push(source && (await source.indexIn(window)))
  }
  return values
}

export async function readProgress(
  deps: ReadingDeps,
  { feed, window }: StudioRequest<'progress'>,
): Promise<StudioAnswer<'progress'>> {
  // Evidence waits for a publisher's revisions. A running total does not.
  const options = Object.fromEntries(
    Object.entries(feed.source.options).map(([name, value]) => [name, name.endsWith('finalAfterDays') ? 0 : value]),
  )
  const source = await openFeed(deps, { ...feed, source: { ...feed.source, options } }, window)
  if (!source?.values) return null
  const to = Math.min(window.to, Math.floor(source.values.to / DAY) * DAY)
  const value = to > window.from ? await source.indexIn({ from: window.from, to }) : null
  return value === null ? null : { value, to }
}
