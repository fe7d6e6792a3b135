/** The four steps from a range to the index that is anchored. */
import type { Observation, Window } from '../../types.ts'
import type { Data, Source } from './data.ts'
import { evaluate } from './evaluate.ts'
import { compare, max, min, round, withBudget } from './exact.ts'
import { checkLoneGauge, joinGauges } from './gauges.ts'
import type { Tally } from './load.ts'
import { findSeason } from './needs.ts'
import { clamp, findLowest, type ScaledRange } from './payout.ts'
import type { Range } from './ranges.ts'
import type { Rule } from './rule.ts'

/** 0: nothing is unknown. 1: what is unknown changes no payout. 2: the fallback. 3: gaps are filled. 4: the lowest payout. */
export type Step = 0 | 1 | 2 | 3 | 4

/** Indices are in units of their last decimal. `low`, `high` and the counts are those before any gap is filled. */
export interface Decision extends ScaledRange {
  step: Step
  /** What is anchored. Null if the premium returns. */
  scaled: bigint | null
  /** A possible index that pays the same. */
  unclamped: bigint | null
  unknown: number
  total: number
  /** The number of gauges; 0 for another source. */
  stations: number
  /** False for a cumulative reading before the season's end. */
  isClosing: boolean
  used: ReadonlySet<Observation>
}

/** @throws Refusal */
export const decide = (rule: Rule, data: Data, window: Window): Decision =>
  withBudget(() => takeSteps(rule, data, window))

function takeSteps(rule: Rule, data: Data, window: Window): Decision {
  const { payout, decimals } = rule
  const season = findSeason(rule, window)
  const isClosing = window.to === season.to
  const tally: Tally = { total: 0, unknown: 0, used: new Set() }
  const measure = (step: Step) =>
    measureRange({ rule, data, season, until: isClosing ? Infinity : window.to, tally }, step)
  const scale = (range: Range): ScaledRange => ({ low: round(range.low, decimals), high: round(range.high, decimals) })

  const own = measure(1)
  const { total, unknown, used } = tally
  let range = scale(own)
  const { low, high } = range
  const decision = (step: Step, unclamped: bigint | null): Decision => {
    const scaled = payout && unclamped !== null ? clamp(payout, unclamped) : unclamped
    return { step, scaled, unclamped, low, high, unknown, total, stations: data.gauges.length, isClosing, used }
  }
  if (payout && !isClosing) return decision(1, findLowest(payout, range).x)

  for (const step of [1, 2, 3] as const) {
    if (step === 2 && data.fallback.size === 0) continue
    if (step > 1) range = scale(within(measure(step), own))
    const index = findCertain(rule, range)
    if (index !== null) return decision(step === 1 && unknown === 0 ? 0 : step, index)
  }
  const lowest = payout && findLowest(payout, range)
  return decision(4, lowest && compare(lowest.share, 0) > 0 ? lowest.x : null)
}

/** No fallback takes back what the source has shown: a cumulative reading may have paid it. */
const within = (range: Range, { low, high }: Range): Range => ({
  low: min(max(range.low, low), high),
  high: min(max(range.high, low), high),
})

function findCertain({ payout }: Rule, range: ScaledRange): bigint | null {
  if (range.low !== null && range.low === range.high) return range.low
  const lowest = payout && findLowest(payout, range)
  return lowest?.isLevel ? lowest.x : null
}

interface Measurement {
  rule: Rule
  data: Data
  season: Window
  until: number
  tally: Tally
}

function measureRange({ rule, data, season, until, tally }: Measurement, step: Step): Range {
  const fallback = step >= 2 ? data.fallback : null
  const index = (source: Source) => evaluate({ rule, source, fallback, fills: step >= 3, until, tally }, season)
  if (data.gauges.length === 0) return index(data.source)
  const indexAt = (gauge: Source) => index(new Map([...gauge, ...data.source]))
  const indices = data.gauges.map(indexAt)
  const hasWitness = [...rule.variables.keys()].every(name => data.source.has(name) || data.fallback.has(name))
  if (hasWitness && indices.length === 1)
    return checkLoneGauge(joinGauges(indices), indexAt(data.fallback), rule.tolerance)
  if (hasWitness && indices.length === 2 && step >= 2) indices.push(indexAt(data.fallback))
  return joinGauges(indices)
}
