import { SECONDS_PER_DAY } from '../../shared/calendar.ts'
import { format } from '../../shared/decimal.ts'
import { readParams } from '../../shared/params.ts'
import type { WaitingResult } from '../../shared/reading.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Dataset, Params, Window } from '../../types.ts'
import { runSeries } from '../series/v3/series.ts'
import { type Feature, readCoefficients } from './coefficients.ts'
import { predict } from './predict.ts'

export const id = 'learned'
export const version = '1.0.0'
export const decimals = 2

/** The prediction of a regression or of boosted trees, as `standards/models.md` defines it. If a feature is missing, there is no index. */
export function run(dataset: Dataset, params: Params, window: Window): WaitingResult {
  const read = readParams(params, ['coefficients', 'unit', 'decimals'])
  const model = readCoefficients(read.text('coefficients'))
  const places = read.integer('decimals', { min: 0, max: 9, fallback: decimals })
  const features = model.features.map(feature => computeFeature(dataset, feature, window))
  const missing = features.filter(({ index }) => index.value === null)
  const values = features.map(({ index }) => Number(index.value))
  const scaled = missing.length > 0 ? null : round(predict(model, values), places)
  const used = scaled === null ? [] : [...new Set(features.flatMap(feature => feature.used))].sort()
  const notUsed = dataset.observations.length - used.length
  return {
    series: [],
    index: {
      time: null,
      value: scaled === null ? null : format(scaled, places),
      scaled: scaled === null ? null : `${scaled}`,
      decimals: places,
    },
    used,
    quality: {
      used: used.length,
      excluded: notUsed > 0 ? { 'not-used': notUsed } : {},
      missingDays: Math.max(...features.map(({ quality }) => quality.missingDays)),
      coverage: Math.min(...features.map(({ quality }) => quality.coverage)),
      flags: [...new Set(missing.flatMap(({ quality }) => quality.flags))],
    },
    waitingFor: [...new Set(missing.flatMap(({ waitingFor }) => waitingFor))],
  }
}

function computeFeature(dataset: Dataset, { variable, days, params }: Feature, window: Window): WaitingResult {
  const observations = dataset.observations.filter(({ attributes }) => (attributes['place'] ?? '') === variable)
  const after = (count: number) => window.from + count * SECONDS_PER_DAY
  const span = days === null ? window : { from: after(days[0] - 1), to: after(days[1]) }
  if (span.to > window.to)
    throw new Refusal('bad-window', `a feature needs day ${days?.[1]} of the season: use the season of the training`)
  const result = runSeries({ ...dataset, observations }, { ...params, decimals: 9 }, span)
  if (observations.length > 0) return result
  // `missingAs` fills gaps of a variable. It must not stand in for one that the source lacks.
  const quality = { ...result.quality, flags: [`no values of the variable "${excerpt(variable)}"`] }
  return { ...result, index: { ...result.index, value: null, scaled: null }, quality }
}

/** In units of the last decimal, half away from zero. */
function round(value: number, places: number): bigint {
  const units = Math.floor(Math.abs(value) * Number(`1e${places}`) + 0.5)
  if (!Number.isSafeInteger(units))
    throw new Refusal('implausible', `the prediction ${value} is too large for an index`)
  return BigInt(value < 0 ? -units : units)
}
