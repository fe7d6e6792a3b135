import { formatDay, SECONDS_PER_DAY } from '../../shared/calendar.ts'
import { format } from '../../shared/decimal.ts'
import { findLasting } from '../../shared/guards/lasting.ts'
import { readParams } from '../../shared/params.ts'
import type { ReadDataset } from '../../shared/reading.ts'
import type { Observation, Params, Window } from '../../types.ts'
import { METRICS, PLACES } from '../stations/days.ts'
import { type Hex, readRecords } from '../stations/records.ts'
import { amountIn, type Span, spansOf } from '../stations/v3/days.ts'
import { parse as parseMedians } from '../stations/v3/parse.ts'

/** Not every operator has readings that are farther from the window, so they must not matter. */
const MARGIN_SECONDS = 5_400
export const DEFAULT_LASTS_MINUTES = 60

const decimal = (units: bigint): string => format(units, PLACES).replace(/\.?0+$/, '')

/**
 * Each station's own days, from signed readings: its rain, or the highest level that lasted for `lastsMinutes`. No day is compared with
 * the neighbours': showers differ from gauge to gauge, and only the index of a period can be judged. @throws Refusal
 */
export function parseGauges(bytes: Uint8Array, { lastsMinutes = null, ...options }: Params): ReadDataset {
  const bounds = { min: 0, max: 1_440, fallback: DEFAULT_LASTS_MINUTES }
  const minutes = readParams({ lastsMinutes }, ['lastsMinutes']).integer('lastsMinutes', bounds)
  // It checks options and records, and knows which days are over.
  const { coverage, observations: days } = parseMedians(bytes, options)
  const { stations, metric, from } = readRecords(bytes)
  const { unit = '', title = '' } = METRICS[metric] ?? {}
  const near = { from: from - MARGIN_SECONDS, to: from + days.length * SECONDS_PER_DAY + MARGIN_SECONDS }
  const counted = days.map(() => new Set<Hex>())
  const observations = stations.flatMap(station => {
    const isForked = 'fork' in station
    const read = isForked ? [] : spansOf(station, metric, near)
    const spans = metric === 'level' ? keepLasting(read, minutes * 60) : read
    let next = 0
    return counted.map((devices, n): Observation => {
      const day = { from: from + n * SECONDS_PER_DAY, to: from + (n + 1) * SECONDS_PER_DAY }
      while ((spans[next]?.to ?? Infinity) <= day.from) next++
      let end = next
      while ((spans[end]?.from ?? Infinity) < day.to) end++
      const { value, quality, atLeast } = readDay(spans.slice(next, end), metric, day, devices)
      const time = formatDay(day.from / SECONDS_PER_DAY)
      const attributes = {
        station: station.site,
        ...(atLeast && { atLeast }),
        ...(isForked && { leftOut: station.site }),
      }
      return { id: `${station.site} ${time}`, time, value, unit, quality, attributes }
    })
  })
  const missing = observations.filter(({ value }) => value === null).length
  const what = metric === 'level' ? `${title} that lasted ${minutes} minutes,` : title
  return {
    observations,
    coverage,
    understood: `${what} in ${unit} by signed readings of each of ${stations.length} stations, ${days.length} days, ${missing} values missing`,
  }
}

function keepLasting(spans: readonly Span[], seconds: number): Span[] {
  const levels = spans.flatMap(({ to, units }) => (units === null ? [] : [{ at: to, units }]))
  const lasting = findLasting(levels, seconds)
  let next = 0
  return spans.map(span => (span.units === null ? span : { ...span, units: lasting[next++]?.units ?? null }))
}

/** @param counted the devices of earlier stations on this day. Anyone can announce the device of somebody else at an own site */
function readDay(spans: readonly Span[], metric: string, day: Window, counted: Set<Hex>) {
  const whole = amountIn(spans, metric, day)
  // Floods break gauges. What one had measured until then is a lower bound.
  const broken = spans.findIndex(({ units, to }) => units === null || to > day.to)
  const before = broken < 0 ? spans : spans.slice(0, broken)
  const known =
    whole.units === null ? amountIn(before, metric, { from: day.from, to: before.at(-1)?.to ?? day.to }) : whole
  const reason = whole.units === null ? whole.reason || 'silent' : ''
  if (known.units === null) return { value: null, quality: reason }
  if (known.devices.some(device => counted.has(device))) return { value: null, quality: 'a copy of another station' }
  for (const device of known.devices) counted.add(device)
  if (whole.units === null) return { value: null, quality: reason, atLeast: decimal(known.units) }
  return { value: decimal(known.units), quality: known.signedBy === 'device' ? 'signed' : 'signed for' }
}
