/** What an author states about the definitions of an expression. None of it changes a number. */
import { readParams } from '../../../shared/params.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import type { Type } from '../check.ts'
import type { Node } from '../syntax.ts'
import type { Parsed } from './syntax.ts'

export interface NamedStep {
  /** As formulas write it. Empty for an index without a name. */
  name: string
  /** With blanks for underscores. */
  title: string
  node: Node
  unit: string
  /** The author's sentence, or empty. */
  says: string
}

export const MAX_SENTENCE_LENGTH = 300
export const MAX_UNIT_LENGTH = 24

/** Controls, line breaks, and marks that would reorder the numbers beside a text. */
const NOT_PLAIN = /[^ -~\u00a0-\u2027\u202f-\u2065\u206a-\uffff]/

/** @throws Refusal */
export function readLine(param: string, text: string, maxLength: number): string {
  if (text.length <= maxLength && !NOT_PLAIN.test(text)) return text
  throw new Refusal('bad-param', `${param} must be one line of at most ${maxLength} characters`, { param })
}

/** @throws Refusal */
export function readStatements(definitions: Parsed['definitions'], parts: ReadonlyMap<string, Params>) {
  const [units, sentences] = [new Map<Node, string>(), new Map<string, string>()]
  for (const [name, node] of definitions) {
    const read = readParams(parts.get(name) ?? {}, ['says', 'stepUnit'])
    sentences.set(name, readLine(`${name}.says`, read.text('says', ''), MAX_SENTENCE_LENGTH))
    const param = `${name}.stepUnit`
    const unit = readLine(param, read.text('stepUnit', ''), MAX_UNIT_LENGTH)
    if (unit === '') continue
    if ((units.get(node) ?? unit) !== unit)
      throw new Refusal('bad-param', `"${name}" is the same as "${node.label}": give them one unit`, { param })
    units.set(node, unit)
  }
  return { units, sentences }
}

/** Each definition, and then the index if it is none of them. */
export function listSteps(
  { root, definitions }: Pick<Parsed, 'root' | 'definitions'>,
  types: ReadonlyMap<Node, Type>,
  sentences: ReadonlyMap<string, string>,
): NamedStep[] {
  const named = [...definitions]
  if (root.label === undefined) named.push(['', root])
  return named.map(([name, node]) => ({
    name,
    title: name.replaceAll('_', ' '),
    node,
    unit: types.get(node)?.unit ?? '',
    says: sentences.get(name) ?? '',
  }))
}
