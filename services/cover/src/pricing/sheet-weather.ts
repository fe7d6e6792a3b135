/** The weather of a phase of a term sheet, as the operators' model has read it. */
import type { Params, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listPeriods } from '../../../../oracles/models/expression/calendars.ts'
import type { Data, Readings, Source } from '../../../../oracles/models/expression/data.ts'
import { compare, type Exact, ONE } from '../../../../oracles/models/expression/exact.ts'
import { findNeeds } from '../../../../oracles/models/expression/v2/needs.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import { decide } from '../../../../oracles/models/expression/v3/decide.ts'
import type { Variable } from '../../../../oracles/models/expression/variables.ts'
import { createMemos } from '../backtest/memo.ts'
import type { SeasonDays } from '../backtest/season.ts'
import { compile, sealed, toWindow } from '../sheet/rule.ts'
import { endsWithEvents, findSpan } from '../sheet/seasons.ts'
import type { PhaseWeather, Track } from './weather.ts'

/** A moved season can lie within its own base period. So it is measured 2,000 years later, when the calendar is the same. */
const LATER = 5 * 146_097 * DAY
const delay = ({ from, to }: Window, seconds: number): Window => ({ from: from + seconds, to: to + seconds })

const toNumber = (x: Exact): number => (typeof x === 'number' ? x / ONE : Number(x.n) / Number(x.d))
const fractionKey = (value: number): number => Math.round(value * 1e9)

const memoOf = createMemos(8)

/** A trigger that is dragged in the studio gets the same weather, unless an index has depended on the payout. */
export function readSheetWeather(
  params: Params,
  data: Data,
  seasons: readonly SeasonDays[],
  countsUnfinished = true,
): PhaseWeather {
  const read = () => {
    const use = { ofPayout: false }
    return { use, weather: layWeather(compile(params), data, seasons, use, countsUnfinished) }
  }
  const kept = memoOf(data)([{ ...params, payout: '' }, seasons, countsUnfinished], read)
  return (kept.use.ofPayout ? read() : kept).weather
}

function layWeather(
  rule: Rule,
  data: Data,
  seasons: readonly SeasonDays[],
  use: { ofPayout: boolean },
  countsUnfinished: boolean,
): PhaseWeather {
  const span = findSpan(data)
  const windows = seasons.map(toWindow)
  const needs = windows.map(window => findNeeds(rule, window))
  const isReached = needs.map(({ season, all }) => season.to <= span.to && all.from >= span.from)
  const isUnfinished = needs.map(one => countsUnfinished && endsWithEvents(rule, span, one))
  const hasGauges = data.gauges.length > 0
  const isEvent = (name: string) => rule.variables.get(name)?.calendar === 'event'
  const hasEvents = [...rule.variables.keys()].some(isEvent)
  use.ofPayout = hasGauges || hasEvents
  const sources = [data.source, data.fallback, ...data.gauges]
  const events = sources.map(source => [...source].filter(([name]) => isEvent(name)))
  // A float cannot hold 90 °F in °C, and a value on a threshold must stay on it.
  const fractions = new Map<number, Exact>()
  const columns = [...rule.variables.values()].flatMap(variable => {
    const { name, unit, calendar, holidays } = variable
    if (isEvent(name)) return []
    const periods = needs.map(({ season }) => sealed(() => listPeriods(calendar, season, holidays)))
    const bounds = { min: toNumber(variable.min), max: toNumber(variable.max) }
    const times = periods.map(own => new Float64Array(own.map(({ from }) => from)))
    return sources.flatMap((source, position) => {
      // Only gauges need the fallback as a witness.
      if (!source.has(name) || (source === data.fallback && !hasGauges)) return []
      const values = readSeasons(variable, [source, data.fallback], periods, fractions)
      return { position, times, track: { name, unit, bounds, seasons: values } }
    })
  })
  // Without its payout, the rule gives an index or none whatever the season pays.
  const exact = { ...rule, payout: null }

  function lay(tracks: readonly Track[], base: readonly Track[] | null) {
    const laid = events.map(own => new Map(own))
    for (const [n, { position, times, track }] of columns.entries()) {
      const own = { seasons: tracks[n]?.seasons ?? [], seconds: base ? LATER : 0 }
      const layers = base ? [{ seasons: base[n]?.seasons ?? [], seconds: 0 }, own] : [own]
      laid[position]?.set(track.name, toReadings(times, layers, fractions))
    }
    const [source = new Map(), fallback = new Map(), ...gauges] = laid
    return (window: Window, measuring = rule) =>
      sealed(() => decide(measuring, { source, fallback, gauges }, delay(window, base ? LATER : 0)))
  }

  const tracks = columns.map(({ track }) => track)
  const last = windows.findLast((_, n) => isReached[n])
  const reach = last && findNeeds(rule, delay(last, LATER))
  /** The values that the last season lacks if it has no seasons before it. */
  const countAlone = (window: Window, base: readonly Track[] | null) => {
    const blank = (values: Float64Array, n: number) => (windows[n] === window ? values : values.map(() => Number.NaN))
    const alone = tracks.map(track => ({ ...track, seasons: track.seasons.map(blank) }))
    return lay(alone, base)(window).unknown
  }
  const looksBack = reach !== undefined && reach.all.from < reach.season.from
  const isFixed = looksBack && reach.season.from - reach.all.from > LATER / 2
  const canMove = !last || !looksBack || countAlone(last, isFixed ? tracks : null) === lay(tracks, null)(last).unknown
  return {
    years: seasons.map(({ year }) => year),
    tracks,
    canFill: true,
    canMove,
    hasEvents,
    async measure(changed, count, base) {
      const decideIn = lay(isFixed && !canMove ? base : changed, isFixed && canMove ? base : null)
      const list = (measuring: Rule) =>
        windows.slice(0, count).map((window, n) => {
          const index = isReached[n] || isUnfinished[n] ? decideIn(window, measuring).measured : null
          return index === null ? null : Number(index)
        })
      // Only the payout settles gauges that differ, unknown events, and gaps that no year can fill.
      const indexes = hasGauges || hasEvents ? [] : list(exact)
      if (indexes.some(index => index !== null)) return indexes
      use.ofPayout = true
      return list(rule)
    },
  }
}

/** Each value comes from the first source that has a possible one. */
function readSeasons(
  { name, min, max }: Variable,
  sources: readonly Source[],
  seasons: readonly (readonly Window[])[],
  fractions: Map<number, Exact>,
): Float64Array[] {
  const all = sources.flatMap(source => source.get(name) ?? [])
  return seasons.map(periods => {
    const values = new Float64Array(periods.length).fill(Number.NaN)
    for (const readings of all) {
      const { times } = readings
      let row = findRow(times, periods[0]?.from ?? 0)
      periods.forEach(({ from, to }, n) => {
        while ((times[row] ?? Infinity) < from) row++
        if (!Number.isNaN(values[n]) || (times[row] ?? Infinity) >= Math.min(to, readings.to)) return
        const value = readings.value(row)
        if (value === null || compare(value, min) < 0 || compare(value, max) > 0) return
        values[n] = toNumber(value)
        if (typeof value !== 'number') fractions.set(fractionKey(toNumber(value)), value)
      })
    }
    return values
  })
}

function findRow(times: ArrayLike<number>, from: number): number {
  let [low, high] = [0, times.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((times[middle] ?? Infinity) < from) low = middle + 1
    else high = middle
  }
  return low
}

function toReadings(
  starts: readonly Float64Array[],
  layers: readonly { seasons: Track['seasons']; seconds: number }[],
  fractions: ReadonlyMap<number, Exact>,
): Readings {
  const times: number[] = []
  const values: Exact[] = []
  let last = -Infinity
  for (const { seasons, seconds } of layers)
    for (const [season, own] of seasons.entries())
      for (let n = 0; n < own.length; n++) {
        const time = (starts[season]?.[n] ?? 0) + seconds
        const value = own[n] ?? Number.NaN
        // The months of a long SPI overlap.
        if (time <= last || Number.isNaN(value)) continue
        last = time
        times.push(time)
        values.push((fractions.size > 0 && fractions.get(fractionKey(value))) || Math.round(value * ONE) + 0)
      }
  return {
    times,
    value: row => values[row] ?? null,
    run: (row, count) => values.slice(row, row + count),
    from: -Infinity,
    to: Infinity,
  }
}
