/** Compares a source with the history that was priced. A price says nothing about a source that measures otherwise. */

import { fallbackOf, PLAN } from '@nexus/evidence/packs/feed-sources'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { withVersions } from '@nexus/evidence/packs/versions'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, Window } from '@nexus/kit/observation'
import { decimalsOf } from '../../../../oracles/shared/decimal.ts'
import { convert, unitNamed } from '../../../../oracles/shared/guards/units.ts'
import { givenAccess, listDatasets } from './access.ts'
import { expected, readPeriod, type Stage } from './attempt.ts'
import { narrowToStation } from './own-rows.ts'
import { listRecent, listSeasons, type Sold, valueSpan } from './periods.ts'
import { type Failed, failed, type PricedHistory } from './result.ts'

type Observations = Dataset['observations']

export interface Comparing {
  sold: Sold
  /** The period that has passed its rehearsal, if one has. */
  rehearsed: Window | null
  folder: string
  now: number
}

/** @returns how many values the two share, if all of these agree */
export async function compareWithHistory(
  stage: Stage,
  history: PricedHistory,
  comparing: Comparing,
): Promise<number | Failed> {
  const { sold, rehearsed, now } = comparing
  const priced = await readHistory(stage, history, comparing)
  if ('status' in priced) return priced
  const span = valueSpan(priced)
  const held = span && { ...span, to: Math.min(span.to, now) }
  // A service gives only the days that it is asked for, and the history may end before the rehearsed ones.
  const latest = held && (listSeasons(sold, held)[0] ?? listRecent(sold, held)[0])
  const sources = await alone(stage.feed, history.dataset, stage.sources[history.dataset], comparing)
  for (const window of [rehearsed ?? [], latest ?? []].flat()) {
    const read = await readPeriod({ ...stage, sources }, window, now)
    if (read.kind === 'failed') return read.failure
    if (read.kind !== 'read') continue
    const pairs = pairUp(priced.observations, ownValues(stage, read.dataset, history.dataset))
    const differing = pairs.filter(({ agrees }) => !agrees)
    const last = differing.at(-1)
    if (last)
      return failed(
        'history-differs',
        `${history.dataset} differs from the history that was priced in ${differing.length} of ${pairs.length} shared values: ` +
          `for ${last.time} it gives ${last.live}, and the history ${last.priced}`,
      )
    if (pairs.length > 0) return pairs.length
  }
  return 0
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
    const read = await readPeriod({ ...stage, feed, sources, only }, comparing.sold, comparing.now)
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

/** Values of the same time. Where a time has several, as for several places, both sides need as many, and they are paired by size. */
function pairUp(priced: Observations, live: Observations) {
  const byTime = (observations: Observations) =>
    Map.groupBy(
      observations.toSorted((a, b) => Number(a.value) - Number(b.value)),
      ({ time }) => time,
    )
  const ofHistory = byTime(priced)
  return [...byTime(live)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([time, values]) => {
      const others = ofHistory.get(time)
      if (others?.length !== values.length) return []
      return values.map((one, n) => {
        const other = others[n] ?? one
        return { time, live: amountText(one), priced: amountText(other), agrees: agree(one, other) }
      })
    })
}

const amountText = ({ value, unit }: Observations[number]): string => `${value} ${unit}`.trim()

/** One may be the other, rounded to fewer decimals. */
function agree(live: Observations[number], priced: Observations[number]): boolean {
  const [from, to] = [unitNamed(live.unit), unitNamed(priced.unit)]
  const a = from && to && from.dimension === to.dimension ? convert(`${live.value}`, from, to) : `${live.value}`
  const b = `${priced.value}`
  const halfDigit = 0.5 * 10 ** -Math.min(decimalsOf(a), decimalsOf(b))
  return a === b || Math.abs(Number(a) - Number(b)) <= halfDigit * (1 + 1e-6)
}
