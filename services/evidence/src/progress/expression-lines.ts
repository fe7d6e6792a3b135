/** The terms of an expression over its season, from the model's own evaluator. */
import type { FeedSpec } from '@nexus/kit/feed'
import type { Dataset, Window } from '@nexus/kit/observation'
import { type Columns, isKnownAt, listColumns } from '../../../../oracles/models/expression/columns.ts'
import type { Source } from '../../../../oracles/models/expression/data.ts'
import { type Exact, withBudget } from '../../../../oracles/models/expression/exact.ts'
import { known, VALUE_BY_VALUE, type Values } from '../../../../oracles/models/expression/ranges.ts'
import { aggregate } from '../../../../oracles/models/expression/series.ts'
import { runs } from '../../../../oracles/models/expression/spells.ts'
import { argument, type Call, listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { exactNumber } from '../../../../oracles/models/expression/trace.ts'
import { readsOtherYears } from '../../../../oracles/models/expression/v2/check.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { openFrame } from '../../../../oracles/models/expression/v3/evaluate.ts'
import { readAnyRule, readDataOf } from '../../../../oracles/models/expression/versions.ts'
import type { Point, ProgressLine } from './format.ts'
import { medianLine, runAlong, trim } from './points.ts'
import { listTerms } from './quantities.ts'

const AGGREGATES = ['sum', 'count', 'mean', 'min', 'max']
/** Their values are picked from the whole season, so they are no line in time. */
const UNDATED = ['runs', 'nlargest', 'nsmallest', 'years']

interface Sheet {
  rule: Rule
  columns: Columns
  /** The end of the time that was measured. */
  until: number
}

export function drawExpression(feed: FeedSpec, dataset: Dataset, season: Window, until: number): ProgressLine[] {
  const rule = readAnyRule(feed.params)
  const { source, gauges } = readDataOf(feed.modelVersion, rule, dataset)
  const terms = listTerms(rule).map(({ key, term }) => ({ key, node: term.root }))
  function draw(own: Source): Point[][] {
    // No fallback and no mean fills a gap here.
    const tally = { total: 0, unknown: 0, used: new Set<never>() }
    const view = { rule, source: own, fallback: null, fills: false, until: Infinity, tally }
    const frame = openFrame(view, season)
    const evaluate = (node: Node) => withBudget(() => listColumns(view, season, node, [frame]))
    const columns = evaluate(rule.root)
    return terms.map(({ node }) =>
      drawTerm({ rule, until, columns: columns.has(node) ? columns : evaluate(node) }, node),
    )
  }
  const stations = (gauges.length === 0 ? [source] : gauges.map(gauge => new Map([...gauge, ...source]))).map(draw)
  return terms.map(({ key, node }, n) => {
    const lines = stations.map(station => trim(station[n] ?? []))
    const unit = rule.types.get(node)?.unit ?? ''
    const isGauged = lines.length > 1 && listOwn(node).some(one => one.kind === 'variable' && !source.has(one.name))
    return isGauged ? { key, unit, points: medianLine(lines), gauges: lines } : { key, unit, points: lines[0] ?? [] }
  })
}

const listOwn = (node: Node): Node[] => listNodes(node, call => !readsOtherYears(call))
const isNumber = ({ rule }: Sheet, node: Node): boolean => rule.types.get(node)?.shape === 'number'
const toNumber = (value: Exact | null): number | null => (value === null ? null : exactNumber(value))
const onlyValue = (values?: Values): Exact | null => (values && isKnownAt(values, 0) ? (values.low[0] ?? null) : null)

/** The values of a series whose periods have begun. */
function listDated(sheet: Sheet, node: Node): { at: number; value: Exact | null }[] {
  const { columns, until } = sheet
  const column = columns.get(node)
  const parts = listNodes(node, call => !isNumber(sheet, call))
  if (!column || parts.some(one => one.kind === 'call' && UNDATED.includes(one.name))) return []
  return column.spans.flatMap((span, n) => {
    const isKnown = isKnownAt(column, n) && (column.occurs?.[n] ?? 'once') === 'once'
    // A weekly report can be dated before the end of the season's week.
    if (!span || (isKnown ? span.from >= until : span.to > until)) return []
    return { at: Math.min(span.to, until) - 1, value: isKnown ? (column.low[n] ?? null) : null }
  })
}

function drawTerm(sheet: Sheet, node: Node): Point[] {
  if (!isNumber(sheet, node)) return listDated(sheet, node).map(({ at, value }) => [at, toNumber(value)])
  const signals = listOwn(node).flatMap(one => (one.kind === 'variable' ? trim(drawTerm(sheet, one)) : []))
  const times = [...Map.groupBy(signals, ([at]) => at)]
    .sort(([a], [b]) => a - b)
    .map(([at, points]): Point => [at, points.some(([, value]) => value === null) ? null : 1])
  const valueUntil = soFar(sheet, node)
  const line = runAlong(times, at => toNumber(valueUntil(at)))
  // A total of ten days has no value on the first nine, and that is no gap.
  return line.slice(
    Math.max(
      0,
      line.findIndex(([at, value]) => value !== null || isGap(times, at)),
    ),
  )
}

const isGap = (points: readonly Point[], time: number): boolean =>
  points.some(([at, value]) => at === time && value === null)

type SoFar = (at: number) => Exact | null

/** A number as the values that were reported until some time give it. It is null if only the whole season does. */
function soFar(sheet: Sheet, node: Node): SoFar {
  const isFixed = !listOwn(node).some(one => one.kind === 'variable' || (one.kind === 'call' && one.name === 'spi'))
  if (isFixed || node.kind !== 'call') return () => onlyValue(sheet.columns.get(node))
  if (node.args.length === 1 && AGGREGATES.includes(node.name)) return aggregateSoFar(sheet, node)
  const operate = VALUE_BY_VALUE.get(node.name)
  if (!operate) return () => null
  const operands = node.args.map(arg => soFar(sheet, arg))
  return at => {
    const values = operands.flatMap(operand => operand(at) ?? [])
    return values.length < operands.length ? null : onlyValue(operate(...values.map(value => known([value]))))
  }
}

function aggregateSoFar(sheet: Sheet, call: Call): SoFar {
  const inner = argument(call, 0)
  const isOfRuns = inner.kind === 'call' && inner.name === 'runs'
  const dated = listDated(sheet, isOfRuns ? argument(inner, 0) : inner)
  return time => {
    const past = dated.filter(({ at }) => at <= time)
    const reported = past.flatMap(({ value }) => value ?? [])
    if (reported.length === 0) return null
    // A gap ends a run, because nobody knows whether the condition held.
    const values = isOfRuns ? runs(known(past.map(({ value }) => value ?? 0))) : known(reported)
    return onlyValue(aggregate(values, call.name === 'count' ? 'sum' : call.name))
  }
}
