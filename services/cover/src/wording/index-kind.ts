import type { FeedSpec } from '@nexus/kit/feed'
import type words from './index-words.json'

type IndexKey = keyof typeof words.en

const names: Readonly<Record<string, IndexKey>> = {
  'dry-spell': 'index.dry-spell',
  'rain-sum-extreme': 'index.rain-sum-extreme',
  'rain-sum': 'index.rain-sum',
  'rain-after-start': 'index.rain-after-start',
  'hot-days': 'index.hot-days',
  'storm-pressure': 'index.storm-pressure',
  'area-yield': 'index.area-yield',
  'rain-of-normal': 'index.rain-of-normal',
  'river-level': 'index.river-level',
  uptime: 'index.uptime',
  learned: 'index.learned',
  expression: 'index.expression',
  median: 'index.expression',
  plan: 'index.plan',
  spi: 'index.spi',
  'quake-max-magnitude': 'index.quake-max-magnitude',
}

const SERIES_OPERATIONS = ['sum', 'mean', 'least', 'most', 'count', 'longest', 'excess'] as const

/** Chooses the name of an index, for pages and text messages. */
export function indexKind(
  say: (key: IndexKey, values?: Record<string, string>) => string,
  { model, params }: FeedSpec,
): string {
  if (model === 'delivered') return say(params['unit'] === 'm3' ? 'index.water' : 'index.energy')
  if (model === 'series') {
    const { operation = 'sum', when = '', members, normal } = params
    if (members !== undefined) return say('index.series.members', { when: `${members}` })
    const known = SERIES_OPERATIONS.find(one => one === operation)
    const name = known && say(`index.series.${known}`, { when: `${when}` })
    if (name) return normal === undefined ? name : say('index.series.normal', { name })
  }
  if (model === 'rain-sum-extreme' && Number(params['days']) === 1) return say('index.wettest-day')
  if (model === 'river-level' && Number(params['days'] ?? 1) === 1) return say('index.river-peak')
  const values = Object.fromEntries(Object.entries(params).map(([name, value]) => [name, `${value}`]))
  return say(names[model] ?? 'index.other', { ...values, model })
}
