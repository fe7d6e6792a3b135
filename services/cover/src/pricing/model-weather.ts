/** The weather of a phase whose index comes from a model of its own, and from no expression. */
import type { Dataset, Observation } from '@nexus/kit/observation'
import { civilFromDays, formatDay } from '../../../../oracles/shared/calendar.ts'
import type { BacktestPhase } from '../backtest/backtest.ts'
import { observationDay } from '../backtest/history/day-of.ts'
import { lazyDataset, PER_MM, withColumns } from '../backtest/history/rain-columns.ts'
import { countsMissingDays, type HistoryData, indexPhases } from '../backtest/history/seasons.ts'
import { createMemos } from '../backtest/memo.ts'
import type { SeasonDays } from '../backtest/season.ts'
import type { Design, DesignPhase } from '../design/design.ts'
import { EVENT_MODELS, guessBounds, type Series, splitSeries, variableName } from './variables.ts'
import { hasGaps, type PhaseWeather, type Track } from './weather.ts'

/** Tracks, and the way back from them to a dataset. */
interface Layout {
  tracks: Track[]
  toDataset(tracks: readonly Track[]): Dataset
}

const memoOf = createMemos(8)

/** A trigger that is dragged in the studio gets the same weather. */
export const readModelWeather: typeof layWeather = (history, design, phase, seasons) => {
  const past = seasons.map(({ year, first, end, x }) => [year, first, end, `${x}`])
  const key = [phase.params, design.maxMissingDays, design.fallback?.history, past]
  return memoOf(history)(key, () => layWeather(history, design, phase, seasons))
}

function layWeather(
  history: HistoryData,
  { maxMissingDays, fallback }: Design,
  phase: DesignPhase,
  seasons: BacktestPhase['seasons'],
): PhaseWeather {
  const { dataset, model } = history
  const years = seasons.map(({ year }) => year)
  const asItWas = seasons.map(({ x }) => (x === null ? null : Number(x)))
  const hasEvents = EVENT_MODELS.includes(model?.id ?? '')
  const comparesYears =
    ['spi', 'rain-of-normal'].includes(model?.id ?? '') || Boolean(phase.params['normal'] ?? history.params['normal'])
  if (hasEvents || comparesYears) {
    const measure = async (_: unknown, count: number) => asItWas.slice(0, count)
    return { years, tracks: [], canFill: false, canMove: false, hasEvents, measure }
  }
  const series = splitSeries(dataset)
  const [only] = series
  const canFill = only !== undefined && series.length === 1 && (!model || countsMissingDays(model)) && isDaily(only)
  const { tracks, toDataset } = canFill ? layDays(history, only, seasons) : layRows(dataset, series, seasons)
  return {
    years,
    tracks,
    canFill,
    canMove: true,
    hasEvents,
    async measure(changed, count) {
      const starts = seasons.slice(0, count).map(({ first }) => civilFromDays(first).year)
      const [found = []] = await indexPhases(
        { ...history, dataset: toDataset(changed) },
        [phase],
        maxMissingDays,
        starts,
      )
      return found.map(({ x }, n) => {
        const own = x === null ? null : Number(x)
        const isIncomplete = own === null || tracks.some(track => track.seasons.slice(n, n + 1).some(hasGaps))
        // What a fallback measured is better than another year's days.
        return fallback?.history && isIncomplete ? (asItWas[n] ?? own) : own
      })
    },
  }
}

function isDaily({ days }: Series): boolean {
  let step = Infinity
  for (let n = 1; n < days.length; n++) step = Math.min(step, (days[n] ?? 0) - (days[n - 1] ?? 0))
  return step === 1
}

const toText = (value: number): string | null => (Number.isNaN(value) ? null : `${Math.round(value * 1e6) / 1e6}`)

/** A value for each day, also where the history has no row. */
function layDays({ dataset, model }: HistoryData, series: Series, seasons: readonly SeasonDays[]): Layout {
  const { name, unit, days } = series
  let row = 0
  const values = seasons.map(({ first, end }) => {
    const own = new Float64Array(end - first).fill(Number.NaN)
    for (; (days[row] ?? end) < end; row++)
      if ((days[row] ?? 0) >= first) own[(days[row] ?? 0) - first] = series.values[row] ?? Number.NaN
    return own
  })
  const allDays = new Int32Array(
    seasons.flatMap(({ first, end }) => Array.from({ length: end - first }, (_, n) => first + n)),
  )
  let rows: Observation[] | undefined
  function listRows(): Observation[] {
    const known = new Map(dataset.observations.flatMap(one => (one.value === null ? [] : [[one.time, one] as const])))
    const [usual] = known.values()
    return usual ? [...allDays].map(formatDay).map(time => known.get(time) ?? { ...usual, id: time, time }) : []
  }
  return {
    tracks: [{ name, unit, bounds: guessBounds(series), seasons: values }],
    toDataset([track]) {
      const joined = join(track?.seasons ?? [])
      const changed = lazyDataset(dataset.coverage, () => {
        rows ??= listRows()
        return rows.slice(0, joined.length).map((one, n) => ({ ...one, value: toText(joined[n] ?? Number.NaN) }))
      })
      if (model) return changed
      const amounts = joined.map(value => Math.round(value * PER_MM))
      return withColumns(changed, { isMonthly: false, days: allDays.subarray(0, joined.length), amounts, unit })
    },
  }
}

function join(seasons: Track['seasons']): Float64Array {
  const joined = new Float64Array(seasons.reduce((count, { length }) => count + length, 0))
  let at = 0
  for (const values of seasons) {
    joined.set(values, at)
    at += values.length
  }
  return joined
}

/** A value for each row that the history has. */
function layRows(dataset: Dataset, series: readonly Series[], seasons: readonly SeasonDays[]): Layout {
  const values = series.map(() => seasons.map((): number[] => []))
  const cells = dataset.observations.flatMap(row => {
    const day = observationDay(row.time)
    const season = seasons.findIndex(({ first, end }) => first <= day && day < end)
    const track = series.length === 1 ? 0 : series.findIndex(({ name }) => name === variableName(row))
    const count = values[track]?.[season]?.push(Number(row.value ?? Number.NaN))
    return count === undefined ? [] : { row, track, season, position: count - 1 }
  })
  return {
    tracks: series.map((one, n) => ({
      name: one.name,
      unit: one.unit,
      bounds: guessBounds(one),
      seasons: (values[n] ?? []).map(own => new Float64Array(own)),
    })),
    toDataset: tracks => ({
      ...dataset,
      observations: cells.flatMap(({ row, track, season, position }) => {
        const value = tracks[track]?.seasons[season]?.[position]
        return value === undefined ? [] : { ...row, value: toText(value) }
      }),
    }),
  }
}
