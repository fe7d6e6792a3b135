/** From the weather of a phase to its numbers by year. Only these are kept for thousands of places. */
import { createMemos } from '../backtest/memo.ts'
import { canBeFilled, fillGaps } from './fill-gaps.ts'
import { moveTrack, type PhaseMove, type PhaseVariable } from './moves.ts'
import { isTemperatureUnit } from './shift.ts'
import { meanByYear, type Yearly } from './statistics.ts'
import { type PhaseWeather, summariseKnown, type Track } from './weather.ts'

export interface PhasePast {
  /** With gaps filled, in units of the last decimal. */
  indexes: Yearly
  filledYears: readonly number[]
  /** Those that can move. */
  variables: readonly PhaseVariable[]
  hasEvents: boolean
  /** Only on storm tracks: the indexes for each of `LATITUDE_SHIFTS`. */
  shifted?: readonly Yearly[]
}

/** What one price asks of a place: the moves of each phase, for the years before `before`. */
export interface Plan {
  before: number | null
  moves: readonly (readonly PhaseMove[])[]
}

const fill = ({ canFill }: PhaseWeather, tracks: readonly Track[]) => (canFill ? tracks.map(fillGaps) : tracks)

const listFilledYears = ({ years, tracks, canFill }: PhaseWeather): number[] =>
  years.filter((_, n) => canFill && tracks.some(({ seasons }) => seasons.slice(n, n + 1).some(canBeFilled)))

function byYear(years: readonly number[], values: readonly (number | null)[]): Yearly {
  const found = new Map<number, number>()
  for (const [n, value] of values.entries()) if (value !== null) found.set(years[n] ?? 0, value)
  return found
}

/** A season of a few values says nothing about how often it rains. */
const MIN_DAYS = 20
const hasWetDays = ({ unit, seasons }: Track): boolean =>
  !isTemperatureUnit(unit) && (seasons[0]?.length ?? 0) >= MIN_DAYS

const memoOf = createMemos(2)

export const summarisePhase = (weather: PhaseWeather): Promise<PhasePast> =>
  memoOf(weather)([], () => summarise(weather))

async function summarise(weather: PhaseWeather): Promise<PhasePast> {
  const { years, tracks, canMove, hasEvents } = weather
  const filled = fill(weather, tracks)
  const indexes = byYear(years, await weather.measure(filled, years.length, filled))
  const toLevel = (values: Float64Array, n: number) => {
    const { count, level } = summariseKnown(values)
    return indexes.has(years[n] ?? 0) && count > 0 && 3 * count >= 2 * values.length ? level : null
  }
  const toWetShare = (values: Float64Array, n: number) => toLevel(values.map(Math.sign), n)
  const variables = [...Map.groupBy(canMove ? tracks : [], ({ name }) => name)].map(([name, gauges]) => ({
    name,
    unit: gauges[0]?.unit ?? '',
    hasNegatives: gauges.some(({ seasons }) => seasons.some(values => values.some(value => value < 0))),
    levels: meanByYear(gauges.map(({ seasons }) => byYear(years, seasons.map(toLevel)))),
    ...(gauges.every(hasWetDays) && {
      wetShares: meanByYear(gauges.map(({ seasons }) => byYear(years, seasons.map(toWetShare)))),
    }),
  }))
  return { indexes, filledYears: listFilledYears(weather).filter(year => indexes.has(year)), variables, hasEvents }
}

/** The indexes for each plan and phase. Null: those of its `PhasePast` stand. */
export type PlannedIndexes = readonly (readonly (Yearly | null)[])[]

export async function measurePlans(phases: readonly PhaseWeather[], plans: readonly Plan[]): Promise<PlannedIndexes> {
  const results = plans.map((): (Yearly | null)[] => [])
  for (const [phase, weather] of phases.entries()) {
    const own = plans.map(({ before, moves }) => ({ before, moves: moves[phase] ?? [] }))
    const found = await memoOf(weather)([own], () => measurePhase(weather, own))
    for (const [n, indexes] of found.entries()) results[n]?.push(indexes)
  }
  return results
}

async function measurePhase(
  weather: PhaseWeather,
  plans: readonly { before: number | null; moves: readonly PhaseMove[] }[],
) {
  const results: (Yearly | null)[] = []
  const { years, tracks } = weather
  const whole = fill(weather, tracks)
  const [firstFilled = Infinity] = listFilledYears(weather)
  for (const { before, moves } of plans) {
    // A replayed price must not fill a gap from a year that has not come.
    const fillsAgain = before !== null && firstFilled < before
    if (moves.length === 0 && !fillsAgain) {
      results.push(null)
      continue
    }
    const count = years.filter(year => before === null || year < before).length
    const earlier = (all: readonly Track[]) => all.map(track => ({ ...track, seasons: track.seasons.slice(0, count) }))
    const moved = (fillsAgain ? fill(weather, earlier(tracks)) : earlier(whole)).map(track => {
      const move = moves.find(({ name }) => name === track.name)
      return move ? moveTrack(track, years, move) : track
    })
    results.push(byYear(years, await weather.measure(moved, count, whole)))
  }
  return results
}
