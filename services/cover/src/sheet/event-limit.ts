/** The most that one event can pay, such as one storm. It follows from the index and the payout rule alone. */
import { max } from '@nexus/kit/bigint'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Params, Window } from '@nexus/kit/observation'
import type { Readings } from '../../../../oracles/models/expression/data.ts'
import type { Exact } from '../../../../oracles/models/expression/exact.ts'
import { type Decision, decide } from '../../../../oracles/models/expression/v2/decide.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'

/** One event pays the same in every year. */
export const ANY_YEAR = 2001

/** Decides a season with a single event. @param value null if its strength is unknown */
export function measureOneEvent(rule: Rule, variable: string, value: Exact | null, season: Window): Decision {
  const middle = Math.floor((season.from + season.to) / 2)
  const event: Readings = { times: [middle], value: () => value, from: -Infinity, to: Infinity }
  return decide(rule, { source: new Map([[variable, event]]), gauges: [], fallback: new Map() }, season)
}

/**
 * Measures a season with one event of unknown strength, for which the model gives the range of the index.
 * @returns a part of the limit, where 10^18 is all; null unless the index counts only events
 */
export function findEventLimit(params: Params, formula: Formula, season: Window): bigint | null {
  try {
    const rule = readAnyRule(params)
    const [variable, second] = rule.variables.values()
    if (variable?.calendar !== 'event' || second) return null
    const { low, high } = measureOneEvent(rule, variable.name, null, season)
    const knots = formula.knots.flatMap(({ x }) => [x - 1n, x, x + 1n])
    const possible = [low ?? [], high ?? [], knots].flat().filter(x => (low ?? x) <= x && x <= (high ?? x))
    return possible.map(x => payoutAt(formula, x).payoutWad).reduce(max, 0n)
  } catch (error) {
    if (error instanceof Refusal) return null // strangers write feeds
    throw error
  }
}
