/** What a trace tells people, as small plain data in no language. */
import type { Window } from '@nexus/kit/observation'
import type { Step } from '../../../../oracles/models/expression/decide.ts'
import { compare, type Exact, max, min } from '../../../../oracles/models/expression/exact.ts'
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import { exactText, type Trace } from '../../../../oracles/models/expression/trace.ts'
import { outlineIndex } from './outline.ts'

/** Decimal texts, equal if the value is known. Null is no bound. */
export type Bounds = readonly [low: string | null, high: string | null]

/** `held` and `many` count only the values that are known. */
export type StepResult =
  | { kind: 'listed'; values: readonly Bounds[]; on?: Window }
  | { kind: 'held'; count: number; total: number }
  | { kind: 'many'; count: number; bounds: Bounds }

export interface Working {
  /** For each step of the outline but the last. Null for a constant, and for a step that only other years use. */
  results: readonly (StepResult | null)[]
  counted: readonly Window[]
  /** The index before any table and clamping, in units of its last decimal. */
  measured: bigint
  /** False if the data allow other indexes too. */
  isExact: boolean
  gapStep: Step
  missing: number
  isClosing: boolean
  sources: number
}

const MAX_LISTED = 12

/** Null if the season has no index. */
export function summariseTrace(trace: Trace): Working | null {
  const { rule, decision, main, worksheets } = trace
  if (decision.measured === null) return null
  const { index } = main
  return {
    results: outlineIndex(rule)
      .steps.slice(0, -1)
      .map(node => summariseStep(trace, node)),
    counted: main.counted,
    measured: decision.measured,
    isExact: decision.low === decision.high && compare(index.low, index.high) === 0,
    gapStep: decision.step,
    missing: decision.unknown,
    isClosing: decision.isClosing,
    sources: worksheets.length,
  }
}

function summariseStep({ rule, main }: Trace, node: Node): StepResult | null {
  const [column, type] = [main.columns.get(node), rule.types.get(node)]
  if (!column || !type || node.kind === 'number' || node.kind === 'list') return null
  const text = (x: Exact) => exactText(x, Math.max(2, (rule.table ?? rule).decimals))
  // Runs and events that a gap may hide are left out.
  const ranges = column.low
    .map((low, n) => ({ low, high: column.high[n] ?? low }))
    .filter((_, n) => (column.occurs?.[n] ?? 'once') === 'once')
  const known = ranges.flatMap(({ low, high }) => (compare(low, high) === 0 ? [low] : []))
  if (type.isCondition && type.shape !== 'number')
    return { kind: 'held', count: known.filter(holds => holds !== 0).length, total: known.length }
  if (ranges.length <= MAX_LISTED) {
    const on = node.kind === 'call' && ['first', 'last'].includes(node.name) && column.spans[0]
    return { kind: 'listed', values: ranges.map(({ low, high }) => [text(low), text(high)]), ...(on && { on }) }
  }
  if (known.length === 0) return { kind: 'listed', values: [[null, null]] }
  return { kind: 'many', count: known.length, bounds: [text(known.reduce(min)), text(known.reduce(max))] }
}
