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
export function perilOf(model: string, { knots }: Pick<Formula, 'knots'>): string {
  if (!RAIN.has(model)) return (isKnownModel(model) && OTHERS[model]) || model
  const [first, last] = [knots[0], knots.at(-1)]
  return first && last && first.below > last.above ? 'drought' : 'excess rain'
}
