import type { Dataset } from '@nexus/kit/observation'
import { civilFromDays, daysFromCivil } from '../../../../../oracles/shared/calendar.ts'
import { type DayValue, stuckSpans } from '../anomalies.ts'
import { findStuckSpans } from '../doubts.ts'
import type { Report } from '../report.ts'
import { findSpikes, LEVEL_UNITS } from '../spikes.ts'
import { columnsOf, PER_MM, type RainColumns } from './rain-columns.ts'

/** What a report says about the measurements themselves. */
export function inspectData(dataset: Dataset): Pick<Report, 'stuck' | 'spikes' | 'unitOfData' | 'isWeak'> {
  const columns = columnsOf(dataset)
  if (columns !== undefined && !LEVEL_UNITS.includes(columns.unit))
    return { stuck: findStuckColumns(dataset, columns), unitOfData: columns.unit, isWeak: false }
  const { observations } = dataset
  const spikes = findSpikes(dataset)
  return {
    ...(spikes.length > 0 && { spikes }),
    stuck: findStuckSpans(dataset),
    unitOfData: observations[0]?.unit ?? '',
    isWeak: observations.some(({ attributes }) => attributes['weak'] === true),
  }
}

/** `stuckSpans` reports no shorter run of one value. */
const MIN_RUN = 7
/** Nor a shorter one of dry days, or of anything but rain. */
const MIN_USUAL_RUN = 30

function findStuckColumns(dataset: Dataset, columns: RainColumns): Report['stuck'] {
  const { amounts, unit, isMonthly } = columns
  if (isMonthly || !mayBeStuck(amounts, unit === 'mm' ? MIN_RUN : MIN_USUAL_RUN)) return []
  return unit === 'mm' ? stuckSpans(longRuns(columns), true) : findStuckSpans(dataset)
}

/** A run of n rows holds every n-th one, so only those need a look. */
function mayBeStuck(amounts: Float64Array, minRun: number): boolean {
  for (let row = 0; row < amounts.length; row += minRun) {
    while (Number.isNaN(amounts[row])) row++
    const amount = amounts[row] ?? Number.NaN
    let length = 1
    for (let step = -1; step <= 1; step += 2)
      for (let other = row + step; other >= 0 && other < amounts.length; other += step)
        if (amounts[other] === amount) length++
        else if (!Number.isNaN(amounts[other])) break
    if (length >= (amount === 0 ? MIN_USUAL_RUN : minRun)) return true
  }
  return false
}

/**
 * The days that can matter to `stuckSpans`, which are a tenth of all: long runs of one value, and dry runs that can be the longest of a
 * year. A day with the value NaN keeps each run apart from the next.
 */
function longRuns({ days, amounts }: RainColumns): DayValue[] {
  const values: DayValue[] = []
  let yearEnd = Number.NEGATIVE_INFINITY
  let longestDry = 0
  for (let first = 0, next = 0; first < days.length; first = next) {
    const amount = amounts[first] ?? 0
    let last = first
    let length = 1
    next = first + 1
    if (Number.isNaN(amount)) continue
    for (; next < days.length; next++) {
      const other = amounts[next] ?? 0
      if (other === amount) {
        last = next
        length += 1
      } else if (!Number.isNaN(other)) break
    }
    if (amount !== 0 && length < MIN_RUN) continue
    if ((days[first] ?? 0) >= yearEnd) {
      yearEnd = daysFromCivil(civilFromDays(days[first] ?? 0).year + 1, 1, 1)
      longestDry = 0
    }
    if (length < MIN_RUN && length <= longestDry && (days[last] ?? 0) < yearEnd) continue
    if (amount === 0) longestDry = Math.max(longestDry, length)
    for (let row = first; row <= last; row++)
      if (amounts[row] === amount) values.push({ day: days[row] ?? 0, value: amount / PER_MM })
    values.push({ day: days[last] ?? 0, value: Number.NaN })
  }
  return values
}
