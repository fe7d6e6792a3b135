/** Which days an expression reads. */
import type { Window } from '../../../types.ts'
import { findNeeds as findUsualNeeds, type Needs } from '../needs.ts'
import type { Rule } from '../rule.ts'
import type { Node } from '../syntax.ts'

/** `normal` reads the same days as `years`. */
const asYears = (node: Node): Node =>
  node.kind === 'call'
    ? { ...node, name: node.name === 'normal' ? 'years' : node.name, args: node.args.map(asYears) }
    : node

/** @throws Refusal */
export const findNeeds = (rule: Rule, window: Window): Needs =>
  findUsualNeeds({ ...rule, root: asYears(rule.root) }, window)
