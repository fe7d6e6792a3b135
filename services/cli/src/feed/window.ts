/** The options `--window` and `--any-start` of `nexus feed open`. */

import type { StatedFeed } from '@nexus/evidence/scope/feeds/stated'
import { describeWindowLimits, type WindowLimits, windowLimitsOf } from '@nexus/evidence/scope/feeds/window-limits'
import { periodSchema } from '@nexus/evidence/scope/repeats'
import { inputError } from '@nexus/kit/errors'
import { DAY, HOUR } from '@nexus/kit/time'
import { USE_REPEATING_FEED } from './replacing.ts'

export const WINDOW_FORMS = `a period (${periodSchema.options.join(', ')}), a length such as 90d, 6h or 15min, or a range such as 89d-92d`

const UNIT_SECONDS: Record<string, number> = { d: DAY, h: HOUR, min: 60 }

function secondsOf(text: string): number {
  const [, count, unit = ''] = /^([1-9]\d{0,4})(d|h|min)$/.exec(text) ?? []
  return Number(count) * (UNIT_SECONDS[unit] ?? Number.NaN)
}

export function parseWindow(text: string, name: string): WindowLimits {
  const period = periodSchema.safeParse(text)
  if (period.success) return windowLimitsOf(period.data)
  const [min = Number.NaN, max = min, ...rest] = text.split('-').map(secondsOf)
  if (min <= max && rest.length === 0) return { minWindowSeconds: min, maxWindowSeconds: max }
  throw inputError('usage', `invalid ${name} "${text}": expected ${WINDOW_FORMS}`, { text })
}

/** Anybody can sell a cover on a feed that does not repeat, and so choose a window. The contract checks only its length. */
function requireCoversHarmless(given: WindowLimits, anyStart: boolean): void {
  const cause = `too few operators state that this feed repeats, so anybody can sell a cover of ${describeWindowLimits(given)} on it, from any start, and the contract would answer with that cover's value. ${USE_REPEATING_FEED}`
  // Totals of different lengths are different quantities, so no reader can take whichever comes.
  if (given.minWindowSeconds !== given.maxWindowSeconds)
    throw inputError('window-range', `${cause}. Or give --window one length, such as 30d`, { ...given })
  if (!anyStart)
    throw inputError(
      'any-start',
      `${cause}. If your contract checks startedAt, or takes such a window whenever it starts, add --any-start`,
      { ...given, risk: 'anyStart' },
    )
}

/**
 * @param periods the only ones for which a quorum signs the feed
 * @throws NexusError `no-window`, `other-window`, `window-range`, `any-start`
 */
export function chooseWindow(
  { window: given, anyStart }: { window?: WindowLimits | undefined; anyStart?: boolean | undefined },
  periods: StatedFeed['periods'] = [],
): WindowLimits {
  const period = periods.length === 1 ? periods[0] : undefined
  if (!period) {
    if (given && periods.length === 0) requireCoversHarmless(given, anyStart === true)
    if (given) return given
    const why =
      periods.length === 0
        ? 'too few operators state a period for this feed'
        : `operators state different periods for this feed: ${periods.join(', ')}`
    throw inputError(
      'no-window',
      `how long is the window of each value that your contract expects? It cannot be looked up, because ${why}. Add --window with its length, such as day, 90d or 6h`,
      { periods },
    )
  }
  const own = windowLimitsOf(period)
  if (!given) return own
  if (given.minWindowSeconds <= own.minWindowSeconds && given.maxWindowSeconds >= own.maxWindowSeconds) return given
  throw inputError(
    'other-window',
    `operators sign this feed only for each ${period}, so a contract for windows of ${describeWindowLimits(given)} would miss its values. Leave out --window`,
    { period },
  )
}
