import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { unitNames } from '@nexus/evidence/stations/units'
import { formatUtcSeconds } from '@nexus/kit/time'
import { findOtherUnit, MIN_STEP, NEXT_ROWS, type Point } from '../files/unit-steps.ts'

/** Wet readings on each side of a change. */
const WET = { min: 6, max: 24 }
/** A tip of 0.1 mm against one of 0.01 in. */
const MIN_RATIO = 10

/**
 * Looks for values that go on in another unit. Nature can look the same, so a person decides.
 * @param points in the signed unit and in order of time. Rain comes as amounts
 */
export function findScaleChange(metric: Metric, points: readonly Point[]): string | undefined {
  const found = metric === 'rain' ? findOtherTips(points.filter(({ value }) => value > 0)) : findStep(metric, points)
  return found && `${metric} ${found.text} at ${formatUtcSeconds(found.at)}: has the logger's unit or scale changed?`
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b))

/** A storm has larger amounts than drizzle, but they are made of the same tips. */
function findOtherTips(wet: readonly Point[]) {
  const micros = wet.map(({ value }) => Math.max(1, Math.round(value * 1e6)))
  const sizes = (some: readonly number[]) => ({
    tip: some.reduce(gcd),
    min: Math.min(...some),
    isSteady: new Set(some).size === 1,
  })
  const isCoarser = (one: ReturnType<typeof sizes>, other: typeof one) =>
    !one.isSteady && one.tip >= MIN_RATIO * other.tip && one.min >= MIN_RATIO * other.min
  for (let i = WET.min; i + WET.min <= wet.length; i++) {
    const [before, after] = [sizes(micros.slice(Math.max(0, i - WET.max), i)), sizes(micros.slice(i, i + WET.max))]
    const isFiner = (micros[i] ?? 0) % before.tip !== 0 && isCoarser(before, after)
    if (isFiner || isCoarser(after, before))
      return { at: wet[i]?.at ?? 0, text: `goes from steps of ${before.tip / 1e6} to steps of ${after.tip / 1e6} mm` }
  }
  return undefined
}

function findStep(metric: Metric, points: readonly Point[]) {
  for (let i = 1; i + NEXT_ROWS < points.length; i++) {
    const [last, first] = [points[i - 1], points[i]]
    if (!last || !first || Math.abs(first.value - last.value) <= (MIN_STEP[metric] ?? Infinity)) continue
    const next = points.slice(i, i + 1 + NEXT_ROWS)
    if (unitNames(metric).some(unit => findOtherUnit({ metric, unit }, last, next)))
      return { at: first.at, text: `steps from ${last.value} to ${first.value} ${METRICS[metric].unit}` }
  }
  return undefined
}
