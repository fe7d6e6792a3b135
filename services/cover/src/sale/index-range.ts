/** Bounds the index of a feed, whatever its source publishes. A bound may be too wide, but never too narrow. */
import type { Params, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import { periodsOf } from '../../../../oracles/models/series/periods.ts'
import { amount, readSettings } from '../../../../oracles/models/series/settings.ts'
import { lookUp } from '../sheet/language.ts'

/** In the unit of the index. Both ends are possible. */
export type IndexRange = readonly [min: number, max: number]

/** The part of a feed that decides its range. */
export interface IndexCode {
  model: string
  params: Params
  source: { options: Params }
}

const ANY: IndexRange = [-Infinity, Infinity]
const NOT_NEGATIVE: IndexRange = [0, Infinity]

/** Their readers refuse values beyond these. */
const BY_MODEL: Readonly<Record<string, IndexRange>> = {
  'rain-sum': NOT_NEGATIVE,
  'rain-sum-extreme': NOT_NEGATIVE,
  'rain-after-start': NOT_NEGATIVE,
  'rain-of-normal': NOT_NEGATIVE,
  'dry-spell': NOT_NEGATIVE,
  'area-yield': NOT_NEGATIVE,
  'storm-pressure': [850, Infinity],
  'quake-max-magnitude': [-Infinity, 10],
}

/** The values of a series that states no bounds. */
const BY_UNIT: Readonly<Record<string, IndexRange>> = {
  '°C': [-100, 100],
  '°F': [-148, 212],
  'm/s': [-120, 120],
  'kWh/m²': [-1, 4_000],
  ndvi: [-1, 1],
  cases: NOT_NEGATIVE,
  ships: NOT_NEGATIVE,
}

/** @throws Refusal if the model refuses its parameters, or this window */
export function findIndexRange(code: IndexCode, window: Window): IndexRange {
  const { model, params } = code
  if (model === 'expression') return findExpressionRange(params, window)
  if (model === 'series') return findSeriesRange(code, window)
  if (model === 'hot-days') return [0, Math.ceil((window.to - window.from) / DAY)]
  return lookUp(BY_MODEL, model) ?? ANY
}

/** Without data, the model gives the range of all that the variables' bounds allow. */
function findExpressionRange(params: Params, window: Window): IndexRange {
  const rule = readAnyRule(params)
  const { low, high } = decide(rule, { source: new Map(), gauges: [], fallback: new Map() }, window)
  const scale = 10 ** rule.decimals
  return [low === null ? -Infinity : Number(low) / scale, high === null ? Infinity : Number(high) / scale]
}

function findSeriesRange({ params: { days, members, ...params }, source }: IndexCode, window: Window): IndexRange {
  const settings = readSettings(params)
  const { operation, isCount, threshold, by, each, places, span, normal, missingAs } = settings
  if (days || members || normal !== '') return ANY
  const usual = lookUp(BY_UNIT, `${source.options['unit']}`) ?? ANY
  const isAsPublished = span === 1 && each !== 'sum' && places !== 'sum' && missingAs === null
  const [min, max] = isAsPublished
    ? [Number(source.options['min'] ?? usual[0]), Number(source.options['max'] ?? usual[1])]
    : ANY
  const periods = by === 'value' ? Infinity : periodsOf([], window, settings).length
  if (threshold) {
    const canPass = [Math.max(min, -1e14), Math.min(max, 1e14)].some(end => threshold.passes(amount(end.toFixed(9))))
    if (!canPass) return [0, 0]
    return isCount ? [0, periods] : NOT_NEGATIVE
  }
  return operation === 'sum' ? [min < 0 ? min * periods : 0, max > 0 ? max * periods : 0] : [min, max]
}
