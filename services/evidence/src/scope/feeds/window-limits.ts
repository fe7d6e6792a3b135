/** The lengths of window for which a feed's contract answers. */
import { DAY, durationText } from '@nexus/kit/time'
import type { Period } from '../repeats.ts'

/** As in `IFeedAggregator`. Both limits are inclusive. */
export interface WindowLimits {
  minWindowSeconds: number
  maxWindowSeconds: number
}

/** The last pentad or dekad takes the rest of its month. */
const PERIOD_DAYS: Record<Period, readonly [min: number, max: number]> = {
  day: [1, 1],
  workday: [1, 1],
  pentad: [3, 6],
  week: [7, 7],
  dekad: [8, 11],
  month: [28, 31],
}

export function windowLimitsOf(period: Period): WindowLimits {
  const [min, max] = PERIOD_DAYS[period]
  return { minWindowSeconds: min * DAY, maxWindowSeconds: max * DAY }
}

/** Such as `1 day`, or `28 days to 31 days`. */
export const describeWindowLimits = ({ minWindowSeconds: min, maxWindowSeconds: max }: WindowLimits): string =>
  min === max ? durationText(min) : `${durationText(min)} to ${durationText(max)}`

/** @param limits null for a contract of an earlier release, which takes every window */
export const takesWindow = (limits: WindowLimits | null, { from, to }: { from: number; to: number }): boolean =>
  !limits || (to - from >= limits.minWindowSeconds && to - from <= limits.maxWindowSeconds)
