/** Evaluates an expression for one station and season. */
import type { Window } from '../../../types.ts'
import { ONE, spend } from '../exact.ts'
import { load, type View } from '../load.ts'
import { listOtherSeasons, listSpiWindows } from '../needs.ts'
import { fromRanges, hull, isKnown, known, type Range, rangeAt, VALUE_BY_VALUE, type Values } from '../ranges.ts'
import { aggregate, cumsum, extremes, rolling, shortfall, slice } from '../series.ts'
import { listFirsts, listOutcomes, runs } from '../spells.ts'
import { spi } from '../spi.ts'
import { argument, type Call, errorAt, integerArgument, type Node, wordArgument } from '../syntax.ts'
import { readsOtherYears } from '../v2/check.ts'
import { normal } from '../v2/normal.ts'
import { listBaseSeasons, viewOfBase } from '../v2/normal-years.ts'
import { daily, hourOfDay, hours, listLasts, resample } from '../v2/series.ts'
import { exp } from './exp.ts'

/** So many outcomes of `first`, `last` and `runs` are tried one by one, which gives a narrower range than taking them together. */
const MAX_OUTCOMES = 32

export interface Frame {
  view: View
  season: Window
  results: Map<Node, Values>
  /** What all outcomes share: the variables by name, and other years by their call. */
  shared: Map<string | Node, Values>
}

export const openFrame = (view: View, season: Window): Frame => ({
  view,
  season,
  results: new Map(),
  shared: new Map(),
})

/** The lowest and the highest index that the unknown values allow. @throws Refusal */
export const evaluate = (view: View, season: Window): Range =>
  tryOutcomes(view, season)
    .map(frame => rangeAt(compute(frame, view.rule.root), 0))
    .reduce(hull)

/** A frame for each outcome that is tried. Complete data have one. @throws Refusal */
export const tryOutcomes = (view: View, season: Window): Frame[] => branch(openFrame(view, season), 0, MAX_OUTCOMES)

function branch(frame: Frame, index: number, limit: number): Frame[] {
  const call = frame.view.rule.branches[index]
  if (call === undefined) return [frame]
  const condition = compute(frame, argument(call, 0))
  if (isKnown(condition)) return branch(frame, index + 1, limit)
  const outcomes =
    call.name === 'runs'
      ? listOutcomes(condition, limit).map(runs)
      : findPositions(frame, call).map(one => known([one]))
  if (outcomes.length === 0 || outcomes.length > limit) return branch(frame, index + 1, limit)
  return outcomes.flatMap(outcome => {
    const results = new Map(frame.results).set(call, outcome)
    return branch({ ...frame, results }, index + 1, Math.floor(limit / outcomes.length))
  })
}

/** @throws Refusal */
export function compute(frame: Frame, node: Node): Values {
  if (node.kind === 'number' || node.kind === 'list') return known(frame.view.rule.constants.get(node) ?? [])
  const { view, season, shared, results } = frame
  if (node.kind === 'call') {
    const cache = readsOtherYears(node) ? shared : results
    const values = cache.get(node) ?? apply(frame, node)
    cache.set(node, values)
    spend(20 + values.low.length)
    return values
  }
  const variable = view.rule.variables.get(node.name)
  if (variable === undefined) throw errorAt(view.rule.text, node.at, `unknown variable "${node.name}"`)
  const values = shared.get(node.name) ?? load(view, variable, season)
  shared.set(node.name, values)
  return values
}

function requireLength({ view }: Frame, call: Call, x: Values, length: number): number {
  if (length <= x.low.length || x.occurs) return length
  throw errorAt(view.rule.text, call.at, `${call.name} can need ${length} values, and the season has ${x.low.length}`)
}

function findPositions(frame: Frame, call: Call) {
  const x = compute(frame, argument(call, 0))
  const list = call.name === 'first' ? listFirsts : listLasts
  return list(x, call.args.length > 1 ? requireLength(frame, call, x, integerArgument(call, 1)) : x.low.length)
}

function apply(frame: Frame, call: Call): Values {
  const { view, season } = frame
  const { name, args } = call
  const during = (window: Window) => compute(openFrame(view, window), argument(call, 0))
  if (name === 'years') return fromRanges(listOtherSeasons(call, season).map(other => rangeAt(during(other), 0)))
  if (name === 'normal') {
    // Only this season's dates are needed, not its data.
    const blank = {
      ...view,
      source: new Map(),
      fallback: null,
      tally: { total: 0, unknown: 0, used: new Set<never>() },
    }
    const { periods = [] } = compute(openFrame(blank, season), argument(call, 0))
    const years = listBaseSeasons(view.rule, call, season).map(base => ({
      ...base,
      values: compute(openFrame(viewOfBase(view, base), base.window), argument(call, 0)),
    }))
    return normal(periods, years, view.fills)
  }
  if (name === 'spi') {
    const { own, calibration } = listSpiWindows(call, season)
    const total = (window: Window) => rangeAt(aggregate(during(window), 'sum'), 0)
    return fromRanges([spi(total(own), calibration.map(total), view.fills)])
  }
  const x = compute(frame, argument(call, 0))
  const second = () => rangeAt(compute(frame, argument(call, 1)), 0)
  const count = () => requireLength(frame, call, x, integerArgument(call, 1))
  const refuse = (problem: string) => errorAt(view.rule.text, call.at, problem)
  switch (name) {
    case 'daily':
      return daily(x, season, refuse)
    case 'hour':
      return hourOfDay(x)
    case 'hours':
      return hours(x, integerArgument(call, 1), integerArgument(call, 2), refuse)
    case 'count':
      return aggregate(x, 'sum')
    case 'runs':
      return runs(x)
    case 'first':
    case 'last': {
      const positions = findPositions(frame, call)
      return fromRanges([{ low: positions[0] ?? 0, high: positions.at(-1) ?? 0 }])
    }
    case 'slice': {
      const [first, last] = [Number(second().low) / ONE, Number(second().high) / ONE]
      const length = integerArgument(call, 2)
      requireLength(frame, call, x, last + length - 1)
      return slice(x, first, last, length)
    }
    case 'cumsum':
      return cumsum(x)
    case 'resample':
      return resample(x, wordArgument(call, 1), wordArgument(call, 2), season.from)
    case 'rolling':
      return rolling(x, count(), wordArgument(call, 2))
    case 'nlargest':
      return extremes(x, count(), -1)
    case 'nsmallest':
      return extremes(x, count(), 1)
    case 'shortfall':
      return shortfall(x, second())
  }
  const operate = name === 'exp' ? exp : VALUE_BY_VALUE.get(name)
  if (operate === undefined || (args.length === 1 && (name === 'min' || name === 'max'))) return aggregate(x, name)
  const operands = args.map(arg => compute(frame, arg))
  const many = operands.filter((_, n) => view.rule.types.get(argument(call, n))?.shape !== 'number')
  if (many.some(({ low }) => low.length !== many[0]?.low.length)) {
    const lengths = many.map(({ low }) => low.length).join(' and ')
    throw refuse(`the lengths differ: ${lengths} values. Use slice`)
  }
  const { low, high } = operate(...operands)
  return { low, high, periods: many.find(({ periods }) => periods)?.periods, occurs: many[0]?.occurs }
}
