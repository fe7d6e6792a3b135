/** Sorts a dataset's observations by station and variable, in the units of the rule. */
import { SECONDS_PER_DAY as DAY, firstDayOfMonth, parseDay, parseInstant, parseMonth } from '../../shared/calendar.ts'
import { isDecimal } from '../../shared/decimal.ts'
import { convert, unitNamed } from '../../shared/guards/units.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Coverage, Dataset, Observation } from '../../types.ts'
import { periodSeconds } from './calendars.ts'
import { type Exact, parseExact } from './exact.ts'
import type { Rule } from './rule.ts'
import { unitName, type Variable } from './variables.ts'

/** One variable at one station. Times are unix seconds of the local day. */
export interface Readings {
  /** Ascending. */
  times: ArrayLike<number>
  /** Null unless the row has a final value. */
  value(row: number): Exact | null
  /** A short cut for data that have at most one row in a period: the values of these rows, or null to be asked for each. */
  run?(row: number, count: number): Exact[] | null
  /** What an incomplete row shows for certain. */
  atLeast?(row: number): Exact | null
  observations?: readonly Observation[]
  /** The source is final up to `to`. A table of events is complete from `from`. */
  from: number
  to: number
}

/** By the names of the variables. */
export type Source = ReadonlyMap<string, Readings>

export interface Data {
  /** The variables that do not come from gauges. */
  source: Source
  gauges: readonly Source[]
  fallback: Source
}

/** An adapter of several series states the coverage of each. */
interface SeriesDataset extends Dataset {
  series?: readonly { variable: string; isFallback: boolean; coverage: Coverage }[]
}

const PRELIMINARY = new Set(['automatic', 'preliminary', 'provisional', 'estimated'])
const NEVER_FINAL = new Set(['prelim', 'forecast'])

export const isFinalQuality = (quality: string): boolean => !PRELIMINARY.has(quality) && !NEVER_FINAL.has(quality)

/** @throws Refusal */
export function readData(rule: Rule, dataset: SeriesDataset): Data {
  if ([dataset, ...(dataset.series ?? [])].some(({ coverage }) => coverage.truncated))
    throw new Refusal('further-pages', 'this is only a part of the data')
  const [source, fallback] = [new Map<string, Readings>(), new Map<string, Readings>()]
  const gauges = new Map<string, Map<string, Readings>>()
  const byName = groupByVariable(rule, dataset.observations)
  for (const [name, variable] of rule.variables) {
    const stated = (isFallback: boolean) =>
      dataset.series?.find(one => one.variable === name && one.isFallback === isFallback)?.coverage
    const coverage = stated(false) ?? dataset.coverage
    const groups = groupBy(byName.get(name) ?? [], ({ attributes }) =>
      attributes['fallback'] === true ? null : `${attributes['station'] ?? ''}`,
    )
    if (groups.has(null) || stated(true))
      fallback.set(name, readRows(rule, variable, groups.get(null) ?? [], stated(true)))
    groups.delete(null)
    if (groups.size === 0) groups.set('', [])
    for (const [station, rows] of groups) {
      const readings = readRows(rule, variable, rows, coverage)
      if (station) gauges.set(station, (gauges.get(station) ?? new Map<string, Readings>()).set(name, readings))
      else source.set(name, readings)
    }
  }
  return { source, gauges: [...gauges.values()], fallback }
}

function groupBy<Key>(rows: readonly Observation[], keyFor: (row: Observation) => Key): Map<Key, Observation[]> {
  const groups = new Map<Key, Observation[]>()
  for (const row of rows) {
    const key = keyFor(row)
    const group = groups.get(key)
    if (group) group.push(row)
    else groups.set(key, [row])
  }
  return groups
}

function groupByVariable({ variables }: Rule, rows: readonly Observation[]): Map<string, Observation[]> {
  const names = [...variables.keys()]
  const byPlace = rows.some(({ attributes }) => variables.has(`${attributes['place']}`))
  return groupBy(rows, ({ attributes }) => {
    const name = attributes['variable'] ?? (byPlace ? attributes['place'] : names.length === 1 ? names[0] : undefined)
    if (name === undefined)
      throw new Refusal('wrong-source', `the source gives one series, and the expression needs ${names.join(', ')}`)
    return `${name}`
  })
}

function readTime(time: string, zoneSeconds: number): number {
  const month = time.length === 7 ? parseMonth(time) : null
  const day = month === null ? parseDay(time) : firstDayOfMonth(month)
  if (day !== null) return day * DAY
  const instant = parseInstant(time)
  if (instant === null) throw new Refusal('bad-time', `"${excerpt(time)}" is not a time`)
  return Math.floor(instant / 1_000) + zoneSeconds
}

function readRows(
  rule: Rule,
  variable: Variable,
  rows: readonly Observation[],
  coverage: Coverage | undefined,
): Readings {
  const isEvent = variable.calendar === 'event'
  if (rows[0] && !isEvent) requireCalendar(variable, rows[0])
  const timed = rows.map(row => ({ row, time: readTime(row.time, rule.zoneSeconds) })).sort((a, b) => a.time - b.time)
  const observations = timed.map(({ row }) => row)
  const converters = new Map([...new Set(rows.map(({ unit }) => unit))].map(unit => [unit, converter(variable, unit)]))
  function read(row: Observation | undefined, text: unknown): Exact | null {
    if (row === undefined || typeof text !== 'string' || !isDecimal(text)) return null
    if (NEVER_FINAL.has(row.quality) || (PRELIMINARY.has(row.quality) && !rule.countsPreliminary)) return null
    const converted = converters.get(row.unit)?.(text) ?? ''
    return isDecimal(converted) ? parseExact(converted) : null
  }
  const afterLast = (timed.at(-1)?.time ?? -Infinity) + Math.max(1, periodSeconds(variable.calendar))
  return {
    times: timed.map(({ time }) => time),
    value: n => read(observations[n], observations[n]?.value),
    atLeast: n => read(observations[n], observations[n]?.attributes['atLeast']),
    observations,
    from: coverage?.from && coverage.to ? readTime(coverage.from, rule.zoneSeconds) : Infinity,
    to: coverage?.to ? readTime(coverage.to, rule.zoneSeconds) : afterLast,
  }
}

/** The total of a dekad must not pass for that of its first day. Rows that are too frequent show when a period has two. */
function requireCalendar({ name, calendar }: Variable, { time, attributes }: Observation): void {
  const step = time.length === 7 ? 'month' : `${attributes['step'] ?? (time.length === 10 ? 'day' : '')}`
  const [, count, unit = ''] = /^(\d+)(h|d|month)$/.exec(step) ?? []
  const seconds = count ? Number(count) * periodSeconds({ h: 'hour', d: 'day' }[unit] ?? unit) : periodSeconds(step)
  if (seconds > periodSeconds(calendar))
    throw new Refusal('wrong-calendar', `${name} is by the ${calendar}, and the step of its data is ${step}`, {
      param: `${name}.calendar`,
    })
}

function converter({ name, unit, calendar }: Variable, stated: string): (text: string) => string {
  if (stated === '' || unitName(stated) === unit) return text => text
  const [from, to] = [unitNamed(stated), unitNamed(unit)]
  if (from && to && from.dimension === to.dimension && (from.per ?? calendar) === (to.per ?? calendar))
    return text => convert(text, from, to)
  throw new Refusal('unit-differs', `${name} is in ${unit || 'no unit'}, and its data are in ${excerpt(stated)}`, {
    param: `${name}.unit`,
  })
}
