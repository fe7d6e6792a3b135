import { isUnitRow, tableBytes, UNIT_COLUMN, withoutCodes } from '../../../shared/guards/column.ts'
import { unitInName } from '../../../shared/guards/units.ts'
import { type ColumnPatterns, readColumns } from '../../../shared/intake/columns.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { PLACE_COLUMN, rowsOfPlace } from '../../../shared/table/places.ts'
import type { Params } from '../../../types.ts'
import { parse as parseTable } from '../v2/parse.ts'

export { merge, recognises } from '../v2/parse.ts'

const COLUMNS = {
  needed: {
    year: /^(?:(?:crop|harvest|marketing)[ _]?)?(?:year|jahr|année|annee|año|ano|anno)$/,
    yield:
      /^(?:(?:final|actual|area|county|district|crop|maize|corn|wheat|rice|millet|sorghum)[ _])*(?:yield|ertrag|rendement|rendimiento|rendimento)(?:[ _([].*)?$/,
  },
  optional: {
    expected: /^(?:expected|normal|threshold|trend)[ _](?:.*[ _])?yield(?:[ _([].*)?$/,
    place: PLACE_COLUMN,
    unit: UNIT_COLUMN,
  },
  example: 'year,yield,expected yield',
} satisfies ColumnPatterns<string, string>

/**
 * As the second version, with the guards of rain: codes for missing values, and one unit for all yields, since the index compares them.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params): ReadDataset {
  const read = readParams(options, ['value', 'station', 'missing'])
  const given = read.text('value', '')
  const { headers, rows: all } = readColumns(bytes, COLUMNS, given === '' ? {} : { yield: given })
  const rows = rowsOfPlace(all, headers.place, read.text('station', '')).filter(
    ({ cells }) => !isUnitRow({ time: cells.year, value: cells.yield }),
  )
  requireOneUnit([headers.yield, headers.expected].map(name => unitInName(name, 'mass by area')?.name ?? ''))
  requireOneUnit(rows.map(({ cells }) => cells.unit.toLowerCase()))
  const [yields, expected] = (['yield', 'expected'] as const).map(name =>
    withoutCodes(
      bytes,
      rows.map(({ line, cells }) => ({ line, value: cells[name] })),
      read.text('missing', ''),
    ),
  )
  const table = rows.map(({ line, cells }, n) => ({
    line,
    fields: [cells.year, yields?.[n]?.text ?? '', expected?.[n]?.text ?? ''],
  }))
  return parseTable(tableBytes(['year', headers.yield, 'expected yield'], table), { value: headers.yield })
}

function requireOneUnit(units: readonly string[]): void {
  const [first, second] = new Set(units.filter(unit => unit !== ''))
  if (first !== undefined && second !== undefined)
    throw new Refusal(
      'wrong-unit',
      `there are yields in ${excerpt(first)} and in ${excerpt(second)}: give all in one unit`,
    )
}
