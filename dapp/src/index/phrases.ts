import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import { unitOfIndex } from '@nexus/kit/index-unit'
import * as formats from '../words/formats.ts'
import type { MessageKey, Words } from '../words/words.tsx'
import { datasetTitle, unitOf } from './catalogue.ts'
import { placeOf } from './places.ts'
import { askSheetWords } from './sheet-words.ts'
import type { Trigger } from './trigger.ts'

const names: Readonly<Record<string, MessageKey>> = {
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
  plan: 'index.plan',
  spi: 'index.spi',
  'quake-max-magnitude': 'index.quake-max-magnitude',
}

/** The name of an index with its place, such as "Strongest earthquake within 50 km, near Hualien City (Taiwan)". */
export function indexName(words: Words, feed: FeedSpec): string {
  const sheet = feed.params['expression'] === undefined ? null : askSheetWords()
  const name = sheet?.capitalise(sheet.indexWords(feed.params, words.language)) ?? kindOf(words, feed)
  const place = placeOf(words.locale, feed)
  return place === null ? name : words.say('index.near', { name, place })
}

/** For lists: where an index has no place, the title of its data tells which one it is. */
export const indexTitle = (words: Words, feed: FeedSpec | null): string =>
  feed === null
    ? words.say('index.other', { model: '?' })
    : placeOf(words.locale, feed) === null
      ? `${indexName(words, feed)} (${datasetTitle(feed.source.dataset)})`
      : indexName(words, feed)

const SERIES_OPERATIONS = ['sum', 'mean', 'least', 'most', 'count', 'longest', 'excess'] as const

function kindOf({ say }: Words, { model, params }: FeedSpec): string {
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

/** The unit of a feed's index, as its pack or its source spells it. */
export const indexUnit = ({ model, source, params }: FeedSpec): string =>
  model === 'series' && 'members' in params ? 'percent' : unitOfIndex(unitOf(model), { ...source.options, ...params })

/** Units that browsers write in the reader's language. */
const INTL_UNITS = new Map(
  Object.entries({ m: 'meter', percent: 'percent', hours: 'hour', days: 'day', weeks: 'week', months: 'month' }),
)
const SYMBOLS = new Map(Object.entries({ m3: 'm³', 'standard deviations': 'σ', '(1 = yes)': '' }))

/** An index value with its unit, such as "17.4 mm". */
export function indexValue({ say, locale }: Words, feed: FeedSpec, value: bigint): string {
  // The model's 0 says that there was none; a missing reading is never anchored.
  if (feed.model === 'quake-max-magnitude' && value === 0n) return say('value.no-quake')
  const number = formats.scaled(locale, value, feed.decimals)
  const unit = indexUnit(feed)
  if (unit === 'magnitude') return say('value.magnitude', { value: number })
  if (unit === 'mm') return say('value.mm', { value: number })
  const known = INTL_UNITS.get(unit)
  if (known) return formats.quantity(locale, unscaleDecimal(value, feed.decimals), known)
  return `${number} ${SYMBOLS.get(unit) ?? unit}`.trim()
}

const triggers = {
  below: 'trigger.below',
  'up-to': 'trigger.up-to',
  above: 'trigger.above',
  from: 'trigger.from',
} as const satisfies Record<string, MessageKey>

/** When a cover pays, such as "The cover pays when this is below 60.0 mm." */
export const triggerText = (words: Words, feed: FeedSpec, trigger: Trigger): string =>
  trigger.kind === 'other'
    ? words.say('trigger.other')
    : words.say(triggers[trigger.kind], { value: indexValue(words, feed, trigger.x) })
