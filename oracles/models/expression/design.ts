/** What a designer asks of a rule. The model does not import this file, so it is not sealed. */
import { format } from '../../shared/decimal.ts'
import type { Window } from '../../types.ts'
import type { Data } from './data.ts'
import { add, compare, type Exact, ONE, round } from './exact.ts'
import { load } from './load.ts'
import type { Rule } from './rule.ts'
import { argument, listNodes, listVariables, type Node } from './syntax.ts'
import { findNeeds } from './v2/needs.ts'
import type { Table } from './v2/table.ts'
import { decide } from './v3/decide.ts'

/** Without data every outcome is possible, so this finds each stretch that can leave the season. @throws Refusal */
export function checkPeriod(rule: Rule, window: Window): void {
  decide(rule, { source: new Map(), gauges: [], fallback: new Map() }, window)
}

/** Whether a payout can be certain well before the season ends. A wrong answer changes only when a cover pays, never how much. */
export function canPayEarly(rule: Rule & { table?: Table | null }): boolean {
  const shares = (rule.table ?? rule).payout?.corners.map(({ share }) => share) ?? []
  const direction = findDirection(rule, rule.root)
  if (direction === 0 || [...rule.variables.values()].some(({ calendar }) => calendar === 'year')) return false
  return compare(shares.at(direction > 0 ? -1 : 0) ?? 0, 0) > 0
}

/** 1 if later days tend only to raise a number, -1 if only to lower it, else 0. */
function findDirection(rule: Rule, node: Node): number {
  if (node.kind !== 'call') return 0
  const { name, args } = node
  const first = argument(node, 0)
  if (name === 'count' || name === 'last') return 1
  if (name === 'sum')
    return first.kind === 'variable' && compare(rule.variables.get(first.name)?.min ?? 0, 0) < 0 ? 0 : 1
  if (args.length === 1 && (name === 'min' || name === 'max')) return name === 'max' ? 1 : -1
  if (!['+', '-', '*', '/', 'neg', 'exp', 'min', 'max', 'clip', '>', '>=', '<', '<=', 'and', 'or'].includes(name))
    return 0
  const lowers = (n: number) => (n === 0 ? ['neg', '<', '<='] : ['-', '/', '>', '>=']).includes(name)
  const directions = args.flatMap((arg, n) =>
    listVariables(arg).length === 0 ? [] : [findDirection(rule, arg) * (lowers(n) ? -1 : 1)],
  )
  return new Set(directions).size === 1 ? (directions[0] ?? 0) : 0
}

/** A feed is published on chain, so a longer list becomes one mean for all. */
const MAX_MEANS = 366

/** The parameter `fill`: the mean of each period over past seasons. Null if some period never had a value. */
export function longTermMeans(rule: Rule, data: Data, name: string, windows: readonly Window[]): string | null {
  const variable = rule.variables.get(name)
  if (variable === undefined || !rule.fillable.has(name) || windows.length === 0) return null
  const hasSpi = listNodes(rule.root).some(node => node.kind === 'call' && node.name === 'spi')
  const seasons = [data.source, ...data.gauges]
    .filter(source => source.has(name))
    .flatMap(source =>
      windows.map(window => {
        const tally = { total: 0, unknown: 0, used: new Set<never>() }
        const view = { rule, source, fallback: null, fills: false, until: Infinity, tally }
        return load(view, variable, hasSpi ? findNeeds(rule, window).season : window)
      }),
    )
  const length = Math.min(...seasons.map(({ low }) => low.length))
  const samples = Array.from({ length: length > MAX_MEANS ? 1 : length }, (): { sum: Exact; count: number } => ({
    sum: 0,
    count: 0,
  }))
  for (const { low, high } of seasons)
    for (let n = 0; n < length; n++) {
      const sample = samples[length > MAX_MEANS ? 0 : n]
      if (sample === undefined || low[n] !== high[n]) continue
      sample.sum = add(sample.sum, low[n] ?? 0)
      sample.count++
    }
  if (samples.some(({ count }) => count === 0)) return null
  const means = samples.map(({ sum, count }) => Number(round(sum, 4)) / ONE / count)
  const decimals = means.every(mean => Math.abs(mean) < 1) ? 3 : 1
  return means.map(mean => format(BigInt(Math.round(mean * 10 ** decimals)), decimals)).join()
}
