/** Puts an expression into words. Each phrase belongs to a pattern, so the words follow every change of the expression. */
import type { Rule } from '../../../../oracles/models/expression/rule.ts'
import { type Node, parseExpression } from '../../../../oracles/models/expression/syntax.ts'
import { type Language, lookUp, numberText, periodsText, quantityText, WORDS } from './language.ts'
import type { SheetWords } from './words/en.ts'

const SOWING = 'd = resample(x, dekad, sum); s = first(d >= a, n)'
const RAINS = 's = first(rolling(x, m, sum) >= a, n); d = slice(x, where(s > 0, s, n) + z, k)'

/**
 * The first pattern that fits counts. Its variables are holes: `c` and `e` take a condition, `k`, `m` and `n` a number, `v` and `w`
 * points for conditions, and the others anything. A number in `a`, `b` or `h` gets the unit of `x`.
 */
const PATTERNS: readonly (readonly [phrase: keyof SheetWords['indexes'], pattern: string])[] = [
  ['afterSowing', `${SOWING}; where(s > 0, sum(slice(min(d, b), s + m, k)), 0)`],
  ['fromSowing', `${SOWING}; where(s > 0, sum(slice(min(d, b), s, k)), 0)`],
  [
    'waterBalance',
    `d = resample(x, dekad, sum); s = first(slice(d, 1, n) >= a and slice(rolling(d, 2, sum), 2, n) >= b);
     need = slice(resample(y, dekad, sum), s, k) * z;
     where(s > 0, 100 * (1 - sum(shortfall(slice(d, s, k) - need, h)) / sum(need)), 0)`,
  ],
  ['dryAfterRains', `${RAINS}; max(runs(d < b))`],
  ['totalAfterRains', `${RAINS}; sum(d)`],
  ['cappedPeriods', 'sum(min(resample(x, z, sum), a))'],
  ['sumOfLargest', 'sum(nlargest(x, n))'],
  ['ofBestYears', '100 * sum(x) / mean(nlargest(years(sum(x), -n, -1), k))'],
  ['ofPastYears', '100 * u / mean(years(u, -n, -1))'],
  ['percentage', '100 * u / y'],
  ['deficit', 'sum(max(a - x, 0))'],
  ['deficit', 'sum(max(0, a - x))'],
  ['excess', 'sum(max(0, x - a))'],
  ['excess', 'sum(max(x - a, 0))'],
  ['midpoint', '(x + y) / 2'],
  ['longestRun', 'max(runs(c))'],
  ['spells', 'count(runs(c) >= n)'],
  ['spells', 'sum(runs(c) >= n)'],
  ['count', 'count(c)'],
  ['count', 'sum(c)'],
  ['points', 'sum(v)'],
  ['morePoints', 'v + w'],
  ['perSpell', 'm * (runs(c) >= n)'],
  ['perPeriod', 'm * c'],
  ['driest', 'min(rolling(x, n, sum))'],
  ['wettest', 'max(rolling(x, n, sum))'],
  ['lasting', 'max(rolling(x, n, min))'],
  ['sum', 'sum(x)'],
  ['mean', 'mean(x)'],
  ['max', 'max(x)'],
  ['min', 'min(x)'],
  ['above', 'x > a'],
  ['atLeast', 'x >= a'],
  ['below', 'x < a'],
  ['atMost', 'x <= a'],
  ['and', 'c and e'],
  ['or', 'c or e'],
  ['not', 'not x'],
  ['capped', 'min(x, a)'],
  ['floored', 'max(x, a)'],
  ['clip', 'clip(x, a, b)'],
  ['abs', 'abs(x)'],
  ['where', 'where(c, y, z)'],
  ['runs', 'runs(c)'],
  ['first', 'first(c)'],
  ['firstAmong', 'first(c, n)'],
  ['slice', 'slice(x, y, n)'],
  ['cumsum', 'cumsum(x)'],
  ['resample', 'resample(x, z, f)'],
  ['rolling', 'rolling(x, n, f)'],
  ['nlargest', 'nlargest(x, n)'],
  ['nsmallest', 'nsmallest(x, n)'],
  ['shortfall', 'shortfall(x, a)'],
  ['yearsBefore', 'years(x, -n, -m)'],
  ['years', 'years(x, n, m)'],
  ['spi', 'spi(x, k, n, m)'],
]

let parsed: { phrase: keyof SheetWords['indexes']; pattern: Node }[] | undefined

const SIGNS: Readonly<Record<string, string>> = { '+': '+', '-': '−', '*': '×', '/': '÷', '==': '=', '!=': '≠' }
/** Names let a short text stand for a huge tree. */
const MAX_NODES = 200
const MAX_CHARACTERS = 1_200

type Holes = Map<string, Node>

/** What an index measures, such as "most days in a row with maximum temperature above 43.7 °C". Null if that is too long to read. */
export function describeExpression(rule: Rule, language: Language): string | null {
  const pending = [rule.root]
  for (const node of pending) if (node.kind === 'call' && pending.push(...node.args) > MAX_NODES) return null
  const text = describe(rule, language, rule.root)
  return text.length > MAX_CHARACTERS ? null : text
}

function describe(rule: Rule, language: Language, node: Node): string {
  const { quantities, indexes } = WORDS[language]
  if (node.kind === 'number') return quantityText(language, node.text, node.unit ?? '')
  if (node.kind === 'list') return node.items.map(item => numberText(language, item)).join('; ')
  if (node.kind === 'word') return periodsText(language, node.name)
  if (node.kind === 'variable') {
    const quantity = rule.variables.get(node.name)?.quantity || node.name
    const isNamed = quantity === node.name
    return (
      lookUp(quantities, node.name) ??
      (isNamed ? quantity : `${lookUp(quantities, quantity) ?? quantity} (${node.name})`)
    )
  }
  parsed ??= PATTERNS.map(([phrase, text]) => ({ phrase, pattern: parseExpression(text) }))
  for (const { phrase, pattern } of parsed) {
    const holes: Holes = new Map()
    if (!matches(rule, pattern, node, holes) || holes.get('x')?.kind === 'number') continue
    return indexes[phrase].replace(/\{([\w:]+)\}/g, (_, name: string) => fillHole(rule, language, holes, name))
  }
  const args = node.args.map(arg => operand(rule, language, arg))
  if (node.name === 'neg') return `−${args[0]}`
  return /^\w/.test(node.name) ? `${node.name}(${args.join('; ')})` : args.join(` ${SIGNS[node.name] ?? node.name} `)
}

function operand(rule: Rule, language: Language, node: Node): string {
  const text = describe(rule, language, node)
  return node.kind === 'call' ? `(${text})` : text
}

function fillHole(rule: Rule, language: Language, holes: Holes, placeholder: string): string {
  const [name = '', counts] = placeholder.split(':')
  const subject = holes.get('x') ?? holes.get('c')
  const type = subject && rule.types.get(subject)
  const calendar = type?.calendar || 'reading'
  const node = holes.get(name)
  if (node === undefined) return periodsText(language, calendar)
  if (node.kind === 'number' && counts) return quantityText(language, node.text, calendar)
  if (node.kind === 'number' && 'abh'.includes(name))
    return quantityText(language, node.text, node.unit || (type?.unit ?? ''))
  if (node.kind === 'word' && name === 'f' && subject)
    return describe(rule, language, { at: node.at, kind: 'call', name: node.name, args: [subject] })
  return 'ceuvw'.includes(name) ? describe(rule, language, node) : operand(rule, language, node)
}

function matches(rule: Rule, pattern: Node, node: Node, holes: Holes): boolean {
  if (pattern.kind === 'variable') {
    const known = holes.get(pattern.name)
    holes.set(pattern.name, node)
    return known ? print(known) === print(node) : fits(rule, pattern.name, node)
  }
  if (pattern.kind === 'number') return node.kind === 'number' && Number(node.text) === Number(pattern.text)
  if (pattern.kind !== 'call') return print(pattern) === print(node)
  const [negated] = pattern.args
  if (pattern.name === 'neg' && negated && node.kind === 'number' && node.text.startsWith('-'))
    return matches(rule, negated, { ...node, text: node.text.slice(1) }, holes)
  if (node.kind !== 'call' || node.name !== pattern.name || node.args.length !== pattern.args.length) return false
  return pattern.args.every((arg, n) => matches(rule, arg, node.args[n] ?? node, holes))
}

function fits(rule: Rule, hole: string, node: Node | undefined): boolean {
  if (node === undefined) return false
  if ('ce'.includes(hole)) return rule.types.get(node)?.isCondition === true
  if ('kmn'.includes(hole)) return node.kind === 'number'
  if (!'vw'.includes(hole)) return true
  if (node.kind !== 'call') return false
  if (node.name === '+') return node.args.every(arg => fits(rule, hole, arg))
  return node.name === '*' && fits(rule, 'm', node.args[0]) && fits(rule, 'c', node.args[1])
}

const print = (node: Node): string => JSON.stringify(node, ['kind', 'name', 'text', 'items', 'args'])
