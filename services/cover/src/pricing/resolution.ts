/** The values that a station can report. One that reads whole degrees will do so next year, so a moved value must be one of them. */
import { isTemperatureUnit } from './shift.ts'
import { sumNumbers } from './statistics.ts'
import type { Track } from './weather.ts'

/** Values are read in steps from `zero`, and published as multiples of `precision`: 90 °F as 32.2 °C. */
interface Grid {
  step: number
  precision: number
  zero: number
}

/** `steps` and `precisions` are in the metric unit, and `size` is the track's unit in that. A tenth of a step rounds nothing. */
const listGrids = (steps: readonly number[], precisions: readonly number[], size = 1, zero = 0): Grid[] =>
  steps.flatMap(step =>
    [...new Set([step / 10, ...precisions])].map(one => ({ step: step / size, precision: one / size, zero })),
  )

const [FAHRENHEIT, KNOT, MPH, KMH] = [5 / 9, 1852 / 3600, 0.44704, 1 / 3.6]
const degrees = (size: number, zero: number) => listGrids([1, FAHRENHEIT], [0.1, 0.01], size, zero)
const speeds = (size: number) => listGrids([KNOT, MPH, KMH], [0.1, KMH / 10], size)
const hundredthsOfInch = (size: number) => listGrids([0.254], [0.1, 0.01], size)

const GRIDS = new Map<string, Grid[]>([
  ['C', degrees(1, 0)],
  ['F', degrees(FAHRENHEIT, 32)],
  ['K', degrees(1, 273.15)],
  ['m/s', speeds(1)],
  ['km/h', speeds(KMH)],
  ['mph', speeds(MPH)],
  ['kn', speeds(KNOT)],
  ['mm', hundredthsOfInch(1)],
  ['in', hundredthsOfInch(25.4)],
])

/** The published value that lies this many steps from `value`. A half rounds up, whatever the float's last bit. */
function stepOnGrid({ step, precision, zero }: Grid, value: number, steps: number): number {
  const read = step * (Math.round((value - zero) / step) + steps)
  return zero + precision * Math.round(read / precision + 1e-9)
}

interface Season {
  /** The number of its different values, without 0. */
  count: number
  /** Those on each grid of its unit. */
  onGrid: number[][]
  /** 0 unless its values are whole steps apart. */
  step: number
}

/** Whole and half units, and the whole degrees of the other scale. */
const COARSE_STEPS = { degrees: [1.8, 1, 0.9, FAHRENHEIT, 0.5], other: [1, 0.5] }
/** Fewer different values can lie on a step by chance. */
const MIN_VALUES = 5
const knownSeasons = new WeakMap<Float64Array, Season>()

function readSeason(values: Float64Array, unit: string, grids: readonly Grid[]): Season {
  const kept = knownSeasons.get(values)
  if (kept) return kept
  const known = [...new Set(values)].filter(value => !Number.isNaN(value))
  const telling = known.filter(value => value !== 0)
  const isWhole = (steps: number) => Math.abs(steps - Math.round(steps)) < 0.02
  const steps = known.length < MIN_VALUES ? [] : COARSE_STEPS[isTemperatureUnit(unit) ? 'degrees' : 'other']
  const season = {
    count: telling.length,
    onGrid: grids.map(grid => telling.filter(value => Math.abs(stepOnGrid(grid, value, 0) - value) < 1e-6)),
    step: steps.find(one => known.every(value => isWhole((value - (known[0] ?? 0)) / one))) ?? 0,
  }
  knownSeasons.set(values, season)
  return season
}

/** A few values may be estimates, or a fallback's. */
const MIN_ON_GRID = 0.9
/** That finer values lie on a grid by luck. Seasons are many, so each needs more proof. */
const MAX_CHANCE = { history: 1e-6, season: 1e-12 }

function findGrid(seasons: readonly Season[], grids: readonly Grid[], maxChance: number): Grid | undefined {
  const count = sumNumbers(seasons.map(season => season.count))
  return grids.find(({ step, precision }, n) => {
    const found = seasons.map(({ onGrid }) => onGrid[n] ?? [])
    if (sumNumbers(found.map(({ length }) => length)) < MIN_ON_GRID * count) return false
    return Math.max(0.1, precision / step) ** new Set(found.flat()).size < maxChance
  })
}

/** Adds a change in whole steps. `luck`, from 0 to 1, rounds it up or down, so the mean change is kept. */
type AddChange = (value: number, change: number, luck: number) => number

/** For each season, because a station can change its instrument. Null: its values are fine enough to move freely. */
export function findRoundings(track: Track): (AddChange | null)[] {
  const { unit } = track
  const grids = GRIDS.get(isTemperatureUnit(unit) ? unit.slice(-1).toUpperCase() : unit) ?? []
  const seasons = track.seasons.map(values => readSeason(values, unit, grids))
  const usual = findGrid(seasons, grids, MAX_CHANCE.history)
  return seasons.map((season): AddChange | null => {
    const grid = usual ?? findGrid([season], grids, MAX_CHANCE.season)
    const { step } = grid ?? season
    if (step === 0) return null
    return (value, change, luck) => {
      const steps = Math.floor(change / step + luck)
      return grid && steps !== 0 ? stepOnGrid(grid, value, steps) : value + step * steps
    }
  })
}
