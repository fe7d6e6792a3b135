/** Reads feeds of every version of the model. The newest evaluator gives the earlier versions' results on their texts. Not sealed. */
import { Refusal } from '../../shared/refusal.ts'
import type { Params } from '../../types.ts'
import { type Data, readData as readRounded } from './data.ts'
import { type Rule as FirstRule, readRule as readFirst } from './rule.ts'
import { listNodes } from './syntax.ts'
import { readData } from './v2/data.ts'
import type { Rule } from './v2/rule.ts'
import { listSteps } from './v2/steps.ts'
import { readRule } from './v3/rule.ts'

export const FIRST_VERSION = '1.0.0'

/** Null if the first version refuses the parameters. */
export function readFirstRule(params: Params): FirstRule | null {
  try {
    return readFirst(params)
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

/** Only the first version lets a definition hide a declared variable. @throws Refusal of the newest version */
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
