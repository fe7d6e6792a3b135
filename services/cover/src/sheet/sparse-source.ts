/**
 * Finds a source that regularly lacks values which a payout needs, such as monthly rain that is read by the day.
 * The model takes them for gaps. It then decides the seasons that pay nothing, and refunds all others.
 */
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listPeriods, periodSeconds, shiftYears } from '../../../../oracles/models/expression/calendars.ts'
import type { Data, Readings } from '../../../../oracles/models/expression/data.ts'
import { compare, type Exact, max, min, parseExact, round } from '../../../../oracles/models/expression/exact.ts'
import { shareAt } from '../../../../oracles/models/expression/payout.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import type { Variable } from '../../../../oracles/models/expression/variables.ts'
import { formatDay } from '../../../../oracles/shared/calendar.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'

/** A source may have changed its calendar, so only its latest values count. */
const RECENT_VALUES = 30
/** A date that is missing in so many seasons in a row is no accident. */
const MIN_SEASONS = 5
/** These stand in for the bounds that a variable lacks. */
const [VERY_LOW, VERY_HIGH] = [parseExact('-1000000000'), parseExact('1000000000')]
const CALENDARS = ['hour', 'day', 'pentad', 'week', 'dekad', 'month', 'year']

interface Schedule {
  variable: Variable
  /** The periods of the season that get a value. */
  periods: readonly Window[]
  /** What the source lacks, and what to do. */
  problem?: string
}

/** Says why the source can never make the rule pay in this season. Null if it can, or if its gaps may be accidents. */
export function explainSparseSource(rule: Rule, data: Data, season: Window): string | null {
  if (data.gauges.length > 0 || data.fallback.size > 0) return null
  try {
    const complete = [...rule.variables.values()]
      .filter(({ calendar }) => calendar !== 'event')
      .map(variable => ({ variable, periods: listPeriods(variable.calendar, season, variable.holidays) }))
    const actual = complete.map(schedule => findSchedule(schedule, data.source.get(schedule.variable.name), season))
    const problem = actual.find(one => one.problem)?.problem
    // Unless extreme values pay with complete data, they prove nothing about the gaps.
    if (!problem || !paysAtExtremes(rule, data, season, complete)) return null
    return paysAtExtremes(rule, data, season, actual) ? null : problem
  } catch (error) {
    if (error instanceof Refusal) return null // the checks of the terms name it
    throw error
  }
}

/** Names a variable whose history has no value that counts. In a joined condition, the others still give each season a result. */
export function explainDeadVariable({ variables }: Rule, { source, fallback }: Data): string | null {
  for (const variable of variables.values()) {
    const { name, calendar } = variable
    const readings = source.get(name)
    if (!readings || readings.times.length === 0 || calendar === 'event' || fallback.has(name)) continue
    const sides = new Set<string>()
    let example = ''
    for (let row = 0; row < readings.times.length && !sides.has('within'); row++) {
      const value = readings.value(row)
      if (value === null) continue
      const isBelow = compare(value, variable.min) < 0
      sides.add(isBelow ? 'below its min' : compare(value, variable.max) > 0 ? 'above its max' : 'within')
      example ||= readings.observations?.[row]?.value ?? trimDecimal(unscaleDecimal(round(value, 6) ?? 0n, 6))
    }
    if (sides.has('within')) continue
    if (sides.size > 0)
      return `all values of ${name} are ${[...sides].join(' or ')}, such as ${example}, so they count as missing. Correct its "min" and "max", its "unit" or its "column"`
    // A variable alone leaves the seasons without a result, which the back-test explains.
    if (variables.size > 1) return `the history has no final value of ${name}. Correct its "column", or its table`
  }
  return null
}

function findSchedule(complete: Schedule, readings: Readings | undefined, season: Window): Schedule {
  const { variable, periods } = complete
  const { name, calendar, holidays } = variable
  const times = Array.from(readings?.times ?? []).filter((_, row) => readings?.value(row) !== null)
  const [first, last] = [times[0], times.at(-1)]
  if (first === undefined || last === undefined || first === last) return complete
  const seasons = listPastSeasons(season, { from: first, to: last + periodSeconds(calendar) })
  const recent = times.filter(time => time < (seasons[0]?.to ?? Infinity)).slice(-RECENT_VALUES)
  const lacking = (isPublished: (period: Window, n: number) => boolean, problem: string): Schedule => ({
    variable,
    periods: periods.filter(isPublished),
    problem: `${name} is read by the ${calendar}, but its source has ${problem}`,
  })

  const steps = recent.slice(1).map((time, n) => time - (recent[n] ?? time))
  const step = steps.toSorted((a, b) => a - b)[(steps.length - 1) >> 1] ?? 0
  const every = step / periodSeconds(calendar)
  if (every > 1.4) return lacking((_, n) => n % every < 1, describeStep(name, step))

  const weekdays = new Set(recent.map(weekdayOf))
  if (calendar === 'day' && recent.length === RECENT_VALUES && weekdays.size < 7)
    return lacking(
      ({ from }) => weekdays.has(weekdayOf(from)),
      `values on only ${weekdays.size} days of the week. If these are Monday to Friday, ${calendarAdvice(name, 'workday')}`,
    )

  if (seasons.length < MIN_SEASONS) return complete
  const past = seasons.map(one => markPublished(listPeriods(calendar, one, holidays), times))
  const wasPublished = (_: Window, n: number) => past.some(marks => marks[n] ?? true)
  const never = periods.find((period, n) => !wasPublished(period, n))
  if (!never) return complete
  const date = formatDay(Math.floor(never.from / DAY)).slice(5)
  return lacking(
    wasPublished,
    `no value for ${date} in any of the last ${MIN_SEASONS} seasons. Choose a season that it covers`,
  )
}

const weekdayOf = (time: number): number => new Date(time * 1_000).getUTCDay()

const calendarAdvice = (name: string, calendar: string): string =>
  `write "variables": { "${name}": { "calendar": "${calendar}" } }`

function describeStep(name: string, seconds: number): string {
  const calendar =
    CALENDARS.find(one => Math.abs(seconds / periodSeconds(one) - 1) < 0.11) ??
    (DAY % seconds === 0 ? `${seconds / 60}min` : undefined)
  return calendar
    ? `one value for each ${calendar}. To read it so, ${calendarAdvice(name, calendar)}`
    : `one value in ${Math.round(seconds / DAY)} days. Choose a source with more values`
}

/** The latest seasons that lie within the data, newest first. */
function listPastSeasons(season: Window, held: Window): Window[] {
  const latest = Math.ceil((held.to - season.to) / (365 * DAY))
  return Array.from({ length: MIN_SEASONS + 2 }, (_, n) => shiftYears(season, latest - n))
    .filter(({ from, to }) => from >= held.from && to <= held.to)
    .slice(0, MIN_SEASONS)
}

function markPublished(periods: readonly Window[], times: readonly number[]): boolean[] {
  let row = 0
  return periods.map(({ from, to }) => {
    while ((times[row] ?? Infinity) < from) row++
    return (times[row] ?? Infinity) < to
  })
}

/** Tries each variable at its lowest and at its highest value, in all combinations. */
function paysAtExtremes(rule: Rule, data: Data, season: Window, [next, ...others]: readonly Schedule[]): boolean {
  if (!next) {
    const { scaled } = decide(rule, data, season)
    return scaled !== null && (!rule.payout || compare(shareAt(rule.payout, scaled), 0) > 0)
  }
  const { variable, periods } = next
  return [max(variable.min, VERY_LOW), min(variable.max, VERY_HIGH)].some(value => {
    const readings = withSeason(data.source.get(variable.name), season, periods, value)
    return paysAtExtremes(rule, { ...data, source: new Map(data.source).set(variable.name, readings) }, season, others)
  })
}

/** Earlier values stay, because an index can compare with other years. */
function withSeason(past: Readings | undefined, season: Window, periods: readonly Window[], value: Exact): Readings {
  const starts = periods.map(({ from }) => from)
  const earlier = Array.from(past?.times ?? []).filter(time => time < Math.min(season.from, starts[0] ?? Infinity))
  return {
    times: earlier.concat(starts),
    value: row => (row < earlier.length ? (past?.value(row) ?? null) : value),
    from: -Infinity,
    to: Infinity,
  }
}
