/** What the evaluator did in one season, for wordings, statements and workbooks. The model does not import it, so it is not sealed. */
import { format } from '../../shared/decimal.ts'
import type { Dataset, Params, Window } from '../../types.ts'
import { type Column, type Columns, listColumns } from './columns.ts'
import { findCounted } from './counted.ts'
import type { Data } from './data.ts'
import { type Exact, ONE, round } from './exact.ts'
import type { View } from './load.ts'
import { findSeason, listOtherSeasons, listSpiWindows } from './needs.ts'
import { ANYTHING, type Range, rangeAt } from './ranges.ts'
import { argument, type Call, type Node } from './syntax.ts'
import { readsOtherYears } from './v2/check.ts'
import { matchBase } from './v2/normal.ts'
import { listBaseSeasons, viewOfBase } from './v2/normal-years.ts'
import type { NamedStep, Rule } from './v2/rule.ts'
import { type Decision, decide } from './v3/decide.ts'
import { evaluate, openFrame, tryOutcomes } from './v3/evaluate.ts'
import { readAnyRule, readDataOf } from './versions.ts'

export type { Column } from './columns.ts'

export interface Trace {
  rule: Rule
  season: Window
  decision: Decision
  /** One; or one for each gauge, and then the fallback if it is a witness. They have the data of the step that decided. */
  worksheets: Worksheet[]
  /** The one whose index is nearest to the decided one. */
  main: Worksheet
}

export interface Worksheet {
  source: 'source' | 'gauge' | 'fallback'
  season: Window
  /** Before rounding, the table and clamping. */
  index: Range
  /** Each term of this season, arguments first. */
  columns: Columns
  steps: (NamedStep & Column & { counted: Window[] })[]
  /** The days that made the index, such as those of the longest run. */
  counted: Window[]
  /** By the call of `years`, `normal` or `spi`. The first of `spi` has its own months. */
  otherYears: ReadonlyMap<Node, { season: Window; columns: Columns }[]>
}

/** With the unit conversion of the feed's own version. @throws Refusal */
export function traceDataset(feed: { modelVersion: string; params: Params }, dataset: Dataset, window: Window): Trace {
  const rule = readAnyRule(feed.params)
  return traceSeason(rule, readDataOf(feed.modelVersion, rule, dataset), window)
}

/** @throws Refusal */
export function traceSeason(rule: Rule, data: Data, window: Window): Trace {
  let views: View[] = []
  const decision = decide(rule, data, window, (view, season) => {
    // Each step for gaps replaces the evaluations of the one before.
    views = views.filter(({ fallback, fills }) => fallback === view.fallback && fills === view.fills)
    views.push({ ...view, tally: { total: 0, unknown: 0, used: new Set() } })
    return evaluate(view, season)
  })
  const season = findSeason(rule, window)
  const gauges = data.gauges.length
  const worksheets = views.map((view, n) =>
    fillWorksheet(rule, view, season, gauges === 0 ? 'source' : n < gauges ? 'gauge' : 'fallback'),
  )
  const decided = Number(decision.measured ?? 0) / 10 ** (rule.table ?? rule).decimals
  // A silent gauge allows every index, so the farther end of a range counts.
  const distance = ({ index }: Worksheet) =>
    Math.max(decided - exactNumber(index.low), exactNumber(index.high) - decided)
  const main = worksheets.reduce((a, b) => (distance(b) < distance(a) ? b : a))
  return { rule, season, decision, worksheets, main }
}

function fillWorksheet({ root, steps }: Rule, view: View, season: Window, source: Worksheet['source']): Worksheet {
  const columns = listColumns(view, season, root, tryOutcomes(view, season))
  const otherYears = new Map<Node, { season: Window; columns: Columns }[]>()
  for (const [node, column] of columns) {
    if (node.kind !== 'call' || !readsOtherYears(node)) continue
    const inner = argument(node, 0)
    const open = (own: View, other: Window) => ({
      season: other,
      columns: listColumns(own, other, inner, [openFrame(own, other)]),
    })
    if (node.name !== 'normal') {
      otherYears.set(
        node,
        listWindows(node, season).map(other => open(view, other)),
      )
      continue
    }
    const bases = listBaseSeasons(view.rule, node, season)
    const others = bases.map(base => open(viewOfBase(view, base), base.window))
    otherYears.set(node, others)
    const positions = bases.map((base, n) =>
      matchBase(column.periods ?? [], base, others[n]?.columns.get(inner)?.periods ?? []),
    )
    column.members = column.low.map((_, n) => positions.map(year => year[n] ?? 0))
  }
  const result = columns.get(root)
  return {
    source,
    season,
    index: result ? rangeAt(result, 0) : ANYTHING,
    columns,
    // A step that only other years use has no values in this one.
    steps: steps.map(step => ({
      ...step,
      ...(columns.get(step.node) ?? { low: [], high: [], spans: [] }),
      counted: findCounted(view, columns, step.node),
    })),
    counted: findCounted(view, columns, root),
    otherYears,
  }
}

function listWindows(call: Call, season: Window): Window[] {
  if (call.name !== 'spi') return listOtherSeasons(call, season)
  const { own, calibration } = listSpiWindows(call, season)
  return [own, ...calibration]
}

/** Without trailing zeros. Null for the infinite end of a range. */
export function exactText(x: Exact, maxDecimals = 4): string | null {
  const units = round(x, maxDecimals)
  return units === null ? null : format(units, maxDecimals).replace(/\.0*$|(\.\d*?)0+$/, '$1')
}

export const exactNumber = (x: Exact): number => (typeof x === 'number' ? x / ONE : Number(exactText(x, 17)))
