/** Warns of a table whose values would never become final. */
import { DAY } from '@nexus/kit/time'
import { formatDay } from '../../../../oracles/shared/calendar.ts'
import type { SeasonDays } from '../backtest/season.ts'
import { findCalendar, roundDelayUp } from './calendar.ts'
import type { Past } from './past.ts'

/** The row that makes a season final is dated at most so many days after its wait. */
const SPARE_DAYS = 31

/**
 * `finalAfterDays` counts back from the table's newest row, and not from the clock. So a table needs rows after its season.
 * @param phases the past seasons of each
 */
export function warnOfNeverFinal(parts: Past['parts'], phases: readonly (readonly SeasonDays[])[]): string[] {
  const warnings = parts.flatMap(({ name, reader, dataset }) => {
    const openDays = Number(reader.options['finalAfterDays'] ?? 0)
    // Events say themselves until when they are complete.
    if (!(openDays > 0) || reader.options['step'] === 'events') return []
    const days = dataset.observations.flatMap(({ time, value }) =>
      value === null ? [] : Date.parse(time) / 1_000 / DAY,
    )
    const step = roundDelayUp(1, findCalendar(dataset))
    const hasRow = (from: number, to: number) => days.some(day => day >= from && day < to)
    const stopped = phases.flatMap(seasons => {
      // The newest season may be waiting for its later rows.
      const past = seasons.filter(({ first, end }) => hasRow(first, end)).slice(0, -1)
      const stopping = past.filter(
        ({ end }) => !hasRow(end + Math.max(0, openDays - 2 * step + 1), end + openDays + SPARE_DAYS),
      )
      return 2 * stopping.length > past.length ? stopping : []
    })
    const example = stopped.at(-1)
    if (example === undefined) return []
    return `The table of ${name} stops with its season, as after ${formatDay(example.end - 1)}. A value is final only once the table reaches ${openDays} days further, so the last values of a season would never become final in time, and would count as gaps. Have the table go on after the season, or remove finalAfterDays`
  })
  return [...new Set(warnings)]
}
