/** Rain by dekad or pentad. Each value is the total of so many days, which its unit says. */
import { formatDay, parseDay } from '../../../shared/calendar.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { findPart, type MonthPart } from '../../../shared/table/v2/month-parts.ts'
import { readTable } from '../../../shared/table/v2/place-column.ts'
import { isForecast, isPreliminary, STATUS_COLUMNS } from '../../../shared/table/v2/status.ts'
import type { Dataset } from '../../../types.ts'

const partAt = (time: string, kind: MonthPart) => findPart(parseDay(time) ?? 0, kind)

/** @param dataset dated by the first day of each part */
export function asMonthParts({ observations, coverage }: Dataset, kind: MonthPart): Dataset {
  const last = observations.at(-1)
  return {
    observations: observations.map(one => {
      const { first, end } = partAt(one.time, kind)
      return { ...one, unit: `mm/${end - first}d` }
    }),
    coverage: { ...coverage, to: last ? formatDay(partAt(last.time, kind).end) : null },
  }
}

/** The parts from the first observation to the last. */
export function countMonthParts({ observations }: Dataset, kind: MonthPart): number {
  const { end } = partAt(observations.at(-1)?.time ?? '', kind)
  let count = 0
  for (let day = partAt(observations[0]?.time ?? '', kind).first; day < end; day = findPart(day, kind).end) count++
  return count
}

/** Null if all rows are final. Lines keep their numbers. */
export function keepFinalRows(bytes: Uint8Array): Uint8Array | null {
  const text = tableText(bytes)
  const { names = [], rows = [] } = readTable(text) ?? {}
  const column = names.findIndex(name => STATUS_COLUMNS.includes(plainName(name)))
  const early = rows.filter(({ fields }) => isPreliminary(fields[column] ?? '') || isForecast(fields[column] ?? ''))
  if (early.length === 0) return null
  const lines = text.split('\n')
  for (const { line } of early) lines[line - 1] = ''
  return new TextEncoder().encode(lines.join('\n'))
}
