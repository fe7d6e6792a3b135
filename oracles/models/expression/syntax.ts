/** Parses the text of an index. */
import { isDecimal } from '../../shared/decimal.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'

/** `at` is the offset in the text. A definition is one shared node, and `label` is its name. */
export type Node = { at: number; label?: string } & (
  | { kind: 'number'; text: string; unit: string }
  | { kind: 'list'; items: readonly string[] }
  | { kind: 'variable'; name: string }
  | { kind: 'word'; name: string }
  | { kind: 'call'; name: string; args: readonly Node[] }
)
export type Call = Extract<Node, { kind: 'call' }>

export const MAX_LENGTH = 2_000
/** With each definition written out where it is used. */
export const MAX_NODES = 1_000
export const MAX_DEPTH = 32

export const COMPARISONS = ['<=', '>=', '==', '!=', '<', '>']
const WORDS = ['hour', 'day', 'week', 'pentad', 'dekad', 'month', 'sum', 'mean', 'min', 'max']
const KEYWORDS = ['and', 'or', 'not']
const NAME = /^[A-Za-z]\w*/
const NUMBER = /^\d+(?:\.\d+)?/
const UNIT = /^(?!(?:and|or|not)\b)[A-Za-z°%µ][A-Za-z\d²³]*(?:\/[A-Za-z][A-Za-z\d²³]*)*/

export function errorAt(text: string, at: number, problem: string): Refusal {
  const place = at < text.length ? `at "${excerpt(text.slice(at))}"` : 'at the end'
  return new Refusal('bad-expression', `expression, column ${at + 1}, ${place}: ${problem}`, {
    param: 'expression',
    column: at + 1,
  })
}

/** @throws Refusal */
export function parseExpression(text: string): Node {
  if (text.length > MAX_LENGTH) throw errorAt(text, MAX_LENGTH, `the limit is ${MAX_LENGTH} characters`)
  const definitions = new Map<string, Node>()
  const sizes = new Map<Node, number>()
  const usedNames = new Set<string>()
  let [position, depth] = [0, 0]

  function skipBlanks(): number {
    while (/[ \t\r\n\u00a0]/.test(text.charAt(position))) position++
    return position
  }

  function take(pattern: RegExp): string | undefined {
    const token = pattern.exec(text.slice(skipBlanks()))?.[0]
    position += token?.length ?? 0
    return token
  }

  function expect(pattern: RegExp, wanted: string): string {
    const token = take(pattern)
    if (token === undefined) throw errorAt(text, position, `expected ${wanted}`)
    return token
  }

  function call(name: string, at: number, args: readonly Node[]): Node {
    const node: Node = { kind: 'call', at, name, args }
    const size = args.reduce((sum, arg) => sum + (sizes.get(arg) ?? 1), 1)
    if (size > MAX_NODES) throw errorAt(text, at, `the limit is ${MAX_NODES} terms, with each definition written out`)
    sizes.set(node, size)
    return node
  }

  function nested(parse: () => Node): Node {
    if (++depth > MAX_DEPTH) throw errorAt(text, position, `the limit is ${MAX_DEPTH} levels of nesting`)
    const node = parse()
    depth--
    return node
  }

  function chain(operators: RegExp, operand: () => Node): Node {
    let left = operand()
    for (let name = take(operators); name !== undefined; name = take(operators))
      left = call(name, position - name.length, [left, operand()])
    return left
  }

  const expression = (): Node => nested(() => chain(/^or\b/, () => chain(/^and\b/, negation)))
  const negation = (): Node => (take(/^not\b/) ? call('not', position - 3, [nested(negation)]) : comparison())
  const sum = (): Node => chain(/^[+-]/, () => chain(/^[*/]/, operand))

  function comparison(): Node {
    const operators = /^(?:[<>]=?|[=!]=)/
    const left = sum()
    const name = take(operators)
    if (name === undefined) return left
    const node = call(name, position - name.length, [left, sum()])
    const at = skipBlanks()
    if (take(operators)) throw errorAt(text, at, 'join two comparisons with "and"')
    return node
  }

  function decimal(): string {
    const at = skipBlanks()
    const digits = (take(/^-/) ?? '') + expect(NUMBER, 'a number')
    if (!isDecimal(digits)) throw errorAt(text, at, 'a number has at most 15 digits and 17 decimals')
    return digits
  }

  function separated<T>(item: () => T): T[] {
    const items = [item()]
    while (take(/^,/)) items.push(item())
    return items
  }

  function operand(): Node {
    const at = skipBlanks()
    if (/^-?\d/.test(text.slice(at))) return { kind: 'number', at, text: decimal(), unit: take(UNIT) ?? '' }
    if (take(/^-/)) return call('neg', at, [nested(operand)])
    if (take(/^\(/)) {
      const inner = expression()
      expect(/^\)/, '")"')
      return inner
    }
    if (take(/^\[/)) {
      const items = separated(decimal)
      expect(/^]/, '"," or "]"')
      return { kind: 'list', at, items }
    }
    const name = expect(NAME, 'a number, a variable or a function')
    if (KEYWORDS.includes(name)) throw errorAt(text, at, `expected a value before "${name}"`)
    if (take(/^\(/)) {
      const args = separated(expression)
      expect(/^\)/, '"," or ")"')
      return call(name, at, args)
    }
    usedNames.add(name)
    return definitions.get(name) ?? { kind: WORDS.includes(name) ? 'word' : 'variable', at, name }
  }

  for (;;) {
    const at = skipBlanks()
    const name = take(/^[A-Za-z]\w*(?= *=(?!=))/)
    if (name === undefined) break
    take(/^=/)
    const node = expression()
    if (definitions.has(name) || usedNames.has(name) || [...WORDS, ...KEYWORDS].includes(name))
      throw errorAt(text, at, `the name "${name}" is taken: choose another`)
    node.label ??= name
    definitions.set(name, node)
    expect(/^;/, '";" and then the index')
  }
  const root = expression()
  take(/^;/)
  if (skipBlanks() < text.length) throw errorAt(text, position, 'expected an operator or the end')
  for (const [name, { at }] of definitions) if (!usedNames.has(name)) throw errorAt(text, at, `"${name}" is never used`)
  return root
}

/** Each node once, arguments before their call. */
export function listNodes(root: Node, enters: (call: Call) => boolean = () => true): Node[] {
  const nodes = new Set<Node>()
  const visit = (node: Node): void => {
    if (node.kind === 'call' && enters(node)) node.args.forEach(visit)
    nodes.add(node)
  }
  visit(root)
  return [...nodes]
}

export const listVariables = (root: Node): string[] => [
  ...new Set(listNodes(root).flatMap(node => (node.kind === 'variable' ? [node.name] : []))),
]

export function argument({ name, args }: Call, index: number): Node {
  const node = args[index]
  if (node === undefined) throw new Refusal('bad-expression', `${name} lacks argument ${index + 1}`)
  return node
}

/** NaN unless the argument is written as a whole number. */
export function integerArgument(call: Call, index: number): number {
  const node = argument(call, index)
  return node.kind === 'number' && /^-?\d+$/.test(node.text) ? Number(node.text) : Number.NaN
}

export function wordArgument(call: Call, index: number): string {
  const node = argument(call, index)
  return node.kind === 'word' ? node.name : ''
}
