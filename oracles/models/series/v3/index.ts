import type { WaitingResult } from '../../../shared/reading.ts'
import type { Dataset, Params, Window } from '../../../types.ts'
import { daysFrom } from '../v2/index.ts'
import { shareOf } from './members.ts'
import { runSeries } from './series.ts'

export { decimals } from '../settings.ts'
export const id = 'series'
export const version = '2.0.0'

/** One number from a series, as `standards/series.md` defines it. Beyond the second version, a missing value never counts as 0. */
export function run(dataset: Dataset, { days, members, ...params }: Params, window: Window): WaitingResult {
  const asked = days === undefined || days === null ? window : daysFrom(`${days}`, window.to)
  return members === undefined || members === null
    ? runSeries(dataset, params, asked)
    : shareOf(dataset, `${members}`, params, asked)
}
