import { formatDay, parseDay } from '../../../shared/calendar.ts'
import { thousands } from '../../../shared/intake/describe.ts'
import { dialectOf } from '../../../shared/intake/dialect.ts'
import { mergeReadings } from '../../../shared/intake/merge.ts'
import { decimalMarkOf } from '../../../shared/intake/numbers.ts'
import { isRainTable } from '../../../shared/intake/rain-rows.ts'
import { rainUnit } from '../../../shared/intake/rain-unit.ts'
import { readAmount } from '../../../shared/intake/rain-values.ts'
import { encodingOf } from '../../../shared/intake/text.ts'
import { unitText } from '../../../shared/intake/units.ts'
import { isZip } from '../../../shared/intake/zip.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { formOf } from '../../../shared/table/form.ts'
import { findJoinedUnit, isRClimDex, withRClimDex } from '../../../shared/table/v2/headers.ts'
import { withPlaceColumn } from '../../../shared/table/v2/place-column.ts'
import {
  countSpan,
  datasetOf,
  describeCounts,
  findMonthParts,
  type Reading,
  withFields,
} from '../../../shared/table/v3/columns.ts'
import { type DatedTable, listRowsForUnit } from '../../../shared/table/v3/dated-table.ts'
import { withoutSummedDays } from '../../../shared/table/v3/sums.ts'
import type { Dataset, Params } from '../../../types.ts'
import { type Layout, readRainTable, withFileLines } from './layout.ts'
import { asMonthParts, countMonthParts, keepFinalRows } from './month-parts.ts'

/** Whether a file begins as a table of rain, or as a workbook that may hold one. */
export function recognises(start: Uint8Array): boolean {
  if (isZip(start)) return true
  const text = new TextDecoder(encodingOf(start)).decode(start, { stream: true })
  const hasForm = (names: readonly string[]) => formOf(names, { date: null, value: null }) !== null
  return isRainTable(text) || dialectOf(text, hasForm) !== null || isRClimDex(start)
}

/** Rain by day, month, dekad or pentad from any usual table, by `standards/csv.md`. @throws Refusal */
export const parse = (bytes: Uint8Array, options: Params): ReadDataset =>
  withRClimDex(bytes, table => withPlaceColumn(table, options, parsePlace))

/** Several inputs as one dataset: the same, whatever files its observations came in. @throws Refusal */
export function merge(datasets: readonly Dataset[]): Dataset {
  const [only, second] = datasets
  return only && !second ? withFields(only, {}) : mergeReadings(datasets)
}

interface Rain {
  dataset: Dataset
  understood: string
  /** The table has a column that numbers its dekads or pentads. */
  isNumbered: boolean
}

function parsePlace(bytes: Uint8Array, options: Params): ReadDataset {
  const rain = readWithUnit(bytes, options)
  const kind = rain.isNumbered ? null : findMonthParts(rain.dataset)
  if (kind === null) return withFields(rain.dataset, { understood: rain.understood })
  const final = keepFinalRows(bytes)
  const { sheet: _, ...others } = options
  const { dataset, understood } = final === null ? rain : readWithUnit(final, others)
  if (dataset.observations.length === 0) return { ...dataset, understood }
  const count = countMonthParts(dataset, kind)
  const missing = count - dataset.observations.filter(({ value }) => value !== null).length
  const counts = `${thousands(count)} ${kind}s, ${thousands(missing)} missing`
  return { ...asMonthParts(dataset, kind), understood: understood.replace(/\d[\d,]* days?, [\d,]+ missing/, counts) }
}

/** A unit can be joined to its column's name, as in `PrecipitationIn`. */
function readWithUnit(bytes: Uint8Array, options: Params): Rain {
  const rain = readRain(bytes, options)
  const [, column = ''] = /, ([^,]+?) in /.exec(rain.understood) ?? []
  const [unit, asked] = [findJoinedUnit(column), options['unit'] ?? null]
  if (unit === null || `${asked}`.endsWith(unit)) return rain
  if (asked === null) return readRain(bytes, { ...options, unit })
  throw new Refusal('wrong-unit', `${excerpt(column)} is in ${unit} here: leave unit=${asked} out`, { param: 'unit' })
}

function readRain(bytes: Uint8Array, options: Params): Rain {
  const { layout, table, isStampedAtEnd } = readRainTable(bytes, options)
  const { readings, unit } = withFileLines(layout, () => readAmounts(layout, table))
  const { columns, form, sheet } = layout
  const { kind, entryOf } = table
  const period = form?.period
  const isEarlier = isStampedAtEnd && kind === 'day'
  const positions = isEarlier && !period ? table.positions.map(day => day - 1) : table.positions
  const dataset = datasetOf({ kind, positions, entryOf, readings })

  const tableName = sheet === null ? 'table' : `table of sheet "${excerpt(sheet)}"`
  const gridUnit = (layout.conversion ?? form?.conversion)?.unit
  const formName = excerpt(form?.valueName.replace(/[ _,]*[([][^()[\]]*[)\]]$/, '') ?? '')
  const stamped = isStampedAtEnd ? '; each time is the end of its day' : ''
  if (period) {
    const parts = asMonthParts(dataset, period)
    const counts = describeCounts(dataset, table, positions.length, period)
    const understood = `${tableName}, ${formName} in ${gridUnit ?? 'mm'}, ${counts}${stamped}`
    return { dataset: isEarlier ? aDayEarlier(parts) : parts, understood, isNumbered: true }
  }
  const { valueName } = columns
  const column = excerpt(columns.unit === null ? valueName : valueName.replace(/[ _,]*[([]?[^ _,([]+[)\]]?$/, ''))
  const measured = `${column} in ${unit}`
  const shown = gridUnit && form?.cellsOf ? measured.replace('rain in mm', `${formName} in ${gridUnit}`) : measured
  const counts = describeCounts(dataset, table, countSpan(table), kind)
  return { dataset, understood: `${columns.from?.name ?? tableName}, ${shown}, ${counts}${stamped}`, isNumbered: false }
}

/** @returns a reading in mm for each entry, and the table's own unit for people */
function readAmounts(layout: Layout, table: DatedTable): { readings: Reading[]; unit: string } {
  const { columns, missing } = layout
  const { kind, entries, written } = table
  const { unit, stated } = rainUnit(columns, columns.unit ? [] : listRowsForUnit(written), layout.unit)
  const settings = { columns, unit, mark: decimalMarkOf(written), kind, missing }
  const readings = entries.map(({ line, value: text, flag, period }): Reading => {
    const { value, quality, attributes } = readAmount({ line, date: '', value: text, flag, period }, settings)
    return { unit: 'mm', value, quality, attributes }
  })
  return {
    readings: columns.period === null ? readings : withoutSummedDays(table, readings),
    unit: unitText(unit) + (stated ? '' : ' (not stated; if inches: unit=in)'),
  }
}

function aDayEarlier({ observations, coverage }: Dataset): Dataset {
  const earlier = (day: string) => formatDay((parseDay(day) ?? 0) - 1)
  return {
    observations: observations.map(one => ({ ...one, id: earlier(one.id), time: earlier(one.time) })),
    coverage: { ...coverage, from: coverage.from && earlier(coverage.from), to: coverage.to && earlier(coverage.to) },
  }
}
