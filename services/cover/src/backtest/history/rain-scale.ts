/** How large the rain of a history is, which shows a wrong unit whatever the file calls it. */
import type { Dataset } from '@nexus/kit/observation'
import { observationDay } from './day-of.ts'
import { columnsOf, PER_MM } from './rain-columns.ts'

/** In mm. */
export interface RainScale {
  /** Of the median year. The wettest day is 0 for totals of several days. */
  usualYear: number
  usualWettestDay: number
  /** The highest value of all. */
  wettest: number
  /** How many values are above 0, and how many of these have hundredths. */
  wet: number
  fine: number
}

const DAYS_PER_YEAR = 365.25

/** Null for other measurements than rain. */
export function measureRain(dataset: Dataset): RainScale | null {
  const columns = columnsOf(dataset)
  if (columns !== undefined)
    return columns.unit === 'mm' ? scale(columns.days, columns.amounts, !columns.isMonthly) : null
  const { observations } = dataset
  const [first] = observations
  if (first === undefined || !/^mm(?:\/\d+d)?$/.test(first.unit)) return null
  return scale(
    Int32Array.from(observations, ({ time }) => observationDay(time)),
    Float64Array.from(observations, ({ value }) => Math.round(Number(value) * PER_MM)),
    first.unit === 'mm' && first.time.length >= 'yyyy-mm-dd'.length,
  )
}

/** @param amounts in millionths of a mm, in the order of time */
function scale(days: Int32Array, amounts: Float64Array, isDaily: boolean): RainScale {
  const years: { total: number; wettest: number }[] = []
  let wet = 0
  let fine = 0
  for (let row = 0; row < days.length;) {
    const yearEnd = (Math.floor((days[row] ?? 0) / DAYS_PER_YEAR) + 1) * DAYS_PER_YEAR
    let total = 0
    let wettest = 0
    // No branch asks whether a day is wet: the processor cannot predict that.
    for (; row < days.length && (days[row] ?? 0) < yearEnd; row++) {
      const amount = amounts[row] ?? 0
      if (!(amount >= 0)) continue
      total += amount
      if (amount > wettest) wettest = amount
      wet += Math.ceil(amount / 2 ** 64)
      const tenths = amount / (PER_MM / 10)
      if (Math.floor(tenths) !== tenths) fine++
    }
    if (total > 0) years.push({ total, wettest })
  }
  const sorted = (key: 'total' | 'wettest') => years.map(one => one[key] / PER_MM).sort((a, b) => a - b)
  const [middle, wettest] = [(years.length - 1) >> 1, sorted('wettest')]
  return {
    usualYear: sorted('total')[middle] ?? 0,
    usualWettestDay: isDaily ? (wettest[middle] ?? 0) : 0,
    wettest: wettest.at(-1) ?? 0,
    wet,
    fine,
  }
}
