/** Compares a source with the history that was priced. A price says nothing about a source that measures otherwise. */

import { fallbackOf, listDatasets, PLAN } from '@nexus/evidence/packs/feed-sources'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { withVersions } from '@nexus/evidence/packs/versions'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, Window } from '@nexus/kit/observation'
import { givenAccess } from './access.ts'
import { expected, readPeriod, type Stage } from './attempt.ts'
import { narrowToStation } from './own-rows.ts'
import { haveSameStep, type Pair, pairUp } from './pairs.ts'
import { listRecent, listSeasons, type Sold, valueSpan } from './periods.ts'
import { type Failed, failed, type PricedHistory } from './result.ts'

type Observations = Dataset['observations']

export interface Comparing {
  sold: Sold
  /** The period that has passed its rehearsal, if one has. */
  rehearsed: Window | null
  folder: string
  now: number
  /** A cache of its own, so that the phases of an offer parse their history once. */
  parseHistory?: Stage['parse']
  /** Is called for each variable that shares no value with a history that does not require it. */
  onNotCompared?: (reason: string) => void
}

/** Each variable is compared by itself. @returns how many values the two share, if all of these agree */
export async function compareWithHistory(
  stage: Stage,
  history: PricedHistory,
  comparing: Comparing,
): Promise<number | Failed> {
  const { sold, rehearsed, now } = comparing
  const priced = await readHistory(stage, history, comparing)
  if ('status' in priced) return priced
  const sources = await alone(stage.feed, history.dataset, stage.sources[history.dataset], comparing)
  const ofHistory = groupByVariable(stage.feed, history.dataset, priced.observations)
  if (ofHistory.size === 0)
    return failed(
      'history-unreadable',
      `the history of ${history.dataset} has none of the variables that this feed reads`,
    )
  const reads = new Map<string, ReturnType<typeof readPeriod>>()
  let shared = 0
  for (const [variable, observations] of ofHistory) {
    const subject = variable === '' ? history.dataset : `${variable} of ${history.dataset}`
    const span = valueSpan({ ...priced, observations })
    const held = span && { ...span, to: Math.min(span.to, now) }
    // A service gives only the days that it is asked for, and the history may end before the rehearsed ones.
    const latest = held ? [listSeasons(sold, held)[0], listRecent(sold, held)[0]] : []
    let [pairs, isComparable]: [Pair[], boolean] = [[], false]
    for (const window of [rehearsed, ...latest]) {
      if (!window || pairs.length > 0) continue
      const key = `${window.from} ${window.to}`
      const reading = reads.get(key) ?? readPeriod({ ...stage, sources }, window, now)
      reads.set(key, reading)
      const read = await reading
      if (read.kind === 'failed') return read.failure
      if (read.kind !== 'read') continue
      const live =
        groupByVariable(stage.feed, history.dataset, ownValues(stage, read.dataset, history.dataset)).get(variable) ??
        []
      pairs = pairUp(observations, live)
      isComparable ||= haveSameStep(observations, live)
    }
    if (pairs.length === 0 && isComparable) {
      const reason = `${subject} shares no value with the history that was priced, which ends on ${observations.at(-1)?.time.slice(0, 10)}: extend the history, or write "histories": [] if you priced on other data on purpose`
      if (history.requireOverlap) return failed('history-not-compared', reason)
      comparing.onNotCompared?.(reason)
    }
    const failure = findDifference(subject, pairs)
    if (failure) return failure
    shared += pairs.length
  }
  return shared
}

function findDifference(subject: string, pairs: readonly Pair[]): Failed | null {
  const differing = pairs.filter(({ agrees }) => !agrees)
  const last = differing.at(-1)
  if (last === undefined) return null
  return failed(
    'history-differs',
    `${subject} differs from the history that was priced in ${differing.length} of ${pairs.length} shared values: ` +
      `for ${last.time} it gives ${last.live}, and the history ${last.priced}`,
  )
}

/** Only those that the feed reads from this dataset: a history also has those of other phases. A plain series has no name. */
function groupByVariable(feed: FeedSpec, dataset: string, observations: Observations): Map<string, Observations> {
  const names = listDatasets(feed).flatMap(one => (one.dataset === dataset && one.part) || [])
  if (names.length === 0)
    return Map.groupBy(observations, ({ attributes }) =>
      feed.source.options['variables'] ? `${attributes['place']}` : '',
    )
  const groups = Map.groupBy(
    observations,
    ({ attributes }) => `${attributes['variable'] ?? (names.length === 1 ? names[0] : '')}`,
  )
  return new Map([...groups].filter(([name]) => names.includes(name)))
}

/** The feed's other sources are empty, so that none of them is asked for days that it no longer has. */
async function alone(feed: FeedSpec, dataset: string, own: Sources[string] | Uint8Array | undefined, at: Comparing) {
  const sources: Sources = {}
  for (const one of listDatasets(feed)) {
    const given = (one.dataset === dataset && own) || new Uint8Array()
    sources[one.dataset] = given instanceof Uint8Array ? await givenAccess(one, given, at) : given
  }
  return sources
}

/** The history takes the place of its source. */
async function readHistory(stage: Stage, history: PricedHistory, comparing: Comparing): Promise<Dataset | Failed> {
  const { dataset, reader, data } = history
  const unreadable = (why: string) => failed('history-unreadable', `the history of ${dataset} cannot be read: ${why}`)
  try {
    const source = reader && {
      ...reader,
      dataset,
      codeHash: withVersions(stage.catalogue).source(reader.adapter, reader.codeHash).codeHash,
    }
    const feed = { ...stage.feed, source: source ?? stage.feed.source }
    const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data
    const sources = await alone(feed, dataset, narrowToStation(bytes, reader?.options), comparing)
    const only = fallbackOf(feed) === null ? null : stage.only
    const parse = comparing.parseHistory ?? stage.parse
    const read = await readPeriod({ ...stage, feed, sources, only, parse }, comparing.sold, comparing.now)
    if (read.kind !== 'read') return unreadable(read.kind === 'empty' ? 'it has no values' : read.failure.reason)
    const observations = ownValues(stage, read.dataset, dataset)
    return observations.length > 0 ? { ...read.dataset, observations } : unreadable('it has no values')
  } catch (caught) {
    return unreadable(expected(caught).message)
  }
}

const ownValues = ({ feed }: Stage, { observations }: Dataset, dataset: string): Observations =>
  observations.filter(
    ({ value, attributes }) => value !== null && (feed.source.adapter !== PLAN || attributes['source'] === dataset),
  )
