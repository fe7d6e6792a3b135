/** Reads feeds of every version of the model. The newest evaluator gives the first version's results on its texts. Not sealed. */
import { Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'
import { type Data, readData as readRounded } from './data.ts'
import { type Rule as FirstRule, readRule as readFirst } from './rule.ts'
import { listNodes, type Node, parseExpression as parseFirst } from './syntax.ts'
import { readData } from './v2/data.ts'
import { type Rule, readRule } from './v2/rule.ts'
import { listSteps } from './v2/steps.ts'
import { parseExpression } from './v2/syntax.ts'

export const FIRST_VERSION = '1.0.0'

function unlessRefused<T>(read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

/** Null if the first version refuses the parameters. */
export const readFirstRule = (params: Params): FirstRule | null => unlessRefused(() => readFirst(params))

/** @throws Refusal of the newest version */
export const parseAnyExpression = (text: string): Node =>
  unlessRefused(() => parseExpression(text)) ?? unlessRefused(() => parseFirst(text)) ?? parseExpression(text)

/** A few texts suit only the first version, such as one that defines `fortnight`. @throws Refusal of the newest version */
export function readAnyRule(params: Params): Rule {
  try {
    return readRule(params)
  } catch (error) {
    const first = error instanceof Refusal && readFirstRule(params)
    if (!first) throw error
    const { root, types } = first
    const definitions = new Map(listNodes(root).flatMap(node => (node.label ? [[node.label, node] as const] : [])))
    return { ...first, steps: listSteps({ root, definitions }, types, new Map()), peril: '', table: null }
  }
}

/** The first version converts units to nine decimals, and later ones exactly. @throws Refusal */
export const readDataOf = (version: string, ...input: Parameters<typeof readData>): Data =>
  (version === FIRST_VERSION ? readRounded : readData)(...input)
