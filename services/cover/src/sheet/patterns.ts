/** Finds the phrase for a part of an expression. Each phrase belongs to a pattern, so the words follow every change of the expression. */
import { type Call, type Node, parseExpression } from '../../../../oracles/models/expression/syntax.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import type { SheetWords } from './words/en.ts'

export type Phrase = keyof SheetWords['indexes']

export interface Match {
  phrase: Phrase
  holes: ReadonlyMap<string, Node>
}

const SOWING = 'd = resample(x, dekad, sum); s = first(d >= a, n)'
const RAINS = 's = first(rolling(x, m, sum) >= a, n); d = slice(x, where(s > 0, s, n) + z, k)'

/**
 * The first pattern that fits counts. Its variables are holes: `c` and `e` take a condition, `k`, `m` and `n` a number, `v` and `w`
 * points for conditions, and the others anything. A number in `a`, `b` or `h` gets the unit of `x`.
 */
const PATTERNS: readonly (readonly [phrase: Phrase, pattern: string])[] = [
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
  ['spellsFrom', 'sum(where(x >= a, x, 0))'],
  ['spellsFrom', 'sum(x * (x >= a))'],
  ['spellsFrom', 'sum((x >= a) * x)'],
  ['spellsOver', 'sum(where(x > a, x, 0))'],
  ['spellsOver', 'sum(x * (x > a))'],
  ['spellsOver', 'sum((x > a) * x)'],
  ['totalWith', 'sum(where(c, y, 0))'],
  ['totalWith', 'sum(c * y)'],
  ['totalWith', 'sum(y * c)'],
  ['totalWithout', 'sum(where(c, 0, y))'],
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
  ['above', 'a < x'],
  ['atLeast', 'a <= x'],
  ['below', 'a > x'],
  ['atMost', 'a >= x'],
  ['equal', 'x == a'],
  ['unequal', 'x != a'],
  ['and', 'c and e'],
  ['or', 'c or e'],
  ['not', 'not x'],
  ['capped', 'min(x, a)'],
  ['floored', 'max(x, a)'],
  ['capped', 'min(a, x)'],
  ['floored', 'max(a, x)'],
  ['clip', 'clip(x, a, b)'],
  ['abs', 'abs(x)'],
  ['exp', 'exp(x)'],
  ['where', 'where(c, y, z)'],
  ['onlyWith', 'c * y'],
  ['onlyWith', 'y * c'],
  ['runs', 'runs(c)'],
  ['first', 'first(c)'],
  ['firstAmong', 'first(c, n)'],
  ['last', 'last(c)'],
  ['lastAmong', 'last(c, n)'],
  ['slice', 'slice(x, m, n)'],
  ['sliceFrom', 'slice(x, y, n)'],
  ['countSoFar', 'cumsum(c)'],
  ['cumsum', 'cumsum(x)'],
  ['resample', 'resample(x, z, f)'],
  ['rolling', 'rolling(x, n, f)'],
  ['nlargest', 'nlargest(x, n)'],
  ['nsmallest', 'nsmallest(x, n)'],
  ['shortfall', 'shortfall(x, a)'],
  ['yearsBefore', 'years(x, -n, -m)'],
  ['years', 'years(x, n, m)'],
  ['spi', 'spi(x, k, n, m)'],
  ['normalBefore', 'normal(x, -n, -m)'],
  ['normal', 'normal(x, n, m)'],
  ['daily', 'daily(y)'],
  ['hours', 'hours(x, n, m)'],
  ['hour', 'hour(x)'],
  ['plus', 'y + z'],
  ['minus', 'y - z'],
  ['times', 'y * z'],
  ['divided', 'y / z'],
  ['negated', '-y'],
]

/** These speak of the periods in which a condition holds, so it must have many values. */
const BY_PERIOD: readonly Phrase[] = ['totalWith', 'totalWithout', 'perPeriod']
/** Their `x` must be the lengths of runs. */
const OF_RUNS: readonly Phrase[] = ['spellsFrom', 'spellsOver']

let parsed: { phrase: Phrase; pattern: Node }[] | undefined

/** @param named steps that are told on their own, so that no phrase reaches into them */
export function findPhrase(rule: Rule, call: Call, named: ReadonlySet<Node>): Match {
  function matches(pattern: Node, node: Node, holes: Map<string, Node>): boolean {
    if (pattern.kind === 'variable') {
      const known = holes.get(pattern.name)
      if (known) return print(known) === print(node)
      holes.set(pattern.name, node)
      return fits(rule, pattern.name, node) && !('vw'.includes(pattern.name) && named.has(node))
    }
    if (pattern.kind === 'number') return node.kind === 'number' && Number(node.text) === Number(pattern.text)
    if (pattern.kind !== 'call') return print(pattern) === print(node)
    const [negated] = pattern.args
    if (pattern.name === 'neg' && negated && node.kind === 'number' && node.text.startsWith('-'))
      return matches(negated, { ...node, text: node.text.slice(1) }, holes)
    if (node.kind !== 'call' || node.name !== pattern.name || node.args.length !== pattern.args.length) return false
    if (node !== call && named.has(node)) return false
    return pattern.args.every((arg, n) => matches(arg, node.args[n] ?? node, holes))
  }

  parsed ??= PATTERNS.map(([phrase, text]) => ({ phrase, pattern: parseExpression(text) }))
  const found = parsed.flatMap(({ phrase, pattern }) => {
    const holes = new Map<string, Node>()
    if (!matches(pattern, call, holes)) return []
    const x = holes.get('x')
    if (OF_RUNS.includes(phrase) && !(x?.kind === 'call' && x.name === 'runs')) return []
    return BY_PERIOD.includes(phrase) && isOneNumber(rule, holes.get('c')) ? [] : [{ phrase, holes }]
  })
  // "Rain above 5 mm" reads better than "5 below rain".
  const best = found.find(({ holes }) => holes.get('x')?.kind !== 'number') ?? found[0]
  if (!best) throw new Error(`no phrase for ${call.name} with ${call.args.length} arguments: add a pattern`)
  return best
}

const isOneNumber = ({ types }: Rule, node: Node | undefined): boolean => !!node && types.get(node)?.shape === 'number'

function fits(rule: Rule, hole: string, node: Node | undefined): boolean {
  if (node === undefined) return false
  if ('ce'.includes(hole)) return rule.types.get(node)?.isCondition === true
  if ('kmn'.includes(hole)) return node.kind === 'number'
  if (!'vw'.includes(hole)) return true
  if (node.kind !== 'call') return false
  if (node.name === '+') return node.args.every(arg => fits(rule, hole, arg))
  return node.name === '*' && fits(rule, 'm', node.args[0]) && fits(rule, 'c', node.args[1]) && !isOneNumber(rule, node)
}

const print = (node: Node): string => JSON.stringify(node, ['kind', 'name', 'text', 'unit', 'items', 'args'])
