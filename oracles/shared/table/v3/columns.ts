/** A dataset in columns. Its observations are built only if somebody asks for them. */
import type { Coverage, Dataset, Observation } from '../../../types.ts'
import { formatDay, formatMonth } from '../../calendar.ts'
import { thousands } from '../../intake/describe.ts'
import { detectParts, type MonthPart } from '../v2/month-parts.ts'
import type { DatedTable } from './dated-table.ts'

/** An observation without its time. */
export type Reading = Omit<Observation, 'id' | 'time'>

export interface Columns extends Pick<DatedTable, 'kind' | 'positions' | 'entryOf'> {
  /** One for each entry. */
  readings: readonly Reading[]
}

/** The property is not enumerable, so a changed copy of a dataset has no columns, and no pack holds them. */
export const findColumns = (dataset: Dataset): Columns | undefined => (dataset as { columns?: Columns }).columns

export function lazyDataset(coverage: Coverage, build: () => Dataset['observations'], columns?: Columns): Dataset {
  let observations: Dataset['observations'] | undefined
  const dataset = {
    get observations() {
      observations ??= build()
      return observations
    },
    coverage,
  }
  return Object.defineProperty(dataset, 'columns', { value: columns })
}

/** Adds fields to a copy of a dataset, which keeps its columns and builds no observations. */
export const withFields = <Fields extends object>(dataset: Dataset, fields: Fields): Dataset & Fields =>
  Object.assign(
    lazyDataset(dataset.coverage, () => dataset.observations, findColumns(dataset)),
    fields,
  )

export function datasetOf(columns: Columns): Dataset {
  const { kind, positions, entryOf, readings } = columns
  const format = kind === 'day' ? formatDay : formatMonth
  const [first, last] = [positions[0], positions.at(-1)]
  const coverage = {
    from: first === undefined ? null : format(first),
    to: last === undefined ? null : format(last + 1),
    generatedAt: null,
    truncated: false,
  }
  function build(): Observation[] {
    const observations: Observation[] = []
    for (let row = 0; row < positions.length; row++) {
      const [time, reading] = [format(positions[row] ?? 0), readings[entryOf[row] ?? 0]]
      if (reading) observations.push({ id: time, time, ...reading })
    }
    return observations
  }
  return lazyDataset(coverage, build, columns)
}

/** Whether a table's dates are the first days of dekads or pentads. Two days in a row show that they are not. */
export function findMonthParts(dataset: Dataset): MonthPart | null {
  const positions = findColumns(dataset)?.positions
  return positions?.some((day, row) => positions[row + 1] === day + 1) ? null : detectParts(dataset.observations)
}

/** The days or months from the first row to the last. */
export const countSpan = ({ positions }: DatedTable): number => (positions.at(-1) ?? -1) - (positions[0] ?? 0) + 1

/** Such as `12,784 days, 31 missing`. @param span how many periods there should be */
export function describeCounts(dataset: Dataset, { entries }: DatedTable, span: number, period: string): string {
  const readings = findColumns(dataset)?.readings
  let [present, summed] = [0, 0]
  for (const [n, { value, quality }] of (readings ?? dataset.observations).entries()) {
    const count = readings ? (entries[n]?.count ?? 0) : 1
    if (value !== null) present += count
    if (quality === 'accumulated') summed += count
  }
  const sums = summed === 0 ? '' : ` (${thousands(summed)} in a sum of several days)`
  return `${thousands(span)} ${period}${span === 1 ? '' : 's'}, ${thousands(span - present)} missing${sums}`
}
