import { withoutSums } from '../../../sources/csv/v2/accumulated.ts'
import type { Reading } from './columns.ts'
import type { DatedTable } from './dated-table.ts'

/** Takes the values from days that were collected together. A table with a column of periods has an entry for each row. */
export function withoutSummedDays({ entries, positions }: DatedTable, readings: readonly Reading[]): Reading[] {
  const rows = entries.map((entry, row) => ({ ...entry, date: '', position: positions[row] ?? 0 }))
  const undated = readings.map(reading => ({ ...reading, id: '', time: '' }))
  return withoutSums(rows, undated).map(({ id: _, time: __, ...reading }) => reading)
}
