import { SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { format, isDecimal, scale } from '../../../shared/decimal.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import type { Params } from '../../../types.ts'
import { readRecords, type Station, type StationRecords } from '../records.ts'
import { objectionTo, REPLACED } from '../service.ts'
import { MAX_PAUSE_SECONDS } from '../v5/meters.ts'
import { parse as parseFifth } from '../v5/parse.ts'
import { PLACES } from '../v5/stretches.ts'
import { CONTEXT_SECONDS, findOpening } from './reach.ts'
import { cap, listStretches, type Meter, type Sample, type Stretch } from './rises.ts'

export { mergeReadings as merge } from '../../../shared/intake/merge.ts'

/**
 * Gauges, probes and running time as in the fifth version. Energy and volume are paid by the register: its rise over each day or longer
 * gap, up to what the site can deliver.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params): ReadDataset {
  if (options['metric'] !== 'energy' && options['metric'] !== 'volume') return parseFifth(bytes, options)
  const { step: _, rollsOverAt: __, ...shared } = options
  // It checks the options and records, lists the days, and awaits late readings. No pause limits a register.
  const fifth = parseFifth(bytes, { maxPauseMinutes: 1, ...shared })
  const records = readRecords(bytes)
  const [station] = records.stations
  if (station === undefined || 'fork' in station) return fifth

  const samples = listSamples(station, records)
  const meter = readMeter(options, samples)
  const stretches = listStretches(station, meter, samples)
  let next = 0
  const days = fifth.observations.map((observation, n) => {
    const from = records.from + n * SECONDS_PER_DAY
    while ((stretches[next]?.to ?? Number.POSITIVE_INFINITY) <= from) next++
    let end = next
    while ((stretches[end]?.from ?? Number.POSITIVE_INFINITY) <= from + SECONDS_PER_DAY) end++
    return { observation, ...judgeDay(meter, stretches.slice(next, end), from) }
  })
  const unpaid = (['silent', 'uninspected', 'doubtful', 'implausible', 'replaced'] as const).map(
    cause => `${days.reduce((sum, { lost }) => sum + lost[cause], 0)} s ${cause}`,
  )
  const excess = days.reduce((sum, day) => sum + day.excess, 0n)
  const replaced = days.some(({ lost }) => lost.replaced > 0)
    ? '. What a replaced meter or logger never reported is unpaid'
    : ''
  return {
    coverage: fifth.coverage,
    observations: days.map(({ observation, paid, lost }) => ({
      ...observation,
      value: decimal(paid),
      attributes: lost,
    })),
    understood: `${records.metric} by the register of site ${station.site}; not counted: ${decimal(excess)} above the rating, ${unpaid.join(', ')}${replaced}`,
  }
}

const decimal = (units: bigint): string => format(units, PLACES).replace(/\.?0+$/, '')
const min = (a: bigint, b: bigint): bigint => (a < b ? a : b)
const gcd = (a: bigint, b: bigint): bigint => (b === 0n ? a : gcd(b, a % b))

function readMeter(options: Params, samples: readonly Sample[]): Meter {
  const read = readParams(options, Object.keys(options)) // the fifth version has refused unknown ones
  const amount = (name: string) =>
    read.text(name, '') === '' ? null : scale(read.decimal(name, { min: 0.000001, max: 1e12, places: 6 }), PLACES)
  const [rated, step] = [amount('rated') ?? 0n, amount('step')]
  const lowest = samples.reduce((low, { units }) => min(low, units), samples[0]?.units ?? 0n)
  const shown = samples.reduce((common, { units }) => gcd(units - lowest, common), 0n)
  return {
    rated,
    // The payee chooses what the register shows, so only the feed can name a step above 1.
    step: step ?? min(shown, scale('1', PLACES)),
    rollsOverAt: amount('rollsOverAt'),
    inspectionSeconds: read.integer('inspectionDays', { min: 1, max: 3_650 }) * SECONDS_PER_DAY,
  }
}

/** Records may have more readings than these. They must change nothing, since not every operator has them. */
function listSamples(station: Station, { metric, from, to }: StationRecords): Sample[] {
  const readings = station.batches.flatMap(({ device, readings: all }) =>
    all
      .filter(one => one.metric === metric && objectionTo(station, device, one.at) !== REPLACED)
      .map(one => ({ ...one, device })),
  )
  const since = (findOpening(readings, metric, from) ?? from) - CONTEXT_SECONDS
  return readings
    .flatMap(({ at, device, value }) => {
      const isValue = value !== null && isDecimal(value) && !value.startsWith('-')
      return isValue && at >= since && at <= to + MAX_PAUSE_SECONDS ? [{ at, device, units: scale(value, PLACES) }] : []
    })
    .sort((a, b) => a.at - b.at)
}

/** A rise belongs to the day of its later reading, and midnight to the day before. @param touching the stretches that reach into the day */
function judgeDay(meter: Meter, touching: readonly Stretch[], from: number) {
  const to = from + SECONDS_PER_DAY
  const own = touching.filter(one => one.to <= to)
  const rise = own.reduce((sum, one) => sum + one.rise, 0n)
  const max = cap(
    meter,
    own.reduce((sum, one) => sum + one.seconds, 0),
  )
  const paid = min(rise, max)
  const lost = { stopped: 0, silent: SECONDS_PER_DAY, uninspected: 0, doubtful: 0, implausible: 0, replaced: 0 }
  for (const one of touching) {
    const seconds = Math.min(to, one.to) - Math.max(from, one.from)
    const isCut = paid < rise && one.rise > cap(meter, one.seconds) - meter.step
    const cause = one.cause ?? (isCut ? 'implausible' : null)
    lost.silent -= seconds
    if (cause !== null) lost[cause] += seconds
  }
  return { paid, excess: rise - paid, lost }
}
