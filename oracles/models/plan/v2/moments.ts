import { SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { readParams } from '../../../shared/params.ts'
import type { Params, Window } from '../../../types.ts'

const MINUTES_PER_DAY = 1_440

/**
 * The moments at which a rule is evaluated, in unix seconds: the end of the window, and every `everyMinutes` in the 24 hours after it.
 * They lie after the window because evidence can be anchored only once its window is over, and an offer has at most 400 windows.
 */
export function listMoments({ everyMinutes = null }: Params, window: Window): readonly number[] {
  const bounds = { min: 10, max: MINUTES_PER_DAY, fallback: MINUTES_PER_DAY }
  const step = 60 * readParams({ everyMinutes }, ['everyMinutes']).integer('everyMinutes', bounds)
  return Array.from({ length: Math.floor((SECONDS_PER_DAY - 1) / step) + 1 }, (_, n) => window.to + n * step)
}
