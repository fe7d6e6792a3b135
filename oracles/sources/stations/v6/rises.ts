import { SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import type { Hex, Station } from '../records.ts'
import { objectionTo } from '../service.ts'
import { inspectedAt } from '../v5/inspection.ts'
import { MAX_GAP_SECONDS } from './reach.ts'

/** Amounts have all decimals that a reading can have. */
export interface Meter {
  /** The most that the site delivers in an hour. */
  rated: bigint
  step: bigint
  /** At this value the register shows 0 again. */
  rollsOverAt: bigint | null
  inspectionSeconds: number
}

export interface Sample {
  at: number
  device: Hex
  units: bigint
}

export type Cause = 'silent' | 'uninspected' | 'doubtful' | 'implausible' | 'replaced'

/** The time between two neighbouring readings. */
export interface Stretch {
  from: number
  to: number
  /** Null if it counts. */
  cause: Cause | null
  rise: bigint
  /** In which it rose: since the last reading that counted. No second belongs to two stretches. */
  seconds: number
}

/** The most that a register can gain, rounded down. It shows whole steps, so one of them can come at any moment. */
export const cap = ({ rated, step }: Meter, seconds: number): bigint => (rated * BigInt(seconds)) / 3_600n + step

/** @param samples in order of time */
export function listStretches(station: Station, meter: Meter, samples: readonly Sample[]): Stretch[] {
  const [first, ...later] = samples.filter((sample, n) => !isSpike(meter, samples[n - 1], sample, samples[n + 1]))
  if (first === undefined) return []
  let last = first
  /** Everything up to this reading is settled. */
  let mark = first
  /** Since when the register has shown the mark's value. */
  let shownSince = first.at
  /** The mark before a break, until the register rises from its new value. */
  let beforeBreak: Sample | undefined

  const moveMark = (sample: Sample) => {
    if (sample.units !== mark.units) shownSince = sample.at
    mark = sample
  }

  function follow(sample: Sample): Pick<Stretch, 'rise' | 'seconds'> | undefined {
    const count = (start: Sample, rise: bigint) => {
      beforeBreak = undefined
      moveMark(sample)
      return { rise, seconds: sample.at - start.at }
    }
    const [change, seconds] = [sample.units - mark.units, sample.at - mark.at]
    if (beforeBreak && change === 0n) return undefined
    const rise = possibleRise(meter, mark, sample)
    const resumed = beforeBreak && possibleRise(meter, beforeBreak, sample)
    if (beforeBreak && resumed !== undefined && (rise === undefined || resumed < rise))
      return count(beforeBreak, resumed)
    if (rise !== undefined) return count(mark, rise)
    // Some meters update their register only now and then. The cap of the day holds for these too.
    const isLate = change <= cap(meter, Math.max(SECONDS_PER_DAY, sample.at - shownSince))
    if (change > 0n && (isLate || (seconds >= SECONDS_PER_DAY && !beforeBreak))) return count(mark, change)
    // After a small fall the mark stays, so that the way back up is not paid again.
    if (change < 0n && -change <= cap(meter, SECONDS_PER_DAY)) return undefined
    beforeBreak ??= mark
    moveMark(sample)
    return undefined
  }

  return later.map((sample): Stretch => {
    const objection = findObjection(station, meter, last, sample)
    const counted = objection === undefined ? follow(sample) : undefined
    if (objection !== undefined) {
      beforeBreak = undefined
      mark = sample
      shownSince = sample.at
    }
    const [from, to] = [last.at, sample.at]
    last = sample
    return counted
      ? { from, to, cause: null, ...counted }
      : { from, to, cause: objection ?? 'implausible', rise: 0n, seconds: 0 }
  })
}

/** Undefined if the site cannot have delivered it. */
function possibleRise(meter: Meter, start: Sample, end: Sample): bigint | undefined {
  const { rollsOverAt } = meter
  const hasRolled = end.units < start.units && rollsOverAt !== null && start.units < rollsOverAt
  const rise = end.units - start.units + (hasRolled ? rollsOverAt : 0n)
  return rise >= 0n && rise <= cap(meter, end.at - start.at) ? rise : undefined
}

/** One impossibly high value, after which the register goes on as before. */
const isSpike = (meter: Meter, before: Sample | undefined, sample: Sample, after: Sample | undefined): boolean =>
  before !== undefined &&
  after !== undefined &&
  before.units > 0n && // else its neighbours are the glitches
  after.units < sample.units &&
  possibleRise(meter, before, sample) === undefined &&
  possibleRise(meter, before, after) !== undefined

function findObjection(station: Station, { inspectionSeconds }: Meter, start: Sample, end: Sample): Cause | undefined {
  const isBetween = ({ at }: { at: number }) => at > start.at && at <= end.at
  const isReplaced = (list: Station['sensors']) => list.some((one, n) => n > 0 && isBetween(one))
  if (start.device !== end.device || isReplaced(station.loggers) || isReplaced(station.sensors)) return 'replaced'
  if (end.at - start.at > MAX_GAP_SECONDS) return 'silent'
  const objections = [start, end].map(({ device, at }) => objectionTo(station, device, at))
  const tests = station.tests.filter(isBetween)
  if (objections.includes('in doubt') || tests.some(({ passed }) => !passed)) return 'doubtful'
  // An inspection can be renewed during a gap.
  const isInspected = [start, ...tests].every(
    ({ at }, n) => inspectedAt(station, { from: at, to: (tests[n] ?? end).at }, inspectionSeconds) !== undefined,
  )
  return isInspected && objections.every(one => one === undefined) ? undefined : 'uninspected'
}
