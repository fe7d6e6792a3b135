/** Follows a result back to the days that made it. Part of the trace. */
import type { Window } from '../../types.ts'
import { type Column, type Columns, isKnownAt } from './columns.ts'
import { compare } from './exact.ts'
import type { View } from './load.ts'
import { argument, type Call, type Node } from './syntax.ts'

/** Their values come from other years, or from no data. */
const NOT_OF_SEASON = ['years', 'normal', 'daily', 'hour']

/** Ascending and merged. A day without a value never counts. */
export function findCounted({ rule }: View, columns: Columns, result: Node): Window[] {
  const spans: Window[] = []
  const isNumber = (node: Node) => rule.types.get(node)?.shape === 'number'

  /** Whether 0 means that nothing happened, as for a condition or an excess. A dry day does count in a sum of rain. */
  function isSelective(node: Node): boolean {
    if (node.kind !== 'call' || isNumber(node)) return false
    if (rule.types.get(node)?.isCondition || ['max', 'clip', 'where', 'shortfall'].includes(node.name)) return true
    return node.args.some(isSelective)
  }

  function contributing(node: Node, positions: readonly number[] = [...(columns.get(node)?.low.keys() ?? [])]) {
    const { low = [], high = [] } = columns.get(node) ?? {}
    return isSelective(node)
      ? positions.filter(n => compare(low[n] ?? 0, 0) > 0 || compare(high[n] ?? 0, 0) < 0)
      : positions
  }

  /** Whether an operand has a part in a value. The branch that was not taken has none. */
  function takesPart(call: Call, column: Column, operand: number, n: number): boolean {
    const at = (index: number) => columns.get(argument(call, index))?.low[isNumber(argument(call, index)) ? 0 : n] ?? 0
    if (call.name === 'where') return operand !== (at(0) === 0 ? 1 : 2)
    const isChoice = ['min', 'max', 'or'].includes(call.name) && call.args.every(({ kind }) => kind === 'call')
    return !isChoice || !isKnownAt(column, n) || compare(at(operand), column.low[n] ?? 0) === 0
  }

  function visit(node: Node, positions: readonly number[]): void {
    const column = columns.get(node)
    if (column === undefined || positions.length === 0) return
    if (node.kind !== 'call' || node.name === 'spi') {
      for (const n of positions) if (column.spans[n] && isKnownAt(column, n)) spans.push(column.spans[n])
      return
    }
    if (NOT_OF_SEASON.includes(node.name)) return
    const x = argument(node, 0)
    const { members } = column
    if (members) visit(x, contributing(x, [...new Set(positions.flatMap(n => members[n] ?? []))]))
    else if (['sum', 'mean', 'count'].includes(node.name)) visit(x, contributing(x))
    else if (node.name === 'cumsum') {
      const last = positions.reduce((a, b) => Math.max(a, b))
      visit(
        x,
        contributing(x).filter(n => n <= last),
      )
    } else {
      // A number beside a series is a threshold or a weight, and so is what a daily condition is multiplied by.
      const operands = [...node.args.entries()].filter(([, arg]) => isNumber(arg) === isNumber(node))
      const masks = operands.filter(
        ([, arg]) => node.name === '*' && !isNumber(arg) && rule.types.get(arg)?.isCondition,
      )
      for (const [operand, arg] of masks.length > 0 ? masks : operands)
        visit(
          arg,
          positions.filter(n => takesPart(node, column, operand, n)),
        )
    }
  }

  visit(result, contributing(result))
  return merge(spans)
}

function merge(spans: readonly Window[]): Window[] {
  const merged: Window[] = []
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (last && from <= last.to) merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, to) }
    else merged.push({ from, to })
  }
  return merged
}
