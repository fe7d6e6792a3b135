/** Parses the text of an index. */
import { isDecimal } from '../../../shared/decimal.ts'
import { errorAt, MAX_DEPTH, MAX_NODES, type Node } from '../syntax.ts'

export interface Parsed {
  root: Node
  /** In the order of the text. */
  definitions: ReadonlyMap<string, Node>
  /** Of the lists that state one. */
  listUnits: ReadonlyMap<Node, string>
}

/** Room for two years of normals by day. */
export const MAX_LENGTH = 6_000

const WORDS = ['hour', 'day', 'week', 'pentad', 'dekad', 'month', 'sum', 'mean', 'min', 'max']
const KEYWORDS = ['and', 'or', 'not']
/** Fixed ranges, because Unicode's own classes differ between engines. */
const LETTERS = 'A-Za-zÀ-ÖØ-öø-\u024f\u0386-\u052f\u0621-\u065f\u0671-\u06d3\u0900-\u135a\u1e00-\u1eff\u3041-\ud7a3'
export const NAME = new RegExp(`^[${LETTERS}][\\w${LETTERS}]*`)
const DEFINED = new RegExp(`${NAME.source}(?= *=(?!=))`)
const NOT = new RegExp(`^not(?![\\w${LETTERS}])`)
const NUMBER = /^\d+(?:\.\d+)?/
const UNIT = /^(?!(?:and|or|not)\b)[A-Za-z°%µ][A-Za-z\d²³]*(?:\/[A-Za-z][A-Za-z\d²³]*)*/

/** @throws Refusal */
export const parseExpression = (text: string): Node => parse(text).root

/** @throws Refusal */
export function parse(text: string): Parsed {
  if (text.length > MAX_LENGTH) throw errorAt(text, MAX_LENGTH, `the limit is ${MAX_LENGTH} characters`)
  const definitions = new Map<string, Node>()
  const listUnits = new Map<Node, string>()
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

  function nested(read: () => Node): Node {
    if (++depth > MAX_DEPTH) throw errorAt(text, position, `the limit is ${MAX_DEPTH} levels of nesting`)
    const node = read()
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
  const negation = (): Node => (take(NOT) ? call('not', position - 3, [nested(negation)]) : comparison())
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

  function separated<T>(item: (index: number) => T): T[] {
    const items = [item(0)]
    while (take(/^,/)) items.push(item(items.length))
    return items
  }

  /** These are words only here, because texts of the first version use them as names. */
  function period(): Node {
    const at = skipBlanks()
    const name = take(/^(?:fortnight|halfmonth)(?=\s*,)/)
    return name ? { kind: 'word', at, name } : expression()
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
      const list: Node = { kind: 'list', at, items }
      const unit = take(UNIT)
      if (unit) listUnits.set(list, unit)
      return list
    }
    const name = expect(NAME, 'a number, a variable or a function')
    if (KEYWORDS.includes(name)) throw errorAt(text, at, `expected a value before "${name}"`)
    if (take(/^\(/)) {
      const args = separated(n => (name === 'resample' && n === 1 ? period() : expression()))
      expect(/^\)/, '"," or ")"')
      return call(name, at, args)
    }
    usedNames.add(name)
    return definitions.get(name) ?? { kind: WORDS.includes(name) ? 'word' : 'variable', at, name }
  }

  for (;;) {
    const at = skipBlanks()
    const name = take(DEFINED)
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
  return { root, definitions, listUnits }
}
