/** A history may hold only the season of each year. The days between are not missing. */
import type { Dataset } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import { thousands } from '../../../../oracles/shared/intake/describe.ts'
import { columnsOf } from '../backtest/history/rain-columns.ts'

const COUNTS = /([\d,]+) days, ([\d,]+) missing/

function dateOf(dayNumber: number): number {
  const { month, day } = civilFromDays(dayNumber)
  return 100 * month + day
}

/** Corrects the reader's line, if a month or more of the year never has a row. */
export function withoutOffSeason(understood: string, dataset: Dataset): string {
  const [span = 0, missing = 0] = (COUNTS.exec(understood) ?? []).slice(1).map(text => Number(text.replaceAll(',', '')))
  if (span <= 2 * 365 || 12 * missing < span) return understood
  const days = [
    ...(columnsOf(dataset)?.days ?? dataset.observations.map(({ time }) => Math.floor(Date.parse(time) / 1_000 / DAY))),
  ]
  const dates = new Set(days.map(dateOf))
  const outside = Array.from({ length: span }, (_, n) => dateOf((days[0] ?? 0) + n)).filter(
    date => !dates.has(date),
  ).length
  if (12 * outside < span || outside > missing) return understood
  return understood.replace(
    COUNTS,
    `${dates.size} dates of each year, ${thousands(span - outside)} days, ${thousands(missing - outside)} missing`,
  )
}
