/** What the last day, and the last two weeks, of a device's readings say about it. */
import { usualInterval } from '@nexus/evidence/stations/instrument-times'
import { type Daily, dailyRain } from '@nexus/evidence/stations/neighbours'
import { silenceAfter } from '@nexus/evidence/stations/rules'
import { METRICS, type Metric, type Reading } from '@nexus/evidence/stations/signed/reading'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Finding, findingsIn, selectRecent } from '../alerts/findings.ts'
import type { DeviceConfig } from '../config.ts'
import { findScaleChange } from '../intake/scale-change.ts'
import { confirmedUntil } from '../intake/scale-hold.ts'
import type { Spool } from '../spool.ts'

interface Examined {
  /** The last reading that was looked at. */
  sequence: number
  at: number
  /** How many were read. */
  count: number
  lastGoodAt: number | null
  findings: Finding[]
}

export interface Recent extends Examined {
  battery: string | null
  rain: Reading[]
}

export interface History extends Examined {
  days: Daily['days']
}

export const MAX_AHEAD_SECONDS = 60
const HISTORY_SECONDS = 14 * DAY
/** Of one metric: two weeks of one a minute. */
const MAX_READINGS = 20_160
/** These rest for hours when all is well. */
const MAX_STILL_DAYS: Partial<Record<Metric, number>> = { level: 7, energy: 3, volume: 3 }

const findLastGood = (readings: readonly Reading[]): number | null =>
  readings.reduce((last, { at, value }) => (value === null ? last : Math.max(last, at)), 0) || null

export function readRecent(spool: Spool, { id, name }: DeviceConfig, lowBattery: number | undefined): Recent {
  const { sequence, at } = spool.headOf(id)
  const all = spool.readingsSince(id, at - DAY)
  const lastHours = selectRecent(all, at)
  return {
    sequence,
    at,
    count: all.length,
    lastGoodAt: findLastGood(all),
    battery: all.findLast(({ metric }) => metric === 'battery')?.value ?? null,
    rain: all.filter(({ metric }) => metric === 'rain'),
    findings: [...findingsIn(name, lastHours, lowBattery), ...findClockJump(spool, id, name, at)],
  }
}

export function readHistory(spool: Spool, device: DeviceConfig, silentSeconds: number): History {
  const { id } = device
  const { sequence, at } = spool.headOf(id)
  const part = { from: at - HISTORY_SECONDS, to: at + 1, top: MAX_READINGS, skip: 0, newestFirst: true }
  const metrics = Object.keys(METRICS) as Metric[] // its own keys
  const series = metrics.map(metric => spool.readingsOf(id, metric, part).reverse())
  const all = series.flat()
  const rain = all.filter(({ metric }) => metric === 'rain')
  const records = {
    at: Float64Array.from(rain, one => one.at),
    rain: Float32Array.from(rain, ({ value }) => Number(value ?? Number.NaN)),
    battery: new Float32Array(),
  }
  return {
    sequence,
    at,
    count: all.length,
    lastGoodAt: findLastGood(all),
    days: dailyRain(records, usualInterval(rain), 0),
    findings: series.flatMap(readings => judgeSensor(device, readings, at, silentSeconds)),
  }
}

/** @param readings of one metric. @param lastAt of the device's last reading, of any metric */
function judgeSensor(
  device: DeviceConfig,
  readings: readonly Reading[],
  lastAt: number,
  silentSeconds: number,
): Finding[] {
  const { name } = device
  const [first, last] = [readings[0], readings.at(-1)]
  if (!first || !last) return []
  const { metric, unit } = first
  const subject = `${name} ${metric}`
  const points = readings.flatMap(({ at, value }) => (value === null ? [] : [{ at, value: Number(value) }]))
  const good = points.at(-1)
  const findings: Finding[] = []
  // Devices do not send all values each time, so an absent one is given longer than a bad one.
  const isFailing = last.at - (good ?? first).at > silentSeconds
  if (isFailing || lastAt - last.at > Math.max(silentSeconds, silenceAfter(usualInterval(readings)))) {
    const message = `${name}: ${metric} has had no value since ${formatUtcSeconds((good ?? first).at)}: check the sensor`
    findings.push({ kind: 'no-values', subject, message })
  }
  const stillSince = points[points.findLastIndex(({ value }) => value !== good?.value) + 1]?.at ?? 0
  const stillDays = Math.floor(((good?.at ?? 0) - stillSince) / DAY)
  if (stillDays >= (MAX_STILL_DAYS[metric] ?? Infinity)) {
    const message = `${name}: ${metric} has been ${good?.value} ${unit} for ${stillDays} days: is the sensor stuck?`
    findings.push({ kind: 'frozen', subject, message })
  }
  const change = findScaleChange(
    metric,
    points.filter(({ at }) => at > confirmedUntil(device)),
  )
  if (change) findings.push({ kind: 'scale', subject, message: `${name}: ${change}` })
  return findings
}

/** Readings dated before a jump may have a wrong time, also when the clock is right again. */
function findClockJump(spool: Spool, id: DeviceConfig['id'], name: string, last: number): Finding[] {
  const jump = spool.jumpOf(id, MAX_AHEAD_SECONDS)
  if (!jump || jump.at < last - DAY) return []
  const message = `${name}: its clock jumped by ${jump.seconds} s before ${formatUtcSeconds(jump.at)}: check the times of earlier readings`
  return [{ kind: 'clock-jump', subject: name, message }]
}
