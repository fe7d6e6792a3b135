/** The evaluator's values of each term, with the times that they stand for. Part of the trace. */
import type { Window } from '../../types.ts'
import { compare, ONE } from './exact.ts'
import { load, type View } from './load.ts'
import { listOtherSeasons, listSpiWindows } from './needs.ts'
import { fromRanges, hull, isKnown, rangeAt, rising, type Values } from './ranges.ts'
import { runs } from './spells.ts'
import { argument, type Call, integerArgument, listNodes, type Node } from './syntax.ts'
import { readsOtherYears } from './v2/check.ts'
import { compute, type Frame, openFrame } from './v3/evaluate.ts'
import type { Variable } from './variables.ts'

/** A value is unknown where `low` and `high` differ. */
export interface Column extends Values {
  /** The time of each value: its day, window, run or event. Of `max`, `min`, `first` and `last`, the time that they found. */
  spans: (Window | null)[]
  /** For each value, the positions in the first argument that it comes from; none where gaps hide them. Of `normal`, the position in each other season, or -1. */
  members?: number[][]
  /** Of a variable: the positions that the source lacks, even if they are filled. */
  gaps?: number[]
}

export type Columns = ReadonlyMap<Node, Column>

/** @param outcomes the frames that the evaluator tried. A column holds them all. */
export function listColumns(view: View, season: Window, root: Node, outcomes: readonly Frame[]): Columns {
  const columns = new Map<Node, Column>()
  const joined = openFrame(view, season)
  for (const node of listNodes(root, call => !readsOtherYears(call))) {
    if (node.kind === 'word') continue
    // Each outcome has its own runs, so these come from the joined condition.
    const isSet = view.rule.types.get(node)?.shape === 'set'
    const values = isSet ? compute(joined, node) : outcomes.map(frame => compute(frame, node)).reduce(join)
    joined.results.set(node, values)
    const variable = node.kind === 'variable' && view.rule.variables.get(node.name)
    if (variable) columns.set(node, dateVariable(joined, variable, values))
    else if (node.kind === 'call') columns.set(node, dateCall(joined, node, values, columns))
    else columns.set(node, { ...values, spans: values.low.map(() => null) })
  }
  return columns
}

const join = (a: Values, b: Values): Values =>
  a === b ? a : { ...fromRanges(a.low.map((_, n) => hull(rangeAt(a, n), rangeAt(b, n)))), periods: a.periods }

export const isKnownAt = ({ low, high }: Values, n: number): boolean => compare(low[n] ?? 0, high[n] ?? 0) === 0
const positionsFrom = (first: number, length: number): number[] => Array.from({ length }, (_, n) => first + n)

function dateVariable({ view, season }: Frame, variable: Variable, values: Values): Column {
  const own = load({ ...view, fallback: null, fills: false }, variable, season)
  const gaps = [...own.low.keys()].filter(n => !isKnownAt(own, n) && (own.periods?.[n]?.to ?? -Infinity) <= view.until)
  if (values.periods) return { ...values, spans: [...values.periods], gaps }
  const isReplaced = gaps.length > 0 && isKnown(values)
  const readings = (isReplaced ? view.fallback : view.source)?.get(variable.name)
  const times = Array.from(readings?.times ?? []).filter(time => time >= season.from)
  const spans = values.low.map((_, n) => {
    const from = times[n]
    return from === undefined || values.occurs?.[n] === 'any' ? null : { from, to: from + 1 }
  })
  return { ...values, spans, gaps: isReplaced ? [...values.low.keys()] : gaps }
}

function dateCall({ view, season }: Frame, call: Call, values: Values, columns: Columns): Column {
  if (call.name === 'years') return { ...values, spans: listOtherSeasons(call, season) }
  if (call.name === 'spi') return { ...values, spans: [listSpiWindows(call, season).own] }
  const x = columns.get(argument(call, 0))
  const members = x && findMembers(call, values, x, columns)
  if (members)
    return { ...values, members, spans: members.map(own => cover([own[0], own.at(-1)].map(n => x.spans[n ?? -1]))) }
  const shapeOf = (node: Node) => view.rule.types.get(node)?.shape
  const isTotal = ['sum', 'mean', 'count'].includes(call.name)
  if (isTotal) return { ...values, spans: [cover(x?.spans ?? [])] }
  const operands = call.args.filter(arg => shapeOf(arg) === shapeOf(call)).map(arg => columns.get(arg))
  return {
    ...values,
    spans: values.low.map((_, n) => cover(operands.map(one => one?.spans[n])) ?? values.periods?.[n] ?? null),
  }
}

const cover = (spans: readonly (Window | null | undefined)[]): Window | null =>
  spans.reduce<Window | null>(
    (a, b) => (a && b ? { from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) } : (b ?? a)),
    null,
  )

function findMembers(call: Call, values: Values, x: Column, columns: Columns): number[][] | undefined {
  const each = (find: (n: number) => number[]) => values.low.map((_, n) => find(n))
  const at = (position: Values | undefined, offset: number) => {
    const n = position && isKnownAt(position, 0) ? Number(position.low[0]) / ONE - 1 + offset : -1
    return n < 0 ? [] : [n]
  }
  switch (call.name) {
    case 'first':
    case 'last':
      return [at(values, 0)]
    case 'slice':
      return each(n => at(columns.get(argument(call, 1)), n))
    case 'rolling':
      return each(n => positionsFrom(n, integerArgument(call, 1)))
    case 'resample':
    case 'hours':
      return groupByPeriod(x.periods ?? [], values.periods ?? [])
    case 'runs':
      return findRuns(x)
    case 'max':
    case 'min':
      return call.args.length === 1 ? findExtremes(values, x, call.name === 'max' ? 'low' : 'high') : undefined
    case 'nlargest':
    case 'nsmallest':
      return findExtremes(values, x, call.name === 'nlargest' ? 'low' : 'high')
    default:
      return undefined
  }
}

function groupByPeriod(parts: readonly Window[], periods: readonly Window[]): number[][] {
  let n = 0
  const start = () => parts[n]?.from ?? Infinity
  return periods.map(({ from, to }) => {
    while (start() < from) n++
    const first = n
    while (start() < to) n++
    return positionsFrom(first, n - first)
  })
}

/** The earliest of equal values counts. @param end of the ranges, which is certain */
function findExtremes(found: Values, x: Values, end: 'low' | 'high'): number[][] {
  const taken = new Set<number>()
  return found[end].map(extreme => {
    const position = x[end].findIndex(
      (value, n) => !taken.has(n) && (x.occurs?.[n] ?? 'once') === 'once' && compare(value, extreme) === 0,
    )
    taken.add(position)
    return position < 0 ? [] : [position]
  })
}

function listStretches(holds: Values['low'], offset = 0): number[][] {
  const stretches: number[][] = []
  for (const [n, value] of holds.entries()) {
    if (value === 0) continue
    if ((holds[n - 1] ?? 0) === 0) stretches.push([])
    stretches.at(-1)?.push(offset + n)
  }
  return stretches
}

/** With gaps, a run has only its certain days. */
function findRuns(condition: Values): number[][] {
  return listStretches(condition.high).flatMap(({ 0: first = 0, length }) => {
    const part = rising(condition, values => values.slice(first, first + length))
    const certain = listStretches(part.low, first)
    const { low, occurs = [] } = runs(part)
    return low.map((shortest, n) => {
      if (occurs[n] !== 'once' && shortest === ONE) return []
      return (
        certain.splice(
          certain.findIndex(days => days.length * ONE === shortest),
          1,
        )[0] ?? []
      )
    })
  })
}
