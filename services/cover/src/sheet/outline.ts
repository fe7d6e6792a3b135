/** Cuts an index into steps that each read as one phrase, without brackets. The steps are the same in every language. */
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import type { NamedStep, Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { findPhrase, type Match, type Phrase } from './patterns.ts'

export interface Outline {
  /** Each after those that it uses. The last is the index. */
  steps: readonly Node[]
  /** Of each call that is told. */
  matches: ReadonlyMap<Node, Match>
  named: readonly NamedStep[]
}

const COMPARISONS: readonly Phrase[] = ['above', 'atLeast', 'below', 'atMost', 'equal', 'unequal', 'not']
export const CONDITIONS: readonly Phrase[] = [...COMPARISONS, 'and', 'or']
const AGGREGATES: readonly Phrase[] = ['sum', 'mean', 'min', 'max', 'count', 'longestRun']
/** Within one of these, words read from left to right as the signs do. */
const CHAINS: readonly (readonly Phrase[])[] = [
  ['plus', 'minus'],
  ['times', 'divided'],
]

/** Whether the inner phrase can be read in only one way in this hole of the outer one. */
function readsInline(outer: Phrase, hole: string, inner: Phrase): boolean {
  if ('ce'.includes(hole)) return COMPARISONS.includes(inner) || inner === (outer === 'or' ? 'or' : 'and')
  if (hole === 'u') return AGGREGATES.includes(inner)
  return 'vw'.includes(hole) || (hole === 'y' && CHAINS.some(chain => chain.includes(outer) && chain.includes(inner)))
}

/** In a list of steps, the index has a name too. The definitions of a one-line expression are only abbreviations. */
const listNamed = ({ steps }: Rule): readonly NamedStep[] =>
  steps.every(({ name }) => name !== '') ? steps : steps.filter(({ says }) => says !== '')

/** @param named the steps to keep as their author cut them */
export function outlineIndex(rule: Rule, named = listNamed(rule)): Outline {
  const kept = new Set(named.map(({ node }) => node))
  const steps = new Set([...kept, rule.root])
  const matches = new Map<Node, Match>()
  const visited = new Set<Node>()
  function visit(node: Node): void {
    if (node.kind === 'call' && !visited.has(node)) {
      const match = findPhrase(rule, node, kept)
      matches.set(node, match)
      for (const [hole, part] of match.holes) {
        visit(part)
        const inner = matches.get(part)
        if (inner && !readsInline(match.phrase, hole, inner.phrase)) steps.add(part)
      }
    }
    visited.add(node)
  }
  for (const node of [...steps]) visit(node)
  return { steps: [...visited].filter(node => steps.has(node)), matches, named }
}
