import type { ASTNode, Environment } from '@marcbachmann/cel-js'
import { inputError } from '@nexus/kit/errors'
import { FIELDS } from './language.ts'
import { readMoney } from './money.ts'

export interface Rule {
  sentence: string
  expression: string
  /** Where its sentence begins. */
  line: number
}

/** Each rule is a sentence in `//` comments, and the CEL expression below it. Lines that begin with `#` are remarks. @throws NexusError `bad-rules` */
export function splitRules(text: string, file: string): Rule[] {
  const rules: Rule[] = []
  let isInSentence = false
  for (const [index, written] of text.split(/\r\n|\r|\n/).entries()) {
    const content = written.trim()
    const rule = rules.at(-1)
    const isSentence = content.startsWith('//')
    if (isSentence) {
      const words = content.replace(/^\/+\s*/, '')
      if (rule && isInSentence) rule.sentence = `${rule.sentence} ${words}`.trim()
      else rules.push({ sentence: words, expression: '', line: index + 1 })
    } else if (content !== '' && !content.startsWith('#')) {
      if (!rule) throw badRules(file, index + 1, 'a rule needs its sentence above it, in a line that begins with //')
      rule.expression += `${content}\n`
    }
    isInSentence = isSentence
  }
  if (rules.length === 0) throw badRules(file, 1, 'there is no rule. Write a sentence after //, and its rule below it')
  for (const { sentence, expression, line } of rules) {
    if (sentence === '') throw badRules(file, line, 'the sentence after // is missing')
    if (expression === '') throw badRules(file, line, `"${sentence}" has no rule below it. Begin remarks with #`)
  }
  return rules
}

const badRules = (file: string, line: number, problem: string) =>
  inputError('bad-rules', `${file}, line ${line}: ${problem}`, { file, line })

export interface CompiledRule extends Rule {
  /** False if it is about the import as a whole. */
  isPerPayment: boolean
  evaluate(facts: Record<string, unknown>): unknown
}

/** Checks names and types. @throws NexusError `bad-rules` */
export function compileRule(environment: Environment, rule: Rule, file: string): CompiledRule {
  try {
    const evaluate = environment.parse(rule.expression)
    const nodes = [...descendants(evaluate.ast)]
    for (const node of nodes) checkNode(node)
    const { type, error } = environment.check(rule.expression)
    if (error) throw error
    if (type !== 'bool') throw new Error(`it gives ${type}, and must give true or false`)
    const isPerPayment = nodes.some(({ op, args }) => op === 'id' && (args === 'payment' || args === 'household'))
    return { ...rule, isPerPayment, evaluate }
  } catch (error) {
    const problem = errorText(error)
    throw badRules(file, rule.line, `rule "${rule.sentence}": ${problem}${adviceFor(problem, rule)}`)
  }
}

/** The first line only: the library adds an excerpt of the expression. */
export const errorText = (error: unknown): string =>
  (error instanceof Error ? error.message : `${error}`).split('\n')[0] ?? ''

function adviceFor(problem: string, { expression }: Rule): string {
  if (/[‘’“”]/.test(expression)) return ". Use straight quotes: '"
  if (problem.startsWith('Unknown variable')) return `. Use ${Object.keys(FIELDS).join(', ')}, and put text in quotes`
  return /overload.*Money/.test(problem) ? ". Write amounts like money('200 USD')" : ''
}

function* descendants(value: unknown): Generator<ASTNode> {
  if (Array.isArray(value)) for (const one of value) yield* descendants(one)
  else if (typeof value === 'object' && value !== null && 'op' in value && 'args' in value) {
    yield value as ASTNode // only nodes have these fields
    yield* descendants(value.args)
  }
}

/** Finds what the type check would miss, or would report without saying what is right. */
function checkNode(node: ASTNode): void {
  if (node.op === 'call' && node.args[0] === 'money') {
    const [amount] = node.args[1]
    if (amount?.op !== 'value' || typeof amount.args !== 'string')
      throw new Error("money() takes an amount in quotes, such as money('200 USD')")
    readMoney(amount.args)
  }
  if (node.op === '==' || node.op === '!=' || node.op === 'in') checkCountries(node.args)
  if (node.op !== '.') return
  const [owner, field] = node.args
  const [name, fields] = Object.entries(FIELDS).find(([name]) => owner.op === 'id' && owner.args === name) ?? []
  if (fields && !Object.hasOwn(fields, field))
    throw new Error(`unknown field ${name}.${field}; use one of: ${Object.keys(fields).join(', ')}`)
}

/** `provider.country != 'Somalia'` would pass for every provider. */
function checkCountries(sides: readonly ASTNode[]): void {
  if (!sides.some(side => side.op === '.' && side.args[1] === 'country')) return
  for (const { op, args } of sides.flatMap(side => (side.op === 'list' ? side.args : [side])))
    if (op === 'value' && typeof args === 'string' && !/^[A-Z]{2}$/.test(args))
      throw new Error(`provider.country is a code such as 'KE', so it is never '${args}'`)
}
