/** The layout `csv`: any variable by day, pentad, dekad or month, from any usual table. */
import { formatDay, formatMonth } from '../../../shared/calendar.ts'
import { codeTest } from '../../../shared/guards/codes.ts'
import { withoutBrackets } from '../../../shared/guards/units.ts'
import { describe } from '../../../shared/intake/describe.ts'
import type { Verdict } from '../../../shared/intake/flags.ts'
import type { RainRow } from '../../../shared/intake/rain-rows.ts'
import { rainUnit } from '../../../shared/intake/rain-unit.ts'
import { unitNames } from '../../../shared/intake/units.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { conversionNamed } from '../../../shared/table/rain-products.ts'
import { detectParts } from '../../../shared/table/v2/month-parts.ts'
import type { Dataset, Observation, Params } from '../../../types.ts'
import { withoutSums } from '../../csv/v2/accumulated.ts'
import type { Row } from '../../series/rows.ts'
import { withMonthParts } from '../../series/v5/absent.ts'
import { type Column, describeColumn } from './column.ts'
import { type DatedRows, dateRows, describeUndated } from './dates.ts'
import { findExport } from './exports.ts'
import { type Layout, readLayout } from './layout.ts'
import { judgeLevel, keepHighest } from './levels.ts'
import { QUANTITIES } from './quantities.ts'
import { parseUnit } from './units.ts'
import { type Guards, readBounds, readValues } from './values.ts'

const OPTIONS = 'date value unit defaultUnit min max missing dates stamp station sheet'.split(' ')
const AS_GIVEN: Verdict = { quality: 'as-given' }

/** @throws Refusal */
export function parseTable(bytes: Uint8Array, options: Params, quantity: string, variable: string): ReadDataset {
  const read = readParams(options, OPTIONS)
  const text = (name: string) => read.text(name, '')
  const isRain = quantity === 'rain'
  const conversion = isRain ? conversionNamed(text('unit')) : null
  const layout = readLayout(bytes, {
    variable,
    isRain,
    date: text('date') || null,
    value: text('value') || null,
    station: text('station') || null,
    sheet: text('sheet') || null,
    conversion,
    hasOwnUnit: text('unit') !== '',
  })
  const { columns, form, sheet, undated } = layout
  const dated = dateRows(layout, quantity, { dates: text('dates'), stamp: text('stamp') })
  const fallback = read.text('defaultUnit', QUANTITIES.get(quantity)?.unit ?? '')
  const said = conversion ? '' : text('unit')
  const column = describeColumn(withKnownUnit(layout, isRain, said), columns.valueName, { said, fallback })
  const { dataset, units, remark } = readRows(layout, dated, column, {
    quantity,
    missing: [...text('missing').split(','), ...column.missing, ...(columns.from?.missing ?? [])],
    bounds: readBounds(options, fallback),
    period: dated.kind,
  })
  const days = quantity === 'level' ? keepHighest(dataset) : dataset
  const parts = form?.period ?? detectParts(days.observations)
  const rate = units.find(({ per }) => per !== null && per !== (parts ?? dated.kind))
  if (rate) throw new Refusal('unit-differs', `${rate.text} is a rate, and not the amount of a ${parts ?? dated.kind}`)
  const { observations, coverage } = parts ? withMonthParts(days, parts, null, 0) : days
  const ofGrid = conversion ?? (said === '' ? form?.conversion : null)
  const understood = describe({
    name: columns.from?.name ?? column.exportName ?? (sheet === null ? 'table' : `table of sheet "${excerpt(sheet)}"`),
    column: excerpt(withoutBrackets((ofGrid && form?.valueName) || columns.valueName)),
    unit: ofGrid?.unit ?? (units.map(unit => unit.text.replace(/\bin$/, 'inches')).join(' and ') || fallback),
    stated: true,
    kind: dated.kind,
    span: parts ? observations.length : (dated.rows.at(-1)?.position ?? -1) - (dated.rows[0]?.position ?? 0) + 1,
    observations,
  })
  const remarks = [
    parts ? understood.replace(/ day(?=s?, [\d,]+ missing)/, ` ${parts}`) : understood,
    remark,
    days === dataset ? '' : '; the highest of each day',
    dated.isStampedAtEnd ? '; each time is the end of its day' : '',
    describeUndated(undated),
  ]
  return { observations, coverage, understood: remarks.join('') }
}

/** The layouts of rain know its unit in their exports. The USGS names a gauge height by its code. */
function withKnownUnit({ document, columns, rows }: Layout, isRain: boolean, said: string): Layout['document'] {
  const asked = (said && unitNames.find(name => parseUnit(name)?.text === parseUnit(said)?.text)) || null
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

function readRows(layout: Layout, { kind, rows }: DatedRows, column: Column, guards: Guards) {
  const others = new Map(layout.document.rows.map(row => [row.line, row]))
  const verdicts = rows.map(row => judge(layout, column, guards.quantity, row, others.get(row.line)))
  const traces = layout.columns.from?.traces
  const isTrace = traces && codeTest(traces)
  const isCode = codeTest(guards.missing)
  const cells = rows.map(({ line, date, value }, n) => {
    const { missing, trace } = verdicts[n] ?? AS_GIVEN
    const text = missing ? '' : (trace && value !== '' && !isCode(value)) || isTrace?.(value) ? 'trace' : value
    return { line, date, value: text, unit: column.unitAt(others.get(line)) }
  })
  const { values, remark } = readValues(cells, guards)
  const format = kind === 'day' ? formatDay : formatMonth
  const observations = rows.map(({ position }, n): Observation => {
    const [time, verdict] = [format(position), verdicts[n] ?? AS_GIVEN]
    const { number = null, kind: found = 'missing' } = values[n] ?? {}
    const isJudged = verdict.missing || (number !== null && verdict.quality !== 'as-given')
    return {
      id: time,
      time,
      value: number,
      unit: cells[n]?.unit.name ?? '',
      quality: isJudged ? verdict.quality : found,
      attributes: verdict.weak ? { ...verdict.attributes, weak: true } : (verdict.attributes ?? {}),
    }
  })
  const last = rows.at(-1)
  const dataset: Dataset = {
    observations:
      guards.quantity === 'rain' && layout.columns.period !== null ? withoutSums(rows, observations) : observations,
    coverage: {
      from: observations[0]?.time ?? null,
      to: last ? format(last.position + 1) : null,
      generatedAt: null,
      truncated: false,
    },
  }
  return { dataset, units: [...new Set(cells.map(({ unit }) => unit))], remark }
}

/** What the publisher says of a row. @throws Refusal */
function judge(
  { columns: { from } }: Layout,
  column: Column,
  quantity: string,
  { flag, line }: RainRow,
  others: Row | undefined,
): Verdict {
  const verdict = from?.readFlags?.(flag)
  if (verdict === null)
    throw new Refusal('bad-flag', `line ${line}: "${excerpt(flag)}" is no flag of a ${from?.name}`, { line })
  if (verdict || others === undefined) return verdict ?? AS_GIVEN
  if (column.hasFailed(others)) return { quality: 'suspect', missing: true }
  if (column.isPreliminary(others)) return { quality: 'preliminary' }
  return quantity === 'level' ? judgeLevel(others) : AS_GIVEN
}
