/** Lays readings on the calendar of their variable. What is not known becomes a range. */
import { formatInstant } from '../../shared/calendar.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Observation, Window } from '../../types.ts'
import { listPeriods, MAX_VALUES } from './calendars.ts'
import type { Readings, Source } from './data.ts'
import { compare, type Exact, isBelow, max, spend } from './exact.ts'
import { fromRanges, type Occurrence, type Range, type Values } from './ranges.ts'
import type { Rule } from './rule.ts'
import type { Variable } from './variables.ts'

/** What an evaluation has read. */
export interface Tally {
  total: number
  unknown: number
  used: Set<Observation>
}

/** The data that one evaluation may use. */
export interface View {
  rule: Rule
  source: Source
  fallback: Source | null
  fills: boolean
  /** Later days have not come. */
  until: number
  tally: Tally
}

/** A back-test asks for the same seasons at each place. By their first day. */
const keptPeriods = new Map<number, { calendar: string; to: number; periods: readonly Window[] }>()

function findPeriods({ calendar, holidays }: Variable, window: Window): readonly Window[] {
  const kept = keptPeriods.get(window.from)
  if (kept?.calendar === calendar && kept.to === window.to) return kept.periods
  const periods = listPeriods(calendar, window, holidays)
  if (keptPeriods.size >= 1_000) keptPeriods.clear()
  if (periods.length <= 366 && calendar !== 'workday')
    keptPeriods.set(window.from, { calendar, to: window.to, periods })
  return periods
}

function firstRowFrom({ times }: Readings, time: number): number {
  let [low, high] = [0, times.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((times[middle] ?? Infinity) < time) low = middle + 1
    else high = middle
  }
  return low
}

const possible = (variable: Variable, value: Exact | null): Exact | null =>
  value !== null && compare(value, variable.min) >= 0 && compare(value, variable.max) <= 0 ? value : null

function noteUsed({ tally }: View, { observations }: Readings, row: number): void {
  const observation = observations?.[row]
  if (observation) tally.used.add(observation)
}

/** @throws Refusal */
export function load(view: View, variable: Variable, window: Window): Values {
  if (variable.calendar === 'event') return loadEvents(view, variable, window)
  const { rule, tally, until } = view
  const { name, fill } = variable
  const periods = findPeriods(variable, window)
  spend(4 * periods.length)
  const due = periods.findLastIndex(({ to }) => to <= until) + 1
  const whole = due === periods.length ? readWhole(variable, view.source.get(name), periods) : null
  tally.total += due
  if (whole) return { low: whole, high: whole, periods }
  const own = readPeriods(
    view,
    variable,
    view.source.get(name),
    due === periods.length ? periods : periods.slice(0, due),
  )
  const { low } = own
  let { gaps } = own
  while (low.length < periods.length) low.push(variable.min)
  tally.unknown += gaps.length
  if (view.fallback) {
    const other = readPeriods(
      view,
      variable,
      view.fallback.get(name),
      own.gaps.flatMap(n => periods[n] ?? []),
    )
    for (const [gap, n] of own.gaps.entries()) low[n] = max(low[n] ?? variable.min, other.low[gap] ?? variable.min)
    gaps = other.gaps.flatMap(gap => own.gaps[gap] ?? [])
  }
  // Seasons differ by a leap day, or by two working days.
  const fits = fill.length === 1 || (fill.length > 1 && Math.abs(fill.length - periods.length) <= 2)
  if (view.fills && fits && gaps.length <= rule.maxFilled && 2 * gaps.length < periods.length) {
    for (const n of gaps) low[n] = max(low[n] ?? variable.min, fill[n] ?? fill.at(-1) ?? variable.min)
    gaps = []
  }
  if (gaps.length === 0 && due === periods.length) return { low, high: low, periods }
  const high = [...low].fill(variable.max, due)
  for (const n of gaps) high[n] = variable.max
  return { low, high, periods }
}

/** Null unless each period has a possible value. */
function readWhole(variable: Variable, readings: Readings | undefined, periods: readonly Window[]): Exact[] | null {
  if (readings?.run === undefined || variable.calendar === 'workday') return null
  const row = firstRowFrom(readings, periods[0]?.from ?? 0)
  const isComplete = timeAt(readings.times, row + periods.length - 1) < Math.min(periods.at(-1)?.to ?? 0, readings.to)
  const values = isComplete ? readings.run(row, periods.length) : null
  if (values === null) return null
  const { min: lowest, max: highest } = variable
  for (const value of values) if (isBelow(value, lowest) || isBelow(highest, value)) return null
  return values
}

/** The value of each period, or else the lowest that it can have; and the positions of the latter. */
function readPeriods(view: View, variable: Variable, readings: Readings | undefined, periods: readonly Window[]) {
  if (readings === undefined) return { low: periods.map(() => variable.min), gaps: [...periods.keys()] }
  const { times } = readings
  const low = new Array<Exact>(periods.length)
  const gaps: number[] = []
  let row = firstRowFrom(readings, periods[0]?.from ?? 0)
  let n = 0
  for (const { from, to } of periods) {
    while (timeAt(times, row) < from) row++
    const time = timeAt(times, row)
    const hasRow = time < to && time < readings.to
    let value = hasRow ? possible(variable, readings.value(row)) : null
    if (value === null) {
      gaps.push(n)
      if (hasRow) value = possible(variable, readings.atLeast?.(row) ?? null)
    }
    if (value !== null) noteUsed(view, readings, row)
    low[n++] = value ?? variable.min
    if (hasRow && timeAt(times, ++row) < to) throw tooFrequent(variable, from)
  }
  return { low, gaps }
}

const timeAt = (times: Readings['times'], row: number): number => (row < times.length ? (times[row] ?? 0) : Infinity)

const tooFrequent = ({ name, calendar }: Variable, time: number): Refusal =>
  new Refusal(
    'wrong-calendar',
    `${name} has several values in the ${calendar} from ${formatInstant(time * 1_000).slice(0, 16)}: state the calendar of its data, and use resample`,
    { param: `${name}.calendar` },
  )

/** Events of two sources cannot be matched, so a fallback's table counts whole or not at all. */
function loadEvents(view: View, variable: Variable, window: Window): Values {
  const own = readEvents(view, variable, window, view.source.get(variable.name))
  view.tally.total += Math.max(1, own.values.low.length)
  view.tally.unknown += own.unknown
  if (own.unknown === 0 || !view.fallback) return own.values
  const other = readEvents(view, variable, window, view.fallback.get(variable.name))
  return other.unknown === 0 ? other.values : own.values
}

function readEvents(view: View, variable: Variable, window: Window, readings: Readings | undefined) {
  const bounds = { low: variable.min, high: variable.max }
  const ranges: Range[] = []
  const occurs: Occurrence[] = []
  const end = Math.min(window.to, view.until)
  if (readings) {
    const [first, last] = [firstRowFrom(readings, window.from), firstRowFrom(readings, Math.min(end, readings.to))]
    if (last - first > MAX_VALUES)
      throw new Refusal('too-costly', `${variable.name} has more than ${MAX_VALUES} events`)
    for (let row = first; row < last; row++) {
      const value = possible(variable, readings.value(row))
      const floor = value ?? possible(variable, readings.atLeast?.(row) ?? null)
      ranges.push({ low: floor ?? bounds.low, high: value ?? bounds.high })
      occurs.push(floor === null ? 'maybe' : 'once')
      if (floor !== null) noteUsed(view, readings, row)
    }
  }
  const isComplete = readings !== undefined && readings.from <= window.from && readings.to >= end
  const unknown = ranges.filter(({ low, high }) => low !== high).length + (isComplete ? 0 : 1)
  if (!isComplete || end < window.to) {
    ranges.push(bounds)
    occurs.push('any')
  }
  const { low, high } = fromRanges(ranges)
  return { values: { low, high, occurs }, unknown }
}
