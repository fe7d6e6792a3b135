/** The periods by which a series can be resampled. */
import { SECONDS_PER_DAY as DAY } from '../../../shared/calendar.ts'
import type { Window } from '../../../types.ts'
import { periodAt as usualPeriodAt, periodSeconds as usualSeconds } from '../calendars.ts'

export const RESAMPLED = ['hour', 'day', 'week', 'pentad', 'dekad', 'month', 'fortnight', 'halfmonth']

/** The usual length of a period; NaN for an unknown calendar. */
export const periodSeconds = (calendar: string): number =>
  calendar === 'fortnight' ? 14 * DAY : calendar === 'halfmonth' ? 15 * DAY : usualSeconds(calendar)

/** The period that holds a time. Fortnights count from `origin`. The second half of a month begins on the 16th. */
export function periodAt(calendar: string, time: number, origin: number): Window {
  const seconds = periodSeconds(calendar)
  if (calendar === 'fortnight') {
    const from = origin + Math.floor((time - origin) / seconds) * seconds
    return { from, to: from + seconds }
  }
  if (calendar !== 'halfmonth') return usualPeriodAt(calendar, time, origin)
  const { from, to } = usualPeriodAt('month', time, origin)
  return time < from + seconds ? { from, to: from + seconds } : { from: from + seconds, to }
}
