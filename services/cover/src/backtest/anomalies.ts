import { civilFromDays } from '../../../../oracles/shared/calendar.ts'

/** A value of one day. */
export interface DayValue {
  day: number
  value: number
}

/** Days on which an instrument said the same for longer than the weather can. */
export interface StuckSpan {
  first: number
  /** Exclusive. */
  end: number
  value: number
  /** Days of the span that have a value. */
  days: number
}

/** A run of one value is doubtful if it is so much longer than the longest runs of other years. */
const [TIMES, MIN_RUN] = [2, 30]
/** Runs of a positive amount of rain: it never rains the same for a week. */
const MIN_WET_RUN = 7

/**
 * Finds where an instrument was stuck. Each place has its own dry season, so a run is compared with the longest run of that kind in the median
 * year; in a file with mostly stuck years, with a whole year.
 * @param isRain amounts above zero hardly repeat; temperatures and levels do
 */
export function stuckSpans(values: readonly DayValue[], isRain: boolean): StuckSpan[] {
  const runs = runsOf(values)
  const limitOf = (isZero: boolean): number => {
    const longest = new Map<number, number>()
    for (const { first, end, value, days } of runs) {
      if ((value === 0) !== isZero) continue
      for (let { year } = civilFromDays(first); year <= civilFromDays(end - 1).year; year++)
        longest.set(year, Math.max(longest.get(year) ?? 0, days))
    }
    const sorted = [...longest.values()].sort((a, b) => a - b)
    const median = Math.min(sorted[Math.floor((sorted.length - 1) / 2)] ?? 0, 365)
    return Math.max(TIMES * median, median + MIN_RUN)
  }
  const [limitOfZero, limitOfOthers] = [limitOf(true), isRain ? MIN_WET_RUN : limitOf(false)]
  return runs.filter(({ days, value }) => days >= (value === 0 ? limitOfZero : limitOfOthers))
}

/** Days in a row with the same value. A missing day neither ends a run nor counts for it. */
function runsOf(values: readonly DayValue[]): StuckSpan[] {
  const runs: StuckSpan[] = []
  for (const { day, value } of values) {
    const last = runs.at(-1)
    if (last === undefined || last.value !== value) runs.push({ first: day, end: day + 1, value, days: 1 })
    else {
      last.end = day + 1
      last.days += 1
    }
  }
  return runs
}

/** A year from which on an index is on another level. */
export interface Jump {
  year: number
  before: number
  after: number
}

const MIN_YEARS = 15
const LEVEL = 0.01

/**
 * The most likely jump in a series of years, by the test of Pettitt (1979) at the 1 % level; null if there is none. It compares ranks, so single
 * extreme years do not matter. A steady trend looks like a jump too: ask for one only where there is none.
 */
export function jumpOf(years: readonly { year: number; value: number }[]): Jump | null {
  const n = years.length
  if (n < MIN_YEARS) return null
  let [sum, best, at] = [0, 0, 0]
  for (let t = 0; t < n - 1; t++) {
    for (let j = 0; j < n; j++) sum += Math.sign((years[t]?.value ?? 0) - (years[j]?.value ?? 0))
    if (Math.abs(sum) > Math.abs(best)) [best, at] = [sum, t + 1]
  }
  const chance = 2 * Math.exp((-6 * best * best) / (n ** 3 + n ** 2))
  if (chance > LEVEL) return null
  const mean = (part: readonly { value: number }[]) => part.reduce((total, { value }) => total + value, 0) / part.length
  return { year: years[at]?.year ?? 0, before: mean(years.slice(0, at)), after: mean(years.slice(at)) }
}
