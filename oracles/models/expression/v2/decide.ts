/** The four steps from a range to the index that is anchored. */
import type { Window } from '../../../types.ts'
import type { Data, Source } from '../data.ts'
import type { Decision as FirstDecision, Step } from '../decide.ts'
import { compare, max, min, round, withBudget } from '../exact.ts'
import { checkLoneGauge, joinGauges } from '../gauges.ts'
import type { Tally } from '../load.ts'
import { findSeason } from '../needs.ts'
import { clamp, findLowest, type ScaledRange } from '../payout.ts'
import type { Range } from '../ranges.ts'
import type { Rule } from '../rule.ts'
import { evaluate } from './evaluate.ts'
import { lookUp, lookUpRange, type Table } from './table.ts'

export interface Decision extends FirstDecision {
  /** The expression's value before the table, in units of the table's last decimal. Without a table, it is `unclamped`. */
  measured: bigint | null
}

/**
 * A table takes the place of the payout in all four steps, so gaps, gauges and early payment work as with a short one.
 * @param evaluator lets a trace see each evaluation
 * @throws Refusal
 */
export function decide(
  rule: Rule & { table?: Table | null },
  data: Data,
  window: Window,
  evaluator = evaluate,
): Decision {
  const { table, decimals } = rule
  const decision = withBudget(() => takeSteps(table ? { ...rule, ...table } : rule, data, window, evaluator))
  if (!table) return decision
  const index = decision.measured === null ? null : lookUp(table, decision.measured, decimals)
  return { ...decision, ...lookUpRange(table, decision, decimals), scaled: index, unclamped: index }
}

function takeSteps(rule: Rule, data: Data, window: Window, evaluator: typeof evaluate): Decision {
  const { payout, decimals } = rule
  const season = findSeason(rule, window)
  const isClosing = window.to === season.to
  const tally: Tally = { total: 0, unknown: 0, used: new Set() }
  const measure = (step: Step) =>
    measureRange({ rule, data, season, until: isClosing ? Infinity : window.to, tally, evaluator }, step)
  const scale = (range: Range): ScaledRange => ({ low: round(range.low, decimals), high: round(range.high, decimals) })

  const own = measure(1)
  const { total, unknown, used } = tally
  let range = scale(own)
  const { low, high } = range
  const decision = (step: Step, unclamped: bigint | null): Decision => {
    const scaled = payout && unclamped !== null ? clamp(payout, unclamped) : unclamped
    return {
      step,
      scaled,
      unclamped,
      measured: unclamped,
      low,
      high,
      unknown,
      total,
      stations: data.gauges.length,
      isClosing,
      used,
    }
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
  evaluator: typeof evaluate
}

function measureRange({ rule, data, season, until, tally, evaluator }: Measurement, step: Step): Range {
  const fallback = step >= 2 ? data.fallback : null
  const index = (source: Source) => evaluator({ rule, source, fallback, fills: step >= 3, until, tally }, season)
  if (data.gauges.length === 0) return index(data.source)
  const indexAt = (gauge: Source) => index(new Map([...gauge, ...data.source]))
  const indices = data.gauges.map(indexAt)
  const hasWitness = [...rule.variables.keys()].every(name => data.source.has(name) || data.fallback.has(name))
  if (hasWitness && indices.length === 1)
    return checkLoneGauge(joinGauges(indices), indexAt(data.fallback), rule.tolerance)
  if (hasWitness && indices.length === 2 && step >= 2) indices.push(indexAt(data.fallback))
  return joinGauges(indices)
}
