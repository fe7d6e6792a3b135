import { thousands } from '../../../shared/intake/describe.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { readCells } from './cells.ts'
import { byTime, merge, type Part } from './merge.ts'
import { observationOf, readTimes } from './observations.ts'
import { readSettings } from './settings.ts'
import { readValues } from './values.ts'

export { merge }

/** Any file may hold a series: the options say where. */
export const recognises = (): boolean => true

/**
 * One input of any public series of numbers: see `standards/series.md`. It may be one page, or empty. Only `merge` knows whether the inputs
 * are the whole answer and how far they reach, so it is needed for a single input too.
 * @param name of the input; it tells pages from answers that were collected at different times
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params, name = ''): Part {
  const settings = readSettings(options)
  const { document, cells } = readCells(bytes, settings)
  const times = readTimes(cells, document, settings)
  const { values, used } = readValues(cells, document, settings)
  const observations = cells.map((cell, n) => observationOf(cell, times[n]?.time ?? '', values[n] ?? null, settings))
  const units = [...new Set(used.map(({ from }) => from))].filter(unit => unit !== '')
  const unit = settings.unit || (settings.factor === '1' ? (units[0] ?? '') : '')
  const others = units.filter(one => one !== unit)
  const missing = values.filter(value => value === null).length
  return {
    observations: observations.sort(byTime),
    coverage: { from: null, to: null, generatedAt: null, truncated: true },
    understood: [
      `${excerpt(settings.value)}${unit === '' ? '' : ` in ${excerpt(unit)}`}${others.length === 0 ? '' : ` (the file has ${excerpt(others.join(', '))})`}`,
      `${thousands(values.length)} values`,
      `${thousands(missing)} missing`,
    ].join(', '),
    part: {
      name,
      settings,
      page: document.page,
      units,
      rates: used.flatMap(({ per }) => per ?? []),
      steps: [...new Set(times.map(({ step = '' }) => step))],
    },
  }
}

/** A series that has only one input. @throws Refusal */
export function readSeries(bytes: Uint8Array, options: Params): ReadDataset {
  const part = parse(bytes, options)
  return { ...merge([part]), understood: part.understood }
}
