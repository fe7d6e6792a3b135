import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, Observation, Params, Window } from '@nexus/kit/observation'
import { partsOf } from '../../../oracles/shared/parts.ts'

/** A plan is measured for one day. Its gauges are shown for so long before. */
const BEFORE_SECONDS = 30 * 86_400

export interface Gauge {
  /** As the plan names it; null for the only gauge of a feed. */
  name: string | null
  unit: string
  /** Unix seconds and the level, oldest first; null where it is missing. */
  levels: (readonly [at: number, value: number | null])[]
  limit: { value: number; side: 'below' | 'above' } | null
}

function gaugeOf(observations: readonly Observation[], { from, to }: Window): Pick<Gauge, 'unit' | 'levels'> {
  const levels = observations
    .map(({ time, value }) => [Date.parse(time) / 1000, value === null ? null : Number(value)] as const)
    .filter(([at]) => at >= from && at < to)
  return { unit: observations[0]?.unit ?? '', levels: levels.sort(([a], [b]) => a - b) }
}

/** Only a threshold of single levels can be drawn beside them: one of a sum or a change cannot. */
function limitOf({ source: _, days: __, is, operation, by, ...more }: Params): Gauge['limit'] {
  const [, sign, value] = /^ *([<>])=? *(\S+) *$/.exec(`${is}`) ?? []
  const isOfLevels = by === 'value' && (operation === 'most' || operation === 'least') && Object.keys(more).length === 0
  return sign && isOfLevels ? { value: Number(value), side: sign === '<' ? 'below' : 'above' } : null
}

/** The gauge of a cover on a river, or all gauges of a plan. */
export function gaugesOf(feed: FeedSpec, { observations }: Dataset, window: Window): Gauge[] {
  const conditions = [...partsOf(feed.params).values()]
  const sources = [...partsOf(feed.source.options)].filter(([, { kind }]) => kind === 'gauge')
  // the reading that decided can lie in the day after the window
  const to = window.to + (feed.params['everyMinutes'] === undefined ? 0 : 86_400)
  const ofPlan = sources.map(([name]) => ({
    name,
    ...gaugeOf(
      observations.filter(({ attributes }) => attributes['source'] === name),
      { from: window.to - BEFORE_SECONDS, to },
    ),
    limit: limitOf(conditions.find(({ source }) => source === name) ?? {}),
  }))
  const all = feed.model === 'plan' ? ofPlan : [{ name: null, ...gaugeOf(observations, window), limit: null }]
  return all.filter(({ levels }) => levels.filter(([, value]) => value !== null).length > 1)
}
