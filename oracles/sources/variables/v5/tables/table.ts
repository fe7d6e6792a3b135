/** The layout `csv`: any variable by day, pentad, dekad or month, from any usual table. */
import { codeTest } from '../../../../shared/guards/codes.ts'
import { withoutBrackets } from '../../../../shared/guards/units.ts'
import type { Verdict } from '../../../../shared/intake/flags.ts'
import { rainUnit } from '../../../../shared/intake/rain-unit.ts'
import { unitNames } from '../../../../shared/intake/units.ts'
import { readParams } from '../../../../shared/params.ts'
import { excerpt, Refusal } from '../../../../shared/refusal.ts'
import { conversionNamed } from '../../../../shared/table/rain-products.ts'
import {
  countSpan,
  datasetOf,
  describeCounts,
  findMonthParts,
  type Reading,
} from '../../../../shared/table/v3/columns.ts'
import { type DatedTable, type Entry, listRowsForUnit } from '../../../../shared/table/v3/dated-table.ts'
import { withoutSummedDays } from '../../../../shared/table/v3/sums.ts'
import type { Dataset, Params } from '../../../../types.ts'
import type { Row } from '../../../series/rows.ts'
import { withMonthParts } from '../../../series/v5/absent.ts'
import { type Column, describeColumn } from '../../v2/column.ts'
import { describeUndated } from '../../v2/dates.ts'
import { findExport } from '../../v2/exports.ts'
import type { Layout } from '../../v2/layout.ts'
import { judgeLevel, keepHighest } from '../../v2/levels.ts'
import { QUANTITIES } from '../../v2/quantities.ts'
import { parseUnit } from '../../v2/units.ts'
import { type Guards, readBounds } from '../../v2/values.ts'
import { readVariableTable } from './layout.ts'
import { readValues } from './values.ts'

const OPTIONS = 'date value unit defaultUnit min max missing dates stamp station sheet'.split(' ')
const AS_GIVEN: Verdict = { quality: 'as-given' }
const THREE_DIGITS = /\d[.,]\d{3}(?!\d)/

export interface TableReading {
  dataset: Dataset
  understood: string
  /** These bytes were scanned, and none of the variable's cells is such as 1.900. */
  withoutGroups: Uint8Array | null
}

/** @throws Refusal */
export function readTable(bytes: Uint8Array, options: Params, quantity: string, variable: string): TableReading {
  const read = readParams(options, OPTIONS)
  const text = (name: string) => read.text(name, '')
  const isRain = quantity === 'rain'
  const conversion = isRain ? conversionNamed(text('unit')) : null
  const wanted = {
    variable,
    isRain,
    date: text('date') || null,
    value: text('value') || null,
    station: text('station') || null,
    sheet: text('sheet') || null,
    conversion,
    hasOwnUnit: text('unit') !== '',
  }
  const asked = { quantity, dates: text('dates'), stamp: text('stamp') }
  const { layout, table, isStampedAtEnd, isScanned } = readVariableTable(bytes, wanted, asked)
  const { columns, form, sheet, undated } = layout
  const { kind, positions, entryOf } = table
  const fallback = read.text('defaultUnit', QUANTITIES.get(quantity)?.unit ?? '')
  const said = conversion ? '' : text('unit')
  const column = describeColumn(withKnownUnit(layout, table, isRain, said), columns.valueName, { said, fallback })
  const { readings, units, remark } = readEntries(layout, table, column, {
    quantity,
    missing: [...text('missing').split(','), ...column.missing, ...(columns.from?.missing ?? [])],
    bounds: readBounds(options, fallback),
    period: kind,
  })
  const rows = datasetOf({ kind, positions, entryOf, readings })
  // A scanned table has no day twice.
  const days = quantity === 'level' && !isScanned ? keepHighest(rows) : rows
  const parts = form?.period ?? findMonthParts(days)
  const rate = units.find(({ per }) => per !== null && per !== (parts ?? kind))
  if (rate) throw new Refusal('unit-differs', `${rate.text} is a rate, and not the amount of a ${parts ?? kind}`)
  const dataset = parts ? withMonthParts(days, parts, null, 0) : days

  const ofGrid = conversion ?? (said === '' ? form?.conversion : null)
  const unit = ofGrid?.unit ?? (units.map(one => one.text.replace(/\bin$/, 'inches')).join(' and ') || fallback)
  const line = [
    columns.from?.name ?? column.exportName ?? (sheet === null ? 'table' : `table of sheet "${excerpt(sheet)}"`),
    `${excerpt(withoutBrackets((ofGrid && form?.valueName) || columns.valueName))} in ${unit}`,
    describeCounts(dataset, table, parts ? dataset.observations.length : countSpan(table), parts ?? kind),
  ]
  const remarks = [
    remark,
    days === rows ? '' : '; the highest of each day',
    isStampedAtEnd ? '; each time is the end of its day' : '',
    describeUndated(undated),
  ]
  const hasNoGroups = isScanned && !table.entries.some(({ value }) => value.length > 4 && THREE_DIGITS.test(value))
  return { dataset, understood: line.join(', ') + remarks.join(''), withoutGroups: hasNoGroups ? bytes : null }
}

/** The layouts of rain know its unit in their exports. The USGS names a gauge height by its code. */
function withKnownUnit({ document, columns }: Layout, table: DatedTable, isRain: boolean, said: string) {
  const asked = (said && unitNames.find(name => parseUnit(name)?.text === parseUnit(said)?.text)) || null
  const rows = isRain && columns.unit === null ? listRowsForUnit(table.written) : []
  // NOAA's digits tell the unit also after a spreadsheet has saved them with commas.
  const digits =
    columns.from?.unit === 'by-digits' && findExport(document.rows, 'prcp')
      ? rows.map(row => ({ ...row, value: row.value.replace(',', '.') }))
      : rows
  const ofRain = isRain ? rainUnit(columns, digits, asked) : null
  const ofCode = /^(?:\d+[ _])?00065(?:[ _]\d{5})?$/.test(columns.valueName) ? 'ft' : null
  const unit = ofRain?.stated && columns.from ? ofRain.unit : (columns.unit ?? ofCode)
  return unit === null ? document : { ...document, unitOf: () => unit }
}

function readEntries(layout: Layout, table: DatedTable, column: Column, guards: Guards) {
  const { from, period } = layout.columns
  const others = new Map(layout.document.rows.map(row => [row.line, row]))
  const verdicts = table.entries.map(entry =>
    judge(layout, column, guards.quantity, entry, others.get(entry.layoutLine)),
  )
  const isTrace = from?.traces && codeTest(from.traces)
  const isCode = codeTest(guards.missing)
  const cells = table.entries.map(({ line, value, count, layoutLine }, n) => {
    const { missing, trace } = verdicts[n] ?? AS_GIVEN
    const text = missing ? '' : (trace && value !== '' && !isCode(value)) || isTrace?.(value) ? 'trace' : value
    return { line, value: text, unit: column.unitAt(others.get(layoutLine)), count }
  })
  const { values, remark } = readValues(cells, guards, table.dateOf)
  const readings = values.map(({ number, kind }, n): Reading => {
    const verdict = verdicts[n] ?? AS_GIVEN
    const isJudged = verdict.missing || (number !== null && verdict.quality !== 'as-given')
    return {
      value: number,
      unit: cells[n]?.unit.name ?? '',
      quality: isJudged ? verdict.quality : kind,
      attributes: verdict.weak ? { ...verdict.attributes, weak: true } : (verdict.attributes ?? {}),
    }
  })
  return {
    readings: guards.quantity === 'rain' && period !== null ? withoutSummedDays(table, readings) : readings,
    units: [...new Set(cells.map(({ unit }) => unit))],
    remark,
  }
}

/** What the publisher says of a row. @throws Refusal */
function judge(
  { columns: { from } }: Layout,
  column: Column,
  quantity: string,
  { flag, line }: Entry,
  others: Row | undefined,
): Verdict {
  const verdict = from?.readFlags?.(flag)
  if (verdict === null)
    throw new Refusal('bad-flag', `line ${line}: "${excerpt(flag)}" is no flag of a ${from?.name}`, { line })
  if (verdict || others === undefined) return verdict ?? AS_GIVEN
  if (column.hasFailed(others)) return { quality: 'suspect', missing: true }
  if (column.isPreliminary(others)) return { quality: 'preliminary' }
  return quantity === 'level' ? judgeLevel({ ...others, line }) : AS_GIVEN
}
