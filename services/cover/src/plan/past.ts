import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import type { NamedParse } from '@nexus/evidence/packs/compute'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import type { Dataset } from '@nexus/kit/observation'
import { formatDay, parseDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import type { PlanDataset } from '../../../../oracles/sources/plan/v2/dataset.ts'
import { parseSeason, seasonName, seasonsWithin } from '../backtest/season.ts'
import { feedOf } from './feed.ts'
import type { Season } from './floods.ts'
import type { Plan, PlanPhase } from './schema.ts'

/** Past readings of the sources. */
export interface History {
  /** First day and the day after the last one, as day numbers. */
  first: number
  end: number
  /** Null: there is no such document. */
  documentOf(source: string, day: string): Promise<Uint8Array | null>
  /** The source has one document for all days. */
  isWhole(source: string): boolean
}

export interface PhasePast {
  phase: PlanPhase
  /** First day of each season on which it would have paid, by the name of the season. */
  paidOn: ReadonlyMap<string, string>
  /** Days with an answer. */
  judged: ReadonlySet<string>
  /** Days without one, and why. */
  unknown: ReadonlyMap<string, string>
  /** Each day on which a condition is unknown, whether or not the others decide the rule. */
  gaps?: readonly { day: string; condition: string; reason: string }[]
}

/** Runs the evidence code of a plan for each day of past seasons. @throws NexusError */
export async function pastOf(
  plan: Plan,
  catalogue: Catalogue,
  history: History,
): Promise<{ seasons: readonly Season[]; phases: readonly PhasePast[] }> {
  const season = parseSeason(plan.season)
  const seasons = seasonsWithin(season, history.first, history.end).map(({ year, first, end }) => ({
    name: seasonName(season, year),
    first: formatDay(first),
    end: formatDay(end),
  }))
  const phases: PhasePast[] = []
  for (const phase of plan.phases) phases.push(await phasePast(plan, phase, { catalogue, history, seasons }))
  return { seasons, phases }
}

interface PastDeps {
  catalogue: Catalogue
  history: History
  seasons: readonly Season[]
}

async function phasePast(plan: Plan, phase: PlanPhase, { catalogue, history, seasons }: PastDeps): Promise<PhasePast> {
  const feed = feedOf(plan, phase, catalogue)
  const { parse, merge } = await catalogue.source(feed.source.adapter, feed.source.codeHash).load()
  const { run } = await catalogue.model(feed.model, feed.modelVersion).load()
  const named: NamedParse = parse
  const sources = feed.source.dataset.split(',')
  const whole = new Map<string, PlanDataset>()
  const reach = reachOf(plan)
  const readingOf = async (source: string, day: string): Promise<PlanDataset> => {
    const known = whole.get(source)
    if (known !== undefined) return known
    const bytes = (await history.documentOf(source, day)) ?? new Uint8Array()
    const read = merge([named(bytes, feed.source.options, source)]) as PlanDataset // the feed's adapter is `plan`
    if (history.isWhole(source)) whole.set(source, read)
    return read
  }
  const [paidOn, judged, unknown] = [new Map<string, string>(), new Set<string>(), new Map<string, string>()]
  const gaps: { day: string; condition: string; reason: string }[] = []
  try {
    for (const { name, first, end } of seasons)
      for (
        let at = Math.max(parseDay(first) ?? 0, history.first);
        at < Math.min(parseDay(end) ?? 0, history.end);
        at++
      ) {
        const day = formatDay(at)
        const datasets = await Promise.all(sources.map(source => readingOf(source, day)))
        const near: PlanDataset = {
          observations: datasets.flatMap(dataset => around(dataset, at, reach)),
          coverage: { from: null, to: null, generatedAt: null, truncated: false },
          readings: Object.fromEntries(datasets.flatMap(({ readings }) => Object.entries(readings))),
        }
        const result = run(near, feed.params, { from: (at - 1) * SECONDS_PER_DAY, to: at * SECONDS_PER_DAY })
        const { value } = result.index
        for (const flag of result.quality.flags) {
          const [, condition, reason = ''] = /^(\S+): unknown, since (.*)$/s.exec(flag) ?? []
          if (condition !== undefined) gaps.push({ day, condition, reason })
        }
        if (value === null) {
          unknown.set(day, result.quality.flags.find(flag => flag.includes('unknown')) ?? 'unknown')
          continue
        }
        judged.add(day)
        if (value !== '1') continue
        paidOn.set(name, day)
        break // paid once a season
      }
  } catch (error) {
    throw refusalAsInputError(error)
  }
  return { phase, paidOn, judged, unknown, gaps }
}

/** Conditions look no further than so many days: the rest of a long history would only take time. Null if one compares with other years. */
function reachOf({ conditions }: Plan): number | null {
  const all = Object.values(conditions)
  if (all.some(condition => condition['normal'] !== undefined)) return null
  return 2 + Math.max(...all.flatMap(({ days = '-1..0' }) => days.split('..').map(day => Math.abs(Number(day)))))
}

/** The readings of a gauge near a day. A warning can be in force long after it began, so other sources stay whole. */
function around({ observations, readings }: PlanDataset, day: number, reach: number | null): Dataset['observations'] {
  if (reach === null || Object.values(readings).some(({ kind }) => kind !== 'gauge')) return observations
  /** They are in the order of time. */
  const firstFrom = (time: string): number => {
    let [low, high] = [0, observations.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((observations[middle]?.time ?? '') < time) low = middle + 1
      else high = middle
    }
    return low
  }
  return observations.slice(firstFrom(formatDay(day - reach)), firstFrom(formatDay(day + reach)))
}
