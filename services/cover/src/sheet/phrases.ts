/** Puts the steps of an index into words. */
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { type Language, listText, lookUp, periodsText, quantityText, quote, sentence, WORDS } from './language.ts'
import { CONDITIONS, type Outline, outlineIndex } from './outline.ts'
import type { Match, Phrase } from './patterns.ts'

export interface StepWords {
  node: Node
  /** Such as `step 2 “last frost”`. */
  label: string
  /** Generated from the formula, with all its numbers. */
  text: string
  /** The author's name and sentence, or empty. They are a stranger's texts. */
  title: string
  says: string
  /** Of a named step; empty if it has none. */
  unit: string
}

interface Telling extends Outline {
  rule: Rule
  language: Language
}

const VALUE_BY_VALUE: readonly Phrase[] = [
  ...CONDITIONS,
  'plus',
  'minus',
  'times',
  'divided',
  'percentage',
  'midpoint',
  'where',
  'onlyWith',
]
/** Their bounds have the unit of their result. */
const BOUNDED: readonly Phrase[] = ['capped', 'floored', 'clip']
/** A year of dekads. */
const MAX_LISTED = 36

export function describeSteps(rule: Rule, language: Language, outline = outlineIndex(rule)): StepWords[] {
  const telling = { ...outline, rule, language }
  return outline.steps.map((node, n) => {
    const own = outline.named.filter(step => step.node === node)
    const title = own[0]?.title ?? ''
    const step = sentence(language, 'step', { n: n + 1 })
    return {
      node,
      label: title ? `${step} ${quote(language, title)}` : step,
      text: describeStep(telling, node),
      title,
      unit: unitText(language, own[0]?.unit ?? ''),
      says: own.flatMap(({ says }) => says || []).join(' '),
    }
  })
}

const unitText = (language: Language, unit: string): string =>
  lookUp(WORDS[language].periods, unit.replace(/s$/, '')) ?? unit

function describeStep(telling: Telling, node: Node): string {
  const { rule, language, matches } = telling
  const phrase = matches.get(node)?.phrase
  const words = describe(telling, node)
  if (!phrase) return words
  const text = CONDITIONS.includes(phrase) ? sentence(language, 'test', { text: words }) : words
  if (!VALUE_BY_VALUE.includes(phrase) || !rule.types.get(node)?.calendar) return text
  return sentence(language, 'each', { periods: periodsText(language, findPeriod(rule, node)), text })
}

/** What each value of a node stands for. */
function findPeriod({ types }: Rule, node: Node | undefined): string {
  const type = node && types.get(node)
  return type?.shape === 'set' && type.calendar !== 'event' ? 'spell' : type?.calendar || 'reading'
}

export function describeVariable({ variables }: Rule, language: Language, name: string): string {
  const { quantities } = WORDS[language]
  const quantity = variables.get(name)?.quantity || name
  return (
    lookUp(quantities, name) ??
    (quantity === name ? name : `${lookUp(quantities, quantity) ?? quantity} ${quote(language, name)}`)
  )
}

/** @param unitMet the unit that a bare number takes here */
function describe(telling: Telling, node: Node, unitMet = ''): string {
  const { rule, language, matches } = telling
  const unit = rule.types.get(node)?.unit || unitMet
  if (node.kind === 'number') return quantityText(language, node.text, node.unit || unit)
  if (node.kind === 'list') return describeList(language, node.items, unit)
  if (node.kind === 'variable') return describeVariable(rule, language, node.name)
  const match = matches.get(node)
  return match
    ? fill(telling, WORDS[language].indexes[match.phrase], match, BOUNDED.includes(match.phrase) ? unit : '')
    : periodsText(language, node.name)
}

function describeList(language: Language, items: readonly string[], unit: string): string {
  if (items.length <= MAX_LISTED) return sentence(language, 'list', { values: listText(language, items, unit) })
  const sorted = items.toSorted((a, b) => Number(a) - Number(b))
  const value = (n: number) => quantityText(language, sorted.at(n) ?? '', unit)
  return sentence(language, 'longList', { n: items.length, from: value(0), to: value(-1) })
}

/** @param ownUnit of the numbers beside a subject that has none */
function fill(telling: Telling, template: string, match: Match, ownUnit = ''): string {
  const { rule, language, steps, named } = telling
  const subject = match.holes.get('x') ?? match.holes.get('c')
  const period = findPeriod(rule, subject)
  return template.replace(/\{(\w+)(:periods)?\}/g, (_, hole: string, counts?: string) => {
    const node = match.holes.get(hole)
    if (node === undefined) return periodsText(language, period)
    if (node.kind === 'number' && (counts || 'kn'.includes(hole)))
      return quantityText(language, node.text, counts ? period : '')
    if (node.kind === 'word' && hole === 'f')
      return fill(telling, lookUp(WORDS[language].indexes, node.name) ?? '', match)
    const n = steps.indexOf(node) + 1
    if (n === 0 || node.kind === 'number')
      return describe(telling, node, subject && 'abh'.includes(hole) ? rule.types.get(subject)?.unit || ownUnit : '')
    const title = named.find(step => step.node === node)?.title
    return title ? quote(language, title) : sentence(language, 'ce'.includes(hole) ? 'holdsIn' : 'resultOf', { n })
  })
}
