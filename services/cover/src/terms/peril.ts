import type { Params } from '@nexus/kit/observation'
import type { Formula } from './formula.ts'

const RAIN: ReadonlySet<string> = new Set([
  'rain-sum',
  'dry-spell',
  'rain-sum-extreme',
  'rain-after-start',
  'rain-of-normal',
  'spi',
])
const OTHERS: Readonly<Record<string, string>> = {
  'hot-days': 'heat',
  'quake-max-magnitude': 'earthquake',
  'storm-pressure': 'storm',
  'area-yield': 'low yield',
  'river-level': 'flood',
}

export const isKnownModel = (model: string): boolean => RAIN.has(model) || Object.hasOwn(OTHERS, model)

/** The peril of a policy, by the model of its index; the model's own name if it is none of ours. */
export function perilOf(model: string, { knots }: Pick<Formula, 'knots'>, params: Params = {}): string {
  if (model === 'expression') return expressionPeril(params, knots[0].below > (knots.at(-1)?.above ?? 0n))
  if (!RAIN.has(model)) return (isKnownModel(model) && OTHERS[model]) || model
  const [first, last] = [knots[0], knots.at(-1)]
  return first && last && first.below > last.above ? 'drought' : 'excess rain'
}

/** Of too little and of too much. */
const BY_QUANTITY = new Map([
  ['rain', ['drought', 'excess rain']],
  ['temperature', ['cold', 'heat']],
  ['wind', ['little wind', 'storm']],
  ['level', ['low water', 'flood']],
  ['flow', ['low water', 'flood']],
  ['ndvi', ['drought']],
  ['yield', ['low yield']],
  ['pgv', ['earthquake', 'earthquake']],
])

/** A label for reports. An index that counts values below a threshold, or what they lack, rises as its variable falls. */
function expressionPeril(params: Params, paysForLess: boolean): string {
  const [perils] = Object.entries(params).flatMap(([name, value]) => {
    const found = name.endsWith('.quantity') && BY_QUANTITY.get(`${value}`)
    return found ? [found] : []
  })
  const isInverse = /<|max\([\d.]+ *-/.test(`${params['expression']}`)
  return perils?.[paysForLess === isInverse ? 1 : 0] ?? 'expression'
}
