/** Which days an expression reads. */
import type { Window } from '../../../types.ts'
import { findSeason, findNeeds as findUsualNeeds, type Needs } from '../needs.ts'
import type { Rule } from '../rule.ts'
import { argument, listNodes } from '../syntax.ts'
import { listBaseSeasons } from './normal-years.ts'

/** @throws Refusal */
export function findNeeds(rule: Rule, window: Window): Needs {
  const { season, all } = findUsualNeeds(rule, window)
  const windows = [all]
  for (const node of listNodes(rule.root)) {
    if (node.kind !== 'call' || node.name !== 'normal') continue
    const inner = { ...rule, root: argument(node, 0), lastDay: '' }
    for (const base of listBaseSeasons(rule, node, findSeason(rule, window)))
      windows.push(findUsualNeeds(inner, base.window).all)
  }
  return { season, all: windows.reduce((a, b) => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) })) }
}
