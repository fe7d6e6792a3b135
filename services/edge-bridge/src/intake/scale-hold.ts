/** Withholds the values that follow a change of unit, until somebody confirms the unit. */
import type { Metric, Reading } from '@nexus/evidence/stations/signed/reading'
import { DAY } from '@nexus/kit/time'
import type { DeviceConfig } from '../config.ts'
import { MIN_STEP, NEXT_ROWS, type Point } from '../files/unit-steps.ts'
import type { Spool } from '../spool.ts'
import { findScaleChange } from './scale-change.ts'

type Device = Pick<DeviceConfig, 'id' | 'unitConfirmedAt'>

/** Enough wet readings for both sides of a change. */
const MAX_POINTS = 48
/** As far back as the alarm `scale` looks. */
const SPAN_SECONDS = 14 * DAY
const PAGE = 2_000
/** A step, the value before it, and the calm values after it. */
const STEP_POINTS = NEXT_ROWS + 2

export const confirmedUntil = ({ unitConfirmedAt }: Pick<Device, 'unitConfirmedAt'>): number =>
  unitConfirmedAt === undefined ? 0 : Date.parse(unitConfirmedAt) / 1_000

/**
 * The signed values show the change, and nothing is signed after it, so a restart finds it again. The values that reveal it are signed:
 * a flood begins the same way, and its warning must not wait.
 * @returns a function that takes each value before it is signed, and says why it counts as missing
 */
export function createScaleHold(spool: Spool) {
  const signed = new Map<string, Point[]>()
  return (device: Device, { at, metric, value }: Omit<Reading, 'sequence'>): string | undefined => {
    if (value === null || (metric !== 'rain' && MIN_STEP[metric] === undefined)) return undefined
    const key = `${device.id} ${metric}`
    const points = signed.get(key) ?? readPoints(spool, device, metric)
    signed.set(key, points)
    // A repeated reading gets the same answer as before.
    if (at <= Math.max(confirmedUntil(device), points.at(-1)?.at ?? 0)) return undefined
    const point = { at, value: Number(value) }
    const change = metric === 'rain' ? findScaleChange(metric, points) : findLastingStep(metric, points, point)
    if (change) return `${change} Check it, and write the present time into the device's "unitConfirmedAt"`
    if (metric !== 'rain' || point.value > 0)
      signed.set(key, [...points.filter(one => one.at >= at - SPAN_SECONDS), point].slice(-MAX_POINTS))
    return undefined
  }
}

/** Values that come back to where they were before a step have their earlier unit again. */
function findLastingStep(metric: Metric, points: readonly Point[], next: Point): string | undefined {
  const undoes = (step: readonly Point[], { value }: Point) =>
    Math.abs(value - (step[0]?.value ?? Number.NaN)) <= (MIN_STEP[metric] ?? 0)
  const [last, earlier] = [points.slice(-STEP_POINTS), points.slice(1 - 2 * STEP_POINTS, 1 - STEP_POINTS)]
  const change = findScaleChange(metric, last)
  if (change === undefined || undoes(last, next)) return undefined
  const isWayBack = last[1] && undoes(earlier, last[1]) && findScaleChange(metric, earlier) !== undefined
  return isWayBack ? undefined : change
}

/** Reads the newest signed values, oldest first. Of rain, only wet ones tell the unit. */
function readPoints(spool: Spool, device: Device, metric: Metric): Point[] {
  const points: Point[] = []
  const range = { from: Math.floor(confirmedUntil(device)) + 1, to: Number.MAX_SAFE_INTEGER }
  let newestAt: number | undefined
  for (let skip = 0; ; skip += PAGE) {
    const page = spool.readingsOf(device.id, metric, { ...range, top: PAGE, skip, newestFirst: true })
    for (const { at, value } of page) {
      if (value === null) continue
      newestAt ??= at
      if (points.length === MAX_POINTS || at < newestAt - SPAN_SECONDS) return points.reverse()
      if (metric !== 'rain' || Number(value) > 0) points.push({ at, value: Number(value) })
    }
    if (page.length < PAGE) return points.reverse()
  }
}
