import type { Coverage, Dataset } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Readings } from '../../../../../oracles/models/expression/data.ts'
import { fraction, ONE } from '../../../../../oracles/models/expression/exact.ts'
import { format } from '../../../../../oracles/shared/decimal.ts'
import { observationDay } from './day-of.ts'

/** Of `amounts`. A season's sum of such whole numbers is exact in a double. */
export const COLUMN_DECIMALS = 6
export const PER_MM = 10 ** COLUMN_DECIMALS

/** The values of a dataset in arrays of numbers, a row for each observation, in the order of time. */
export interface RainColumns {
  isMonthly: boolean
  /** Day numbers; of a month, its first day. */
  days: Int32Array
  /** In millionths of the unit; NaN without a value. */
  amounts: Float64Array
  unit: string
}

/** By the dataset itself, so that a changed copy of it has none. */
const known = new WeakMap<Dataset, RainColumns>()

export function withColumns(dataset: Dataset, columns: RainColumns): Dataset {
  known.set(dataset, columns)
  return dataset
}

/** Undefined unless the dataset is from `readPlainDays`. With columns, nobody needs to build its observations. */
export const columnsOf = (dataset: Dataset): RainColumns | undefined => known.get(dataset)

const variables = new WeakMap<Dataset, ReadonlyMap<string, RainColumns>>()

/** The columns of each variable of a term sheet, if all have them. */
export const findVariableColumns = (dataset: Dataset): ReadonlyMap<string, RainColumns> | undefined =>
  variables.get(dataset)

/** A dataset that builds its observations only if somebody asks for them. */
export function lazyDataset(
  coverage: Coverage,
  build: () => Dataset['observations'],
  columns?: ReadonlyMap<string, RainColumns>,
): Dataset {
  let observations: Dataset['observations'] | undefined
  const dataset: Dataset = {
    get observations() {
      observations ??= build()
      return observations
    },
    coverage,
  }
  if (columns) variables.set(dataset, columns)
  return dataset
}

export function joinVariables(parts: readonly { name: string; dataset: Dataset }[], coverage: Coverage): Dataset {
  const columns = new Map<string, RainColumns>()
  for (const { name, dataset } of parts) {
    const own = columnsOf(dataset)
    if (own) columns.set(name, own)
  }
  const build = () => parts.flatMap(({ dataset }) => dataset.observations)
  return lazyDataset(coverage, build, columns.size === parts.length ? columns : undefined)
}

/** The columns as the model `expression` reads them. */
export function toReadings({ days, amounts }: RainColumns, { from, to }: Coverage): Readings {
  const [first = 0, last = 0] = [days[0], days.at(-1)]
  return {
    times: listTimes(days),
    value(row) {
      const amount = amounts[row] ?? Number.NaN
      const units = amount / (PER_MM / ONE)
      if ((units | 0) === units) return units | 0
      return Number.isNaN(amount) ? null : fraction(BigInt(amount), BigInt(PER_MM))
    },
    run(row, count) {
      const values = new Array<number>(count)
      for (let n = 0; n < count; n++) {
        const units = (amounts[row + n] ?? Number.NaN) / (PER_MM / ONE)
        if ((units | 0) !== units) return null
        values[n] = units | 0
      }
      return values
    },
    from: (from === null ? first : observationDay(from)) * DAY,
    to: (to === null ? last + 1 : observationDay(to)) * DAY,
  }
}

/** Stations without absent rows often have the same days. */
let lastTimes = new Float64Array(0)

function listTimes(days: Int32Array): Float64Array {
  const [first = 0, last = 0] = [days[0], days.at(-1)]
  const isWhole = last - first + 1 === days.length
  if (isWhole && lastTimes.length === days.length && lastTimes[0] === first * DAY) return lastTimes
  const times = new Float64Array(days.length)
  for (let row = 0; row < days.length; row++) times[row] = (days[row] ?? 0) * DAY
  if (isWhole) lastTimes = times
  return times
}

/** The first row from a day on. */
function rowFrom({ days }: RainColumns, day: number): number {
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
