import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { IndexUnit } from '../backtest/pays.ts'
import { exampleSheets } from '../sheet/examples.ts'
import { sectorTemplates } from './sectors.ts'
import type { Template } from './template.ts'

export type { Template } from './template.ts'

export const templates: Readonly<Record<string, Template>> = {
  drought: { title: 'too little rain', index: 'rain-sum', settings: {}, needs: [], variable: 'rain', side: 'less' },
  'excess-rain': {
    title: 'too much rain in 3 days',
    index: 'rain-sum-extreme',
    settings: { days: 3 },
    needs: [],
    variable: 'rain',
    side: 'more',
  },
  heat: {
    title: 'too many hot days',
    index: 'hot-days',
    settings: {},
    needs: ['atLeast'],
    variable: 'tmax',
    side: 'more',
  },
  flood: { title: 'a high river', index: 'river-level', settings: {}, needs: [], variable: 'level', side: 'more' },
  storm: {
    title: 'a strong storm in a box on the map',
    index: 'storm-pressure',
    settings: {},
    needs: ['south', 'north', 'west', 'east'],
    side: 'less',
  },
  yield: { title: 'a low yield of the area', index: 'area-yield', settings: {}, needs: [], side: 'less' },
  earthquake: {
    title: 'a strong earthquake near a place',
    index: 'quake-max-magnitude',
    settings: {},
    needs: ['lat', 'lon', 'radiusKm'],
    side: 'more',
  },
  ...sectorTemplates,
  ...exampleSheets,
}

/** The simple models under their own names. */
export const modelTemplates: Readonly<Record<string, Template>> = {
  ...Object.fromEntries(
    ['drought', 'excess-rain', 'heat', 'flood'].flatMap(name => templates[name] ?? []).map(one => [one.index, one]),
  ),
  'dry-spell': {
    title: 'too little rain in 20 days',
    index: 'dry-spell',
    settings: { days: 20 },
    needs: [],
    variable: 'rain',
    side: 'less',
  },
}

/** How a payout grows: what is paid in one of so many years. */
const SHAPES = {
  ramp: [
    [5, '0 %'],
    [20, '100 %'],
  ],
  step: [[10, '100 %']],
  scale: [
    [5, '25 %'],
    [10, '50 %'],
    [20, '100 %'],
  ],
} as const
export type Shape = keyof typeof SHAPES
export const shapes = Object.keys(SHAPES) as Shape[]

/**
 * A payout rule from the past: it begins to pay at what came once in 5 years, and pays all at what came once in 20. Index values are rounded to
 * whole units, or to tenths or hundredths if there are less than 20 of them between the extremes.
 * @param indexes of past years, in units of the index's last decimal
 * @throws NexusError `too-few-years`
 */
export function suggestPays(
  indexes: readonly bigint[],
  { unit, decimals }: IndexUnit,
  shape: Shape,
  side: Template['side'],
): Record<string, string> {
  const worst = [...indexes].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  if (side === 'more') worst.reverse()
  const remedies = [byInput('say it with', 'pays')]
  const [first, last] = [worst[0], worst.at(-1)]
  if (first === undefined || last === undefined || indexes.length < MIN_YEARS)
    throw refusal(
      'too-few-years',
      `the history has ${indexes.length} ${indexes.length === 1 ? 'year' : 'years'} with a result, too few to suggest a payout`,
      {},
      remedies,
    )
  const one = 10n ** BigInt(decimals)
  const spread = first < last ? last - first : first - last
  const finer = (step: bigint): bigint => (step > 1n && spread < 20n * step ? step / 10n : step)
  const step = finer(finer(one))
  const found = SHAPES[shape].map(([years, share]): [bigint, string] => {
    const value = worst[Math.ceil(indexes.length / years) - 1] ?? first
    const rounded = ((value + (side === 'less' ? step - 1n : 0n)) / step) * step
    return [rounded, share]
  })
  if (new Set(found.map(([value]) => value)).size < found.length)
    throw refusal('too-few-years', 'the bad years of the history are too much alike to suggest a payout', {}, remedies)
  const words = shape === 'ramp' ? '' : side === 'less' ? 'up to ' : 'from '
  return Object.fromEntries(
    found.map(([value, share]) => [`${words}${trimDecimal(unscaleDecimal(value, decimals))} ${unit}`, share]),
  )
}

const MIN_YEARS = 10

/** A template's settings with the user's. Its `maxMissing` goes if the user's operation, such as a sum, cannot leave a value out. */
export function templateSettings(template: Template, given: Template['settings']): Template['settings'] {
  const { maxMissing: _, ...withoutGaps } = template.settings
  const settings = { ...template.settings, ...given }
  const canSkip = 'missingAs' in settings || ['mean', 'least', 'most'].includes(`${settings['operation']}`)
  return canSkip || !('operation' in given) ? settings : { ...withoutGaps, ...given }
}
