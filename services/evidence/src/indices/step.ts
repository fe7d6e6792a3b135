/** How a member enters the expression of an index. */
import { listVariables, type Node } from '../../../../oracles/models/expression/syntax.ts'

/** The one named step through which a variable enters the index. It reads no other variable. Null if there is none. */
export function findMemberStep(root: Node, variable: string): Node | null {
  function listOwn(node: Node): Node[] {
    const names = listVariables(node)
    if (!names.includes(variable)) return []
    return names.every(name => name === variable) || node.kind !== 'call' ? [node] : node.args.flatMap(listOwn)
  }
  const [step, second] = new Set(listOwn(root))
  return step?.label && !second ? step : null
}
