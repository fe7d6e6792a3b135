import type { Dataset } from '@nexus/kit/observation'
import { format } from '../../../../../oracles/shared/decimal.ts'

/** Of `amounts`. A season's sum of such whole numbers is exact in a double. */
export const COLUMN_DECIMALS = 6
export const PER_MM = 10 ** COLUMN_DECIMALS

/** The rain of a dataset in arrays of numbers, a row for each observation, in the order of time. */
export interface RainColumns {
  isMonthly: boolean
  /** Day numbers; of a month, its first day. */
  days: Int32Array
  /** In millionths of a mm; NaN without a value. */
  amounts: Float64Array
}

/** By the dataset itself, so that a changed copy of it has none. */
const known = new WeakMap<Dataset, RainColumns>()

export function withColumns(dataset: Dataset, columns: RainColumns): Dataset {
  known.set(dataset, columns)
  return dataset
}

/** Undefined unless the dataset is from `readPlainDays`. With columns, nobody needs to build its observations. */
export const columnsOf = (dataset: Dataset): RainColumns | undefined => known.get(dataset)

/** The first row from a day on. */
export function rowFrom({ days }: RainColumns, day: number): number {
  let [low, high] = [0, days.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((days[middle] ?? 0) < day) low = middle + 1
    else high = middle
  }
  return low
}

/** The wettest day within these spans of days, in mm, up to the next tenth. Only for columns by day. */
export function wettestDay(columns: RainColumns, spans: readonly { first: number; end: number }[]): string {
  let wettest = 0
  for (const { first, end } of spans)
    for (const amount of columns.amounts.subarray(rowFrom(columns, first), rowFrom(columns, end)))
      if (amount > wettest) wettest = amount
  return format(BigInt(Math.ceil(wettest / (PER_MM / 10))), 1)
}
