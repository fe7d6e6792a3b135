/** Names the column of each step. */
import { COMPARISONS, type Node } from '../../../../oracles/models/expression/syntax.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { type Heading, withUnit } from './book.ts'

const INFIX = ['+', '-', '*', '/', 'and', 'or', ...COMPARISONS]
const MAX_ITEMS = 4

/** A node as the design writes it, with earlier steps by their names. */
export function nodeText(node: Node): string {
  if (node.kind === 'number') return `${node.text} ${node.unit}`.trim()
  if (node.kind === 'list')
    return `[${node.items.slice(0, MAX_ITEMS).join(', ')}${node.items.length > MAX_ITEMS ? ', …' : ''}]`
  if (node.kind !== 'call') return node.name
  const isInfix = (one: Node) => one.kind === 'call' && INFIX.includes(one.name)
  const args = node.args.map(arg => arg.label ?? (isInfix(node) && isInfix(arg) ? `(${nodeText(arg)})` : nodeText(arg)))
  return isInfix(node) ? args.join(` ${node.name} `) : `${node.name === 'neg' ? '-' : node.name}(${args.join(', ')})`
}

/** An author's sentence stands beside the step's formula, and never replaces it. */
export function stepHeading({ steps, types }: Rule, node: Node): Heading {
  const step = steps.find(one => one.node === node && one.name !== '')
  const type = types.get(node)
  const title = withUnit(step?.title ?? nodeText(node), type?.isCondition ? '1 = yes' : type?.unit)
  const detail = step ? `${nodeText(node)}\n${step.says}`.trim() : ''
  return { title, detail, width: Math.min(48, Math.max(18, Math.ceil((title.length + detail.length) / 3))) }
}
