/** In a term sheet, the name of a simple model stands for an expression. */
import { refuse } from '../design/problems.ts'
import { lookUp } from './language.ts'

interface SimpleModel {
  /** With the model's parameters in braces. */
  expression: string
  decimals: number
  unit?: string
  /** For `days` of 1, or none. */
  ofOneDay?: string
}

const SIMPLE_MODELS: Readonly<Record<string, SimpleModel>> = {
  'rain-sum': { expression: 'sum(rain)', decimals: 1 },
  'rain-sum-extreme': { expression: 'max(rolling(rain, {days}, sum))', decimals: 1 },
  'dry-spell': { expression: 'min(rolling(rain, {days}, sum))', decimals: 1 },
  'hot-days': { expression: 'count(tmax >= {atLeast})', decimals: 0 },
  'river-level': { expression: 'min(nlargest(level, {days}))', ofOneDay: 'max(level)', decimals: 2 },
  'area-yield': { expression: '100 * sum(yield) / {expected} t/ha', decimals: 2, unit: 'percent' },
  spi: { expression: 'spi(rain, {scaleMonths}, {calFrom}, {calTo})', decimals: 2 },
}

export const isSimpleModel = (model: string): boolean => Object.hasOwn(SIMPLE_MODELS, model)

/** Its parameters stay in braces. Undefined for any other model. */
export const expressionOfModel = (model: string): string | undefined => lookUp(SIMPLE_MODELS, model)?.expression

/** @returns with the names of the settings that it has taken. @throws NexusError `bad-design` */
export function expandModel(model: string, settings: Readonly<Record<string, unknown>>) {
  const simple = lookUp(SIMPLE_MODELS, model)
  if (simple === undefined)
    throw refuse(
      `index: write an expression in place of "${model}", such as "sum(rain)", or use one of: ${Object.keys(SIMPLE_MODELS).join(', ')}`,
    )
  const { expression, ofOneDay, unit } = simple
  const decimals = Number(settings['decimals'] ?? simple.decimals)
  const taken = ['decimals', ...(expression.match(/(?<=\{)\w+/g) ?? [])]
  if (ofOneDay && Number(settings['days'] ?? 1) === 1) return { expression: ofOneDay, decimals, unit, taken }
  const filled = expression.replace(/\{(\w+)\}/g, (_, name: string) => {
    if (/^-?\d+(\.\d+)?$/.test(`${settings[name]}`)) return `${settings[name]}`
    throw refuse(`index: ${model} needs a number for "${name}" in settings`)
  })
  return { expression: filled, decimals, unit, taken }
}
