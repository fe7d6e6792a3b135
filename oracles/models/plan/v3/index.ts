import { MOST_DECIMALS, scale } from '../../../shared/decimal.ts'
import { findLasting } from '../../../shared/guards/lasting.ts'
import { readParams } from '../../../shared/params.ts'
import { partsOf } from '../../../shared/parts.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { PlanDataset } from '../../../sources/plan/v2/dataset.ts'
import type { Dataset, Observation, Params, Window } from '../../../types.ts'
import { spanOf } from '../../series/periods.ts'
import { type PlanResult, run as runSecond } from '../v2/index.ts'

export { decimals, id } from '../v2/index.ts'
export const version = '3.0.0'

/** Readings that are all so far apart are daily values, whatever the hour at which somebody reads the gauge. */
const DAILY_SECONDS = 18 * 3_600

/** As the second version. A condition with `lastsMinutes` sees only the levels of its gauge that have lasted so long. */
export function run(dataset: Dataset, params: Params, window: Window): PlanResult {
  const readings = { ...(dataset as PlanDataset).readings } // the parser of plans made it
  const plain = Object.fromEntries(Object.entries(params).filter(([name]) => !name.endsWith('.lastsMinutes')))
  const series = [dataset.observations]
  for (const [name, condition] of partsOf(params)) {
    const minutes = readParams(condition, Object.keys(condition)).integer('lastsMinutes', {
      min: 0,
      max: 1_440,
      fallback: 0,
    })
    const source = `${condition['source']}`
    const reading = Object.hasOwn(readings, source) ? readings[source] : undefined
    if (minutes === 0 || reading === undefined) continue
    const side = findSide(condition)
    if (reading.kind !== 'gauge' || side === null)
      throw new Refusal(
        'no-effect',
        `${excerpt(name)}.lastsMinutes needs a gauge, with operation most or least, or with when`,
      )
    // Another condition can read the same gauge in another way.
    const own = `${source} (${name})`
    readings[own] = reading
    plain[`${name}.source`] = own
    const rows = dataset.observations.filter(({ attributes }) => attributes['source'] === source)
    for (const place of Map.groupBy(rows, ({ attributes }) => attributes['place']).values())
      series.push(
        keepLasting(place, minutes * 60, side).map(one => ({ ...one, attributes: { ...one.attributes, source: own } })),
      )
  }
  const lasting: PlanDataset = { observations: series.flat(), coverage: dataset.coverage, readings }
  const result = runSecond(lasting, plain, window)
  const notUsed = result.index.value === null ? 0 : dataset.observations.length - result.used.length
  return { ...result, quality: { ...result.quality, excluded: notUsed === 0 ? {} : { 'not-used': notUsed } } }
}

/** 1 if a condition looks for high levels, -1 for low ones, and null for a sum or a mean. */
export function findSide({ when, operation }: Params): bigint | null {
  if (typeof when === 'string') return when.includes('>') ? 1n : -1n
  return operation === 'most' ? 1n : operation === 'least' ? -1n : null
}

function keepLasting(rows: readonly Observation[], seconds: number, side: bigint): readonly Observation[] {
  const times = rows.map(({ time }) => spanOf(time).from)
  const isSparse = times.length > 1 && times.every((at, n) => at - (times[n - 1] ?? -Infinity) >= DAILY_SECONDS)
  if (isSparse || rows.every(({ time }) => !time.includes('T'))) return rows
  const levels = rows.flatMap(({ value }, n) =>
    value === null ? [] : [{ at: times[n] ?? 0, units: side * scale(value, MOST_DECIMALS), value }],
  )
  const lasting = findLasting(levels, seconds)
  let next = 0
  return rows.map(row => (row.value === null ? row : { ...row, value: lasting[next++]?.value ?? null }))
}
