import { isDecimal, scale } from '../../../shared/decimal.ts'
import type { Hex, Station } from '../records.ts'
import { objectionTo, REPLACED } from '../service.ts'
import { type Counted, countOnce } from './counted.ts'
import { inspectedAt } from './inspection.ts'
import { type Cause, MAX_PAUSE_SECONDS } from './meters.ts'

/** All decimals that a reading can have. */
export const PLACES = 9
const ONE = scale('1', PLACES)
const HOUR = 3_600n

export interface Rules {
  metric: string
  maxPauseSeconds: number
  inspectionSeconds: number
  /** The most that a register can rise in an hour, with `PLACES` decimals. Null for the running state. */
  rated: bigint | null
}

/** The time between two readings. */
export interface Stretch {
  from: number
  to: number
  /** Null if it counts. */
  cause: Cause | null
  /** The rise of a register that counts, with `PLACES` decimals. */
  units: bigint
}

interface Sample {
  at: number
  device: Hex
  /** Null for a number that no meter shows. */
  units: bigint | null
  objection: string | undefined
}

/** The stretches of a station in and near a window, in order of time. */
export function stretchesOf(station: Station, rules: Rules, window: { from: number; to: number }): Stretch[] {
  const samples = samplesOf(station, rules.metric, window)
  const countedSince = new Map<number, Counted>()

  function judge(start: Sample, end: Sample): Cause | bigint {
    const seconds = end.at - start.at
    if (seconds > rules.maxPauseSeconds || start.device !== end.device) return 'silent'
    if (start.objection === 'in doubt' || end.objection === 'in doubt') return 'doubtful'
    const testedAt = inspectedAt(station, { from: start.at, to: end.at }, rules.inspectionSeconds)
    if (testedAt === undefined || start.objection !== undefined || end.objection !== undefined) return 'uninspected'
    if (start.units === null || end.units === null) return 'implausible'
    if (rules.rated === null) return start.units === ONE && end.units === ONE ? 0n : 'stopped'
    const rise = end.units - start.units
    if (rise < 0n || rise * HOUR > rules.rated * BigInt(seconds)) return 'implausible'
    // A register that dips and recovers would be paid twice. After a reset, an inspection gives it a new start.
    const counted = countedSince.get(testedAt) ?? []
    countedSince.set(testedAt, counted)
    const fresh = countOnce(counted, { low: start.units, high: end.units })
    return fresh === 0n && rise > 0n ? 'implausible' : fresh
  }

  return samples.flatMap((end, n): Stretch[] => {
    const start = samples[n - 1]
    if (start === undefined) return []
    const verdict = judge(start, end)
    const [cause, units] = typeof verdict === 'bigint' ? [null, verdict] : [verdict, 0n]
    return [{ from: start.at, to: end.at, cause, units }]
  })
}

/** A reading without a value says as little as none. */
function samplesOf(station: Station, metric: string, { from, to }: { from: number; to: number }): Sample[] {
  const samples: Sample[] = []
  for (const { device, readings } of station.batches)
    for (const reading of readings) {
      const { at, value } = reading
      const isNear = at >= from - MAX_PAUSE_SECONDS && at <= to + MAX_PAUSE_SECONDS
      if (reading.metric !== metric || value === null || !isNear) continue
      const objection = objectionTo(station, device, at)
      const units = isDecimal(value) && !value.startsWith('-') ? scale(value, PLACES) : null
      if (objection !== REPLACED) samples.push({ at, device, units, objection })
    }
  return samples.sort((a, b) => a.at - b.at)
}
