/** Recognises monthly totals of rain that a table dates by a day, as in 2020-03-01. The readers of days take the other days for gaps. */
import { inputError } from '@nexus/kit/errors'
import type { Dataset } from '@nexus/kit/observation'
import { columnsOf } from './rain-columns.ts'

const MIN_MONTHS = 12

const monthOf = (time = ''): number => 12 * Number(time.slice(0, 4)) + Number(time.slice(5, 7))

function hasDatedMonths(dataset: Dataset): boolean {
  const columns = columnsOf(dataset)
  // Columns tell a table of days without building its rows.
  const isKnown = (n: number) => !Number.isNaN(columns?.amounts[n] ?? Number.NaN)
  if (columns?.days.some((day, n) => isKnown(n) && isKnown(n + 1) && columns.days[n + 1] === day + 1)) return false
  const months = new Set<number>()
  for (const { time, value, unit } of dataset.observations) {
    if (value === null) continue
    if (unit !== 'mm' && unit !== 'in') return false
    if (time.length !== 'YYYY-MM-DD'.length || months.has(monthOf(time))) return false
    months.add(monthOf(time))
  }
  // A table may have only the season's one day of each year.
  return months.size >= MIN_MONTHS && 2 * [...months].filter(month => months.has(month + 1)).length >= months.size
}

/** Gives such totals their months. Any other dataset stays as it is. */
export function withDatedMonths(dataset: Dataset): Dataset {
  if (!hasDatedMonths(dataset)) return dataset
  const observations = dataset.observations.flatMap(one =>
    one.value === null ? [] : { ...one, id: one.time.slice(0, 7), time: one.time.slice(0, 7) },
  )
  const end = new Date(`${observations.at(-1)?.time}-01`)
  end.setUTCMonth(end.getUTCMonth() + 1)
  const coverage = { ...dataset.coverage, from: observations[0]?.time ?? null, to: end.toISOString().slice(0, 7) }
  return { observations, coverage }
}

/** Corrects a reader's line on such totals, which counts the other days of each month as missing. */
export function countDatedMonths(understood: string, dataset: Dataset): string {
  const { observations } = withDatedMonths(dataset)
  if (observations === dataset.observations) return understood
  const span = monthOf(observations.at(-1)?.time) - monthOf(observations[0]?.time) + 1
  const [months, missing] = [span, span - observations.length].map(count => count.toLocaleString('en'))
  return understood.replace(/[\d,]+ days, [\d,]+ missing/, `${months} months, ${missing} missing`)
}

/** @throws NexusError `wrong-calendar` */
export function refuseDatedMonths(file: string, dataset: Dataset): void {
  if (hasDatedMonths(dataset))
    throw inputError(
      'wrong-calendar',
      `${file} has one value for each month, and this cover would read them as single days: write its dates as months, such as 2020-03, or make the design with \`nexus cover new\``,
      { found: 'month' },
    )
}
