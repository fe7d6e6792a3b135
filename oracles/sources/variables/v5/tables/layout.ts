/** Finds a variable's column and its dated rows. */
import { type DatedTable, tableOfRows } from '../../../../shared/table/v3/dated-table.ts'
import { scanTable } from '../../../../shared/table/v3/scan-table.ts'
import { hasRemarks } from '../../v2/column.ts'
import { dateRows } from '../../v2/dates.ts'
import { findExport } from '../../v2/exports.ts'
import { type Layout, readLayout, type Wanted } from '../../v2/layout.ts'

export interface VariableTable {
  layout: Layout
  table: DatedTable
  /** Each time is the end of its day. */
  isStampedAtEnd: boolean
  isScanned: boolean
}

interface Asked {
  quantity: string
  dates: string
  stamp: string
}

/** The columns in which publishers judge a value. */
const OF_QUALITY = /attributes|^(?:q|measure)/

/** @throws Refusal */
export function readVariableTable(bytes: Uint8Array, wanted: Wanted, asked: Asked): VariableTable {
  const scanned = scanTable(bytes, {
    readLayout: lines => readLayout(lines, wanted),
    dates: asked.dates,
    isRemark: name => OF_QUALITY.test(name) || hasRemarks([name.replace(/ ?[([].*/, '').replace(/^.*\./, '')]),
  })
  if (scanned && !needsAllDigits(scanned.layout, wanted)) {
    const { layout, table, order } = scanned
    const firstRow = { ...layout, rows: layout.rows.slice(0, 1) }
    const { isStampedAtEnd } = dateRows(firstRow, asked.quantity, { ...asked, dates: order ?? '' })
    const positions = isStampedAtEnd ? table.positions.map(day => day - 1) : table.positions
    return { layout, table: { ...table, positions }, isStampedAtEnd, isScanned: true }
  }
  const layout = readLayout(bytes, wanted)
  const { kind, rows, isStampedAtEnd } = dateRows(layout, asked.quantity, asked)
  return { layout, table: tableOfRows(kind, rows, layout.rows), isStampedAtEnd, isScanned: false }
}

/** Only the digits of several whole columns tell the unit of a NOAA export, unless one temperature has a fraction. */
function needsAllDigits({ columns, document: { rows } }: Layout, { isRain, hasOwnUnit }: Wanted): boolean {
  if (hasOwnUnit || (isRain && columns.from) || findExport(rows, columns.valueName)?.name !== 'NOAA export')
    return false
  return !rows.some(row => ['tmax', 'tmin', 'tavg', 'tobs'].some(name => /[.,]\d*[1-9]/.test(row.cell(name) ?? '')))
}
