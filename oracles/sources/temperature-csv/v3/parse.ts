import {
  isUnitRow,
  requireUnit,
  statedUnit,
  tableBytes,
  UNIT_COLUMN,
  withoutCodes,
} from '../../../shared/guards/column.ts'
import { type ColumnPatterns, readColumns } from '../../../shared/intake/columns.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { PLACE_COLUMN, rowsOfPlace } from '../../../shared/table/places.ts'
import type { Params } from '../../../types.ts'
import { parse as parseTable } from '../v2/parse.ts'

export { merge, recognises } from '../v2/parse.ts'

const COLUMNS = {
  needed: {
    date: /^(?:date|day|time|valid_time|datum|fecha|data|yyyymmdd|yyyy-mm-dd)(?:[ (_][^,;|\t]*)?$/,
    /** The highest temperature of a day. */
    value:
      /^(?:tmax|tx|txk|t_max|tasmax|mx2t|temp_max|temperature_2m_max|max(?:imum)?[ _.]*(?:air[ _])?temp(?:erature)?|(?:air[ _])?temp(?:erature)?[ _.]*max(?:imum)?)(?:[ _]?[([]?(?:°|deg )?[cfk][)\]]?)?$/,
  },
  optional: { place: PLACE_COLUMN, unit: UNIT_COLUMN, ghcn: /^tmax_attributes$/, eca: /^q_tx$/ },
  example: 'date,tmax',
} satisfies ColumnPatterns<string, string>

/**
 * As the second version, with the guards of rain: codes for missing values, flags of failed checks, and the unit that the table states.
 * @throws Refusal
 */
export function parse(bytes: Uint8Array, options: Params): ReadDataset {
  const read = readParams(options, ['date', 'value', 'unit', 'missing', 'dates', 'station'])
  const named = ['date', 'value'].flatMap(name => (read.text(name, '') === '' ? [] : [[name, read.text(name)]]))
  const { headers, rows } = readColumns(bytes, COLUMNS, Object.fromEntries(named))
  const all = rowsOfPlace(rows, headers.place, read.text('station', '')).map(({ line, cells }) => ({
    line,
    time: cells.date,
    value: hasFailed(headers.value, cells) ? '' : cells.value,
    unit: cells.unit,
  }))
  const stated = statedUnit({ header: headers.value, cells: all }, 'temperature')
  const asked = read.text('unit', '')
  requireUnit(headers.value, stated, asked.replace('0.1', ''))
  const cells = all.filter(cell => !isUnitRow(cell))
  const values = withoutCodes(bytes, cells, read.text('missing', ''))
  const table = cells.map(({ line, time }, n) => ({ line, fields: [time, values[n]?.text ?? ''] }))
  return parseTable(tableBytes(['date', headers.value], table), {
    value: headers.value,
    unit: asked || (stated?.name.replace('°', '') ?? null),
    dates: read.text('dates', ''),
  })
}

/** GHCN-Daily has the letter of a failed check as its second flag; ECA&D writes 1 for suspect and 9 for missing. */
const hasFailed = (header: string, { ghcn, eca }: { ghcn: string; eca: string }): boolean =>
  (/^tmax$/i.test(header) && /^[^,]*, *[A-Z]/.test(ghcn)) || (/^tx$/i.test(header) && /^[19]$/.test(eca))
