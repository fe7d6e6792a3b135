/** Rows that a regular series lacks. */
import { formatDay, formatMonth, parseDay, parseMonth, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { readStep } from '../../../shared/guards/step.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { findPart, type MonthPart } from '../../../shared/table/v2/month-parts.ts'
import type { Dataset, Observation } from '../../../types.ts'
import { byTime } from '../v3/merge.ts'
import { idOf } from '../v3/observations.ts'
import { readTime } from '../v3/times.ts'

/** Two rows that are centuries apart must not fill the memory. */
const MAX_ADDED = 200_000

/** Adds a row for each time between the first and the last one of a place. */
function fill(
  observations: readonly Observation[],
  next: (time: string) => string,
  value: string | null,
): Observation[] {
  const added: Observation[] = []
  for (const [place, rows] of Map.groupBy(observations, ({ attributes }) => `${attributes['place'] ?? ''}`))
    for (const [n, row] of rows.entries())
      for (let time = next(row.time); time < (rows[n + 1]?.time ?? ''); time = next(time))
        if (added.push({ ...row, id: idOf(place, time), time, value, quality: 'absent' }) > MAX_ADDED)
          throw new Refusal('too-many-gaps', `more than ${MAX_ADDED} rows are absent: check the dates`)
  return [...observations, ...added].sort(byTime)
}

/** Dates each row by the first day of its dekad or pentad, and shows the absent ones. @throws Refusal */
export function withMonthParts(dataset: Dataset, kind: MonthPart, absent: string | null, openDays: number): Dataset {
  const part = (time: string) => {
    const day = parseDay(time.slice(0, 10))
    if (day === null) throw new Refusal('bad-date', `${excerpt(time)} is a month, not a day of a ${kind}`)
    return findPart(day, kind)
  }
  const seen = new Set<string>()
  const dated = dataset.observations.map(one => {
    const time = formatDay(part(one.time).first)
    const id = idOf(`${one.attributes['place'] ?? ''}`, time)
    if (seen.has(id)) throw new Refusal('duplicate-time', `there are two values for the ${kind} of ${excerpt(id)}`)
    seen.add(id)
    return { ...one, id, time }
  })
  const from = dated[0]?.time ?? null
  const newest = dated.findLast(({ value, quality }) => value !== null && quality !== 'preliminary')
  return {
    observations: fill(dated, time => formatDay(part(time).end), absent),
    coverage: { ...dataset.coverage, from, to: newest ? formatDay(part(newest.time).end - openDays) : from },
  }
}

/** For a source that writes no row where it counted nothing. @throws Refusal */
export function withZeros({ observations, coverage }: Dataset): Dataset {
  const refusal = new Refusal('bad-param', 'absent=0 needs days, weeks or months: say the step, such as step=7d')
  const step = observations[0]?.attributes['step']
  if (typeof step !== 'string') throw refusal
  const { seconds, months } = readStep(step)
  function next(time: string): string {
    const [day, month] = [parseDay(time), parseMonth(time.slice(0, 7))]
    if (months > 0 && month !== null && /^(?:-01)?$/.test(time.slice(7)))
      return formatMonth(month + months) + time.slice(7)
    if (day === null || seconds === 0 || seconds % SECONDS_PER_DAY !== 0) throw refusal
    return formatDay(day + seconds / SECONDS_PER_DAY)
  }
  return { observations: fill(observations, next, '0'), coverage }
}

/** The time of the last value that the source itself wrote. Only up to there does silence mean 0: afterwards it may have stopped. */
export const findLastReport = ({ observations }: Dataset): string | undefined =>
  observations.findLast(({ value, quality }) => value !== null && quality !== 'absent')?.time

/** The periods that an answer of DHIS2 is about, with or without a row. Other documents name none. */
export function listAnsweredPeriods(bytes: Uint8Array): string[] {
  const [, list = ''] = /"pe"\s*:\s*\[([^[\]]*)\]/.exec(tableText(bytes)) ?? []
  return [...new Set((list.match(/\w+/g) ?? []).flatMap(period => readTime(period, null, 0)?.time ?? []))]
}
