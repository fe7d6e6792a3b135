import { monthOfDay, SECONDS_PER_DAY } from '../calendar.ts'
import { excerpt, Refusal } from '../refusal.ts'

/** The distance between two values of a regular series. One of the two is 0. */
export interface Step {
  seconds: number
  months: number
}

const SECONDS: { readonly [unit: string]: number } = { min: 60, h: 3_600, d: SECONDS_PER_DAY }

/** Reads `15min`, `1h`, `7d` or `1month`. @throws Refusal */
export function readStep(text: string): Step {
  const [, count, unit = ''] = /^([1-9]\d{0,2})(min|h|d|month)$/.exec(text) ?? []
  if (count === undefined)
    throw new Refusal('bad-param', `step must be such as 15min, 1h, 7d or 1month, not "${excerpt(text)}"`, {
      param: 'step',
    })
  return { seconds: Number(count) * (SECONDS[unit] ?? 0), months: unit === 'month' ? Number(count) : 0 }
}

export const monthAt = (seconds: number): number => monthOfDay(Math.floor(seconds / SECONDS_PER_DAY))

/**
 * The step that times show: the shortest gap, if at least half of all gaps are so long and the others are multiples of it. Only usual
 * steps count, so that three events do not pass for a series. Null if there is none.
 * @param times unix seconds, ascending, each once
 */
export function stepSeenIn(times: readonly number[]): string | null {
  const seconds = commonGap(times)
  if (seconds === 7 * SECONDS_PER_DAY || seconds === SECONDS_PER_DAY) return `${seconds / SECONDS_PER_DAY}d`
  if (seconds !== null && seconds % 60 === 0 && SECONDS_PER_DAY % seconds === 0)
    return seconds % 3_600 === 0 ? `${seconds / 3_600}h` : `${seconds / 60}min`
  if (times.some((time, n) => n > 0 && time - (times[n - 1] ?? 0) < 28 * SECONDS_PER_DAY)) return null
  const months = commonGap(times.map(monthAt))
  return months === 1 || months === 3 || months === 12 ? `${months}month` : null
}

function commonGap(positions: readonly number[]): number | null {
  const gaps = positions.slice(1).map((position, n) => position - (positions[n] ?? 0))
  const min = gaps.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
  const isRegular = gaps.every(gap => gap % min === 0) && 2 * gaps.filter(gap => gap === min).length >= gaps.length
  return gaps.length >= 2 && isRegular ? min : null
}
