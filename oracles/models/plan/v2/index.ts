import { formatInstant } from '../../../shared/calendar.ts'
import { partsOf } from '../../../shared/parts.ts'
import type { WaitingResult } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { PlanDataset } from '../../../sources/plan/v2/dataset.ts'
import type { Dataset, Params, Window } from '../../../types.ts'
import { decide, namesIn, type Outcome, readRule } from '../rule.ts'
import { judgeEvents } from './events.ts'
import { type Judge, type Judged, unknown } from './judged.ts'
import { listMoments } from './moments.ts'
import { judgeForecast, judgeGauge } from './values.ts'

export const id = 'plan'
export const version = '2.0.0'
export const decimals = 0

export interface PlanResult extends WaitingResult {
  /** The first moment at which the rule holds or is unknown, in unix seconds; null if it fails at all of them. */
  readonly quietUntil: number | null
}

interface Evaluation extends Outcome {
  moment: number
  conditions: ReadonlyMap<string, Judged>
}

/**
 * 1 if the rule of a plan holds at one of its moments, 0 if it fails at all of them, and no index otherwise: `standards/plan.md`. The time
 * of the index is the moment that decided it. Leaving a source out can only take the index away, never change it.
 */
export function run(dataset: Dataset, params: Params, window: Window): PlanResult {
  const parts = partsOf(params)
  const rule = readRule(`${parts.get('')?.['rule'] ?? ''}`)
  const judges = [...new Set(namesIn(rule))].map(
    name => [name, createJudge(dataset as PlanDataset, name, parts.get(name), window)] as const,
  )
  const evaluations: Evaluation[] = []
  for (const moment of listMoments(params, window)) {
    const conditions = new Map(judges.map(([name, judge]) => [name, judge(moment)]))
    const outcome = decide(rule, name => conditions.get(name) ?? { holds: null, ids: [] })
    evaluations.push({ ...outcome, moment, conditions })
    if (outcome.holds === true) break
  }
  const open = evaluations.find(({ holds }) => holds !== false)
  const last = evaluations.at(-1)
  const deciding = last?.holds === true ? last : (open ?? last)
  const { holds = null, moment = window.to, conditions = [] } = deciding ?? {}
  const value = holds === null ? null : holds ? '1' : '0'
  const ids = holds === false ? evaluations.flatMap(one => one.ids) : holds ? (deciding?.ids ?? []) : []
  const used = [...new Set(ids)].sort()
  const notUsed = dataset.observations.length - used.length
  const inWords = ([name, { words }]: readonly [string, Judged]) => `${name}: ${words}`
  return {
    series: [],
    index: { time: value === null ? null : formatInstant(moment * 1000), value, scaled: value, decimals },
    used,
    quality: {
      used: used.length,
      excluded: value === null || notUsed === 0 ? {} : { 'not-used': notUsed },
      missingDays: 0,
      coverage: 1,
      flags: [...conditions].map(inWords),
    },
    waitingFor: value === null ? [...conditions].filter(([, one]) => one.holds === null).map(inWords) : [],
    quietUntil: open?.moment ?? null,
  }
}

function createJudge(dataset: PlanDataset, name: string, settings: Params | undefined, window: Window): Judge {
  const { source: from, is, days = '-1..0', ...params } = settings ?? {}
  const source = `${from ?? ''}`
  if (source === '') throw new Refusal('missing-param', `${excerpt(name)}.source is needed`)
  const reading = Object.hasOwn(dataset.readings, source) ? dataset.readings[source] : undefined
  if (reading === undefined) return () => unknown(source, 'it was not read')
  const { kind, coverage, problem, doubt = null } = reading
  if (problem !== null) return () => unknown(source, problem)
  const observations = dataset.observations.filter(({ attributes }) => attributes['source'] === source)
  if (kind === 'warning' || kind === 'decision') return judgeEvents(source, observations, `${days}`, doubt)
  const judge = kind === 'forecast' ? judgeForecast : judgeGauge
  return judge({ observations, coverage }, { source, is: `${is ?? ''}`, days: `${days}`, params }, window)
}
