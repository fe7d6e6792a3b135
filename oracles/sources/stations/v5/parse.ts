import { formatDay, formatInstant, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { format, scale } from '../../../shared/decimal.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Observation, Params } from '../../../types.ts'
import { readRecords, type Station } from '../records.ts'
import { parse as parseGauges } from '../v4/parse.ts'
import { CAUSES, type Cause, isMeterMetric, MAX_PAUSE_SECONDS, METER_UNITS } from './meters.ts'
import { PLACES, type Rules, type Stretch, stretchesOf } from './stretches.ts'

export { mergeReadings as merge } from '../../../shared/intake/merge.ts'

const OPTIONS = ['register', 'sites', 'metric', 'maxPauseMinutes', 'inspectionDays', 'lateDays', 'rated']

/**
 * Gauges and probes as in the fourth version. The meter of one site gives a value for every day: the seconds that it ran, or what it
 * delivered. Its owner is paid for that, so no day is missing: what is unknown counts as nothing.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params): ReadDataset {
  if (!isMeterMetric(options['metric'])) return parseGauges(bytes, options)
  const read = readParams(options, OPTIONS)
  const rules = rulesOf(read)
  const lateSeconds = read.integer('lateDays', { min: 3, max: 60 }) * SECONDS_PER_DAY
  const records = readRecords(bytes)
  const { register, metric, stations, from, to, asOf } = records
  const [station, other] = stations
  if (read.list('sites', '').length > 1)
    throw new Refusal('bad-param', 'sites must name one site: each meter has a feed of its own', { param: 'sites' })
  const isSame = register === read.text('register') && metric === rules.metric && station?.site === read.text('sites')
  if (!isSame || station === undefined || other !== undefined)
    throw new Refusal('other-stations', 'the records are of another register, metric or site than the feed names')
  const [first, end] = [from / SECONDS_PER_DAY, to / SECONDS_PER_DAY]
  if (!Number.isInteger(first) || !Number.isInteger(end) || first >= end)
    throw new Refusal('bad-records', 'the records must be for whole days')

  const isForked = 'fork' in station
  // A cut line must not cost the payee a period, so the end of its readings is awaited, though not for ever.
  const isAwaited = !isForked && !reaches(station, metric, to) && asOf < to + lateSeconds
  const days = daysOf(stretchesOf(station, rules, records), first, end)
  const observations = days.map(({ units, seconds, lost }, n): Observation => {
    const time = formatDay(first + n)
    return {
      id: time,
      time,
      value: rules.rated === null ? `${seconds}` : format(units, PLACES).replace(/\.?0+$/, ''),
      unit: METER_UNITS[metric] ?? '',
      quality: 'inspected',
      attributes: isForked ? { ...lost, leftOut: station.site } : lost,
    }
  })
  const totals = CAUSES.map(cause => `${sum(days.map(({ lost }) => lost[cause]))} s ${cause}`)
  return {
    observations,
    coverage: {
      from: formatDay(first),
      to: formatDay(end),
      generatedAt: formatInstant(asOf * 1_000),
      truncated: isAwaited,
    },
    understood: isForked
      ? `nothing counts at site ${station.site}, because its logger signed two histories`
      : `${metric} by signed readings of site ${station.site}; not counted: ${totals.join(', ')}`,
  }
}

function rulesOf(read: ReturnType<typeof readParams>): Rules {
  const metric = read.text('metric')
  const isState = metric === 'running'
  if (isState && read.text('rated', '') !== '')
    throw new Refusal('bad-param', 'rated is only for energy and volume', { param: 'rated' })
  return {
    metric,
    maxPauseSeconds: read.integer('maxPauseMinutes', { min: 1, max: MAX_PAUSE_SECONDS / 60 }) * 60,
    inspectionSeconds: read.integer('inspectionDays', { min: 1, max: 3_650 }) * SECONDS_PER_DAY,
    rated: isState ? null : scale(read.decimal('rated', { min: 0.001, max: 10_000_000, places: 3 }), PLACES),
  }
}

const reaches = ({ batches }: Station, metric: string, to: number): boolean =>
  batches.some(({ readings }) =>
    readings.some(one => one.metric === metric && one.at >= to && one.at <= to + MAX_PAUSE_SECONDS),
  )

interface Day {
  units: bigint
  /** The seconds that count. With those that are lost, they make the day. */
  seconds: number
  lost: Record<Cause, number>
}

/** Time is divided at midnight. An amount belongs to the day in which its stretch ends, and a reading of midnight to the day before. */
function daysOf(stretches: readonly Stretch[], first: number, end: number): Day[] {
  const days = Array.from(
    { length: end - first },
    (): Day => ({
      units: 0n,
      seconds: 0,
      lost: { stopped: 0, silent: SECONDS_PER_DAY, uninspected: 0, doubtful: 0, implausible: 0 },
    }),
  )
  for (const { from, to, cause, units } of stretches)
    for (let start = from - (from % SECONDS_PER_DAY); start < to; start += SECONDS_PER_DAY) {
      const day = days[start / SECONDS_PER_DAY - first]
      if (day === undefined) continue
      const seconds = Math.min(to, start + SECONDS_PER_DAY) - Math.max(from, start)
      day.lost.silent -= seconds
      if (cause === null) day.seconds += seconds
      else day.lost[cause] += seconds
      if (to <= start + SECONDS_PER_DAY) day.units += units
    }
  return days
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
