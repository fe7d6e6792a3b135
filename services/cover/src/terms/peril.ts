import type { Formula } from '@nexus/kit/formula'
import type { Params } from '@nexus/kit/observation'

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

const PERILS = [
  'drought',
  'dry spell',
  'excess rain',
  'flood',
  'low water',
  'heat',
  'cold',
  'frost',
  'storm',
  'little wind',
  'hail',
  'earthquake',
  'low yield',
  'disease',
] as const
/** Those that have a translation. A design can state any other. */
export type Peril = (typeof PERILS)[number]

const QUANTITIES = ['rain', 'temperature', 'humidity', 'wind', 'level', 'flow', 'ndvi', 'yield']
const OWN_WORDS = new Set([...PERILS, 'combined index', ...QUANTITIES.map(quantity => `${quantity} index`)])

/** False for a stranger's text: the name of an unknown model, or a peril in the seller's own words. */
export const isKnownPeril = (peril: string): boolean => OWN_WORDS.has(peril)

const MAX_PERIL_CHARACTERS = 40

/** The peril that a feed states, on one line. Empty if it states none. */
export function statedPeril({ peril = '' }: Params): string {
  const text = `${peril}`
    .replace(/[\p{C}\s]+/gu, ' ')
    .trim()
    .slice(0, MAX_PERIL_CHARACTERS)
  return isKnownPeril(text.toLowerCase()) ? text.toLowerCase() : text
}

/** The peril of a policy, as its feed states it or its model implies it; the model's own name if it is none of ours. */
export function perilOf(model: string, { knots }: Pick<Formula, 'knots'>, params: Params = {}): string {
  if (model === 'expression') return statedPeril(params) || labelExpression(params, knots)
  if (!RAIN.has(model)) return (isKnownModel(model) && OTHERS[model]) || model
  const [first, last] = [knots[0], knots.at(-1)]
  return first && last && first.below > last.above ? 'drought' : 'excess rain'
}

/** The expressions of the simple models of rain. */
const RAIN_AMOUNT = /^(?:sum\(rain\)|(?:min|max)\(rolling\(rain,\d+,sum\)\)|spi\(rain[,\d]+\))$/

export interface Measured {
  quantity: string
  unit: string
}

/** Lists what each variable of an expression measures. */
export const listMeasured = (params: Params): Measured[] =>
  Object.entries(params).flatMap(([name, value]) =>
    name.endsWith('.quantity')
      ? { quantity: `${value}`, unit: `${params[name.replace(/quantity$/, 'unit')] ?? ''}` }
      : [],
  )

/** Without a stated peril, the label says only what is measured, unless that leaves one peril. */
function labelExpression(params: Params, knots: Formula['knots']): string {
  const [quantity = '', other] = new Set(listMeasured(params).map(one => one.quantity))
  if (other) return 'combined index'
  if (quantity === 'pgv') return 'earthquake'
  const [paysLow, paysHigh] = [knots[0].below > 0n, (knots.at(-1)?.above ?? 0n) > 0n]
  const isAmount = !params['table'] && RAIN_AMOUNT.test(`${params['expression']}`.replace(/\s/g, ''))
  if (isAmount && paysLow !== paysHigh) return paysLow ? 'drought' : 'excess rain'
  return QUANTITIES.includes(quantity) ? `${quantity} index` : 'expression'
}
