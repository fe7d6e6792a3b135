import { isDecimal } from '../../../shared/decimal.ts'
import {
  isUnitRow,
  requireUnit,
  statedUnit,
  tableBytes,
  UNIT_COLUMN,
  withoutCodes,
} from '../../../shared/guards/column.ts'
import { convert, unitNamed } from '../../../shared/guards/units.ts'
import { type ColumnPatterns, readColumns } from '../../../shared/intake/columns.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { PLACE_COLUMN, rowsOfPlace } from '../../../shared/table/places.ts'
import type { Params } from '../../../types.ts'
import { parse as parseTable } from '../v2/parse.ts'

export { merge, recognises } from '../v2/parse.ts'

const COLUMNS = {
  needed: {
    date: /^(?:date|day|datetime|date\/time|date time|timestamp|time|datum|zeit|fecha|data)(?: ?\(?(?:utc|local)\)?)?$/,
    level:
      /^(?:value|(?:\d+[ _])?00065(?:[ _]00001)?|wasserstand|pegel|(?:(?:river|water|max(?:imum)?|daily|highest)[ _])*(?:level|stage)|gau?ge[ _]height)(?:[ _]?[([]?(?:m|cm|ft|feet)[)\]]?)?$/,
  },
  optional: { measure: /^measure$/, quality: /^quality$/, place: PLACE_COLUMN, unit: UNIT_COLUMN },
  example: 'date,level (m)',
} satisfies ColumnPatterns<string, string>

/** The second version converts these. */
const UNITS = ['m', 'cm', 'ft']

/** As the second version, with the guards of rain: codes for missing values, and the unit that the table states. @throws Refusal */
export function parse(bytes: Uint8Array, options: Params): ReadDataset {
  const read = readParams(options, ['unit', 'missing', 'dates', 'value', 'station'])
  const given = read.text('value', '')
  const { headers, rows } = readColumns(bytes, COLUMNS, given === '' ? {} : { level: given })
  const all = rowsOfPlace(rows, headers.place, read.text('station', '')).map(({ line, cells }) => ({
    ...cells,
    line,
    time: cells.date,
    value: cells.level,
  }))
  // the USGS names its columns by codes: 00060 is the flow
  const code = /^(?:\d+[ _])?(0006[05])(?:[ _]\d{5})?$/.exec(headers.level)?.[1]
  const header = code === undefined ? headers.level : `${headers.level} (${code === '00065' ? 'ft' : 'ft³/s'})`
  const stated = statedUnit({ header, cells: all }, 'length')
  const asked = read.text('unit', '')
  requireUnit(headers.level, stated, asked)
  const cells = all.filter(cell => !isUnitRow(cell))
  const values = withoutCodes(bytes, cells, read.text('missing', ''))
  const metres = unitNamed('m')
  const other = stated !== null && !UNITS.includes(stated.name) ? stated : null
  const hasMeasure = headers.measure !== ''
  const table = cells.map(({ line, time, quality, measure }, n) => {
    const { text = '', number = null } = values[n] ?? {}
    const level = other && metres && number !== null && isDecimal(number) ? convert(number, other, metres) : text
    return { line, fields: [time, level, quality, ...(hasMeasure ? [measure] : [])] }
  })
  const dataset = parseTable(
    tableBytes(['date', headers.level, 'quality', ...(hasMeasure ? ['measure'] : [])], table),
    {
      value: headers.level,
      unit: other === null ? asked || (stated?.name ?? null) : 'm',
      dates: read.text('dates', ''),
    },
  )
  return other === null
    ? dataset
    : { ...dataset, understood: dataset.understood.replace(' in m,', ` in ${other.name},`) }
}
