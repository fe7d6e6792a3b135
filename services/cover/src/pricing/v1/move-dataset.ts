import type { Dataset } from '@nexus/kit/observation'
import { observationDay } from '../../backtest/history/day-of.ts'
import {
  columnsOf,
  findVariableColumns,
  lazyDataset,
  PER_MM,
  type RainColumns,
  withColumns,
} from '../../backtest/history/rain-columns.ts'
import type { SeasonDays } from '../../backtest/season.ts'
import { clamp } from '../statistics.ts'
import { moveValue, type TrendLine } from '../trend.ts'
import { calendarYear, variableName } from '../variables.ts'
import type { Bounds } from '../weather.ts'

export interface Move {
  name: string
  isAnnual: boolean
  /** A possible value stays within them, and any other stays as it is. */
  bounds: Bounds
  trend: TrendLine | null
  /** Of the climate change, which follows the trend. */
  factor: number
  offset: number
}

/** Days between two seasons move with the later one. */
function createMover({ isAnnual, bounds, trend, factor, offset }: Move, all: readonly SeasonDays[]) {
  const seasons = isAnnual ? all.map(calendarYear) : all
  let at = 0
  return (day: number, value: number): number => {
    if (value === 0 && offset === 0 && trend?.kind !== 'difference') return 0
    if (!(value >= bounds.min && value <= bounds.max)) return value
    if (at > 0 && day < (seasons[at - 1]?.end ?? day)) at = 0
    while (at < seasons.length - 1 && day >= (seasons[at]?.end ?? day)) at++
    const moved = (trend ? moveValue(trend, seasons[at]?.year ?? trend.toYear, value) : value) * factor + offset
    return Math.round(clamp(moved, bounds.min, bounds.max) * 1e4) / 1e4
  }
}

/** The history in the climate of the cover's year. */
export function moveDataset(dataset: Dataset, seasons: readonly SeasonDays[], moves: readonly Move[]): Dataset {
  const movers = new Map(moves.map(move => [move.name, createMover(move, seasons)]))
  const moveRows = () =>
    dataset.observations.map(observation => {
      const move = movers.get(variableName(observation)) ?? movers.get('')
      if (move === undefined || observation.value === null) return observation
      return { ...observation, value: `${move(observationDay(observation.time), Number(observation.value))}` }
    })
  const moveColumns = (name: string, columns: RainColumns): RainColumns => {
    const move = movers.get(name)
    if (move === undefined) return columns
    const amounts = columns.amounts.map((one, row) => Math.round(move(columns.days[row] ?? 0, one / PER_MM) * PER_MM))
    return { ...columns, amounts }
  }
  const single = columnsOf(dataset)
  if (single) return withColumns(lazyDataset(dataset.coverage, moveRows), moveColumns('', single))
  const named = findVariableColumns(dataset)
  if (named === undefined) return { ...dataset, observations: moveRows() }
  return lazyDataset(
    dataset.coverage,
    moveRows,
    new Map([...named].map(([name, one]) => [name, moveColumns(name, one)])),
  )
}
