/** NOAA's Global Summary of the Day is also known if only some of its columns were chosen. */
import { dialectOf, plainName } from '../../../shared/intake/dialect.ts'
import { readRecords } from '../../../shared/intake/records.ts'
import { tableText } from '../../../shared/intake/table-text.ts'
import { encodingOf } from '../../../shared/intake/text.ts'
import { isZip } from '../../../shared/intake/zip.ts'

/** The header and the first rows show what a table is. */
const START_BYTES = 65_536
/** Six characters of the US Air Force and five of WBAN. Stations of GHCN begin with the two letters of a country. */
const GSOD_STATION = /^[\dA]\d{10}$/
/** A whole export has these. */
const GSOD_COLUMNS = ['prcp_attributes', 'frshtt']

/** Names the columns that a GSOD export lacks in its header; they are empty in all rows. Any other table stays as it is. */
export function withGsodColumns(bytes: Uint8Array): Uint8Array {
  if (isZip(bytes)) return bytes
  const first = bytes.subarray(0, START_BYTES)
  const start = new TextDecoder(encodingOf(first)).decode(first, { stream: true })
  if (!/prcp/i.test(start)) return bytes
  const dialect = dialectOf(start, names => names.includes('date') && names.includes('prcp'))
  if (dialect === null || dialect.delimiter === ' ') return bytes
  const lines = tableText(bytes).split('\n')
  const records: (readonly string[])[] = []
  readRecords(lines.slice(0, dialect.headerLine + 400).join('\n'), dialect, fields => records.push(fields))
  const [header = [], ...rows] = records
  const names = header.map(plainName)
  const column = (name: string) => rows.flatMap(fields => fields[names.indexOf(name)]?.trim() || [])
  const areAll = (name: string, pattern: RegExp) =>
    column(name).length > 0 && column(name).every(one => pattern.test(one))
  // the flags of GHCN have commas between them
  const isGsod = areAll('prcp_attributes', /^[A-I]$/) || (areAll('station', GSOD_STATION) && areAll('prcp', /\.\d\d$/))
  const lacking = GSOD_COLUMNS.filter(name => !names.includes(name))
  if (!isGsod || lacking.length === 0) return bytes
  const at = dialect.headerLine - 1
  lines[at] = [lines[at]?.replace(/\r$/, ''), ...lacking].join(dialect.delimiter)
  return new TextEncoder().encode(lines.join('\n'))
}
