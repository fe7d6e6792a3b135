import { firstDayOfMonth, formatDay, formatInstant, SECONDS_PER_DAY } from '../../../shared/calendar.ts'
import { monthAt, readStep, type Step } from '../../../shared/guards/step.ts'
import type { Observation, Window } from '../../../types.ts'
import { inside, type Period, type Reading, spanOf } from '../periods.ts'
import type { Settings } from '../settings.ts'

/** A time without a value. */
export interface Gap {
  /** Unix seconds. */
  from: number
  /** The source has no row for it. Else it has one that says that the value is missing. */
  isAbsent: boolean
}

/** Finds the gaps of a window: times whose value is missing, and those of a regular series that have no row. */
export function gapFinder(
  observations: readonly Observation[],
  readings: readonly Reading[],
): (window: Window) => readonly Gap[] {
  const spans = [...new Set(observations.map(({ time }) => time))].map(spanOf)
  const known = new Set(readings.map(({ from }) => from))
  const empty = spans.filter(({ from }) => !known.has(from))
  const text = observations[0]?.attributes['step']
  const [first] = spans
  const absent = typeof text === 'string' && first !== undefined ? absentFinder(readStep(text), first, spans) : () => []
  return window =>
    [
      ...empty.filter(span => inside(span, window)).map(({ from }) => ({ from, isAbsent: false })),
      ...absent(window).map(from => ({ from, isAbsent: true })),
    ].sort((a, b) => a.from - b.from)
}

/** Steps are numbered from the first row. A row counts for the nearest one. */
function absentFinder({ seconds, months }: Step, first: Window, spans: readonly Window[]) {
  const month = monthAt(first.from)
  const intoMonth = Math.min(first.from - firstDayOfMonth(month) * SECONDS_PER_DAY, 27 * SECONDS_PER_DAY)
  const numberAt = (at: number): number =>
    Math.floor(months > 0 ? (monthAt(at) - month) / months : (at - first.from) / seconds + 0.5)
  const startOf = (n: number): number =>
    months > 0 ? firstDayOfMonth(month + n * months) * SECONDS_PER_DAY + intoMonth : first.from + n * seconds
  const length = Math.min(first.to - first.from, 28 * SECONDS_PER_DAY)
  const present = new Set(spans.map(({ from }) => numberAt(from)))
  return (window: Window): readonly number[] => {
    const absent: number[] = []
    for (let n = numberAt(window.from); startOf(n) < window.to; n++)
      if (!present.has(n) && inside({ from: startOf(n), to: startOf(n) + length }, window)) absent.push(startOf(n))
    return absent
  }
}

/**
 * Makes a part missing that has a gap. Rows that are absent, as on weekends, do that to a sum; to another value only if they are more than
 * half. With `by=value`, each gap is a missing part, unless the operation can leave it out.
 * @param periods in order of time, as are `readings` and `gaps`
 */
export function withGaps(
  periods: readonly Period[],
  readings: readonly Reading[],
  gaps: readonly Gap[],
  { by, each, operation }: Settings,
): readonly Period[] {
  if (by === 'value') {
    if (['mean', 'least', 'most'].includes(operation)) return periods
    const missing = gaps.map(({ from }): Period => ({ from, time: label(from), value: null, ids: [] }))
    return [...periods, ...missing].sort((a, b) => a.from - b.from)
  }
  let [nextGap, nextReading] = [0, 0]
  return periods.map((period, n) => {
    const end = periods[n + 1]?.from ?? Infinity
    const [firstGap, firstReading] = [nextGap, nextReading]
    while ((gaps[nextGap]?.from ?? Infinity) < end) nextGap += 1
    while ((readings[nextReading]?.from ?? Infinity) < end) nextReading += 1
    const own = gaps.slice(firstGap, nextGap)
    const maxAbsent = each === null || each === 'sum' ? 0 : nextReading - firstReading
    return own.length > maxAbsent || own.some(({ isAbsent }) => !isAbsent) ? { ...period, value: null } : period
  })
}

const label = (at: number): string =>
  at % SECONDS_PER_DAY === 0 ? formatDay(at / SECONDS_PER_DAY) : formatInstant(at * 1000)
