import { dialectOf, plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { plainNumber } from '../../../../oracles/shared/intake/numbers.ts'
import { readRecords } from '../../../../oracles/shared/intake/records.ts'
import { tableText } from '../../../../oracles/shared/intake/table-text.ts'
import { excerpt, Refusal } from '../../../../oracles/shared/refusal.ts'

export interface Station {
  /** As the logger calls it. */
  id: string
  /** For people. */
  name: string
  place: { lat: number; lon: number } | null
  /** The column of rain in its files, if there are several. */
  sensor: string | null
  /** Its ID in the register on chain. */
  site: string | null
}

/** Names of the columns, the surest first. */
const COLUMNS = {
  station: ['station', 'station id', 'station_id', 'id', 'gauge', 'logger', 'site'],
  latitude: ['latitude', 'lat', 'y'],
  longitude: ['longitude', 'lon', 'long', 'lng', 'x'],
  name: ['name', 'station name', 'place', 'village'],
  column: ['column', 'sensor column', 'sensor', 'rain column'],
  register: ['site id', 'site on chain', 'register'],
} as const
type Column = keyof typeof COLUMNS

type Row = { readonly [column in Column]: string } & { line: number }

/** Stations by `plainName` of their ids. @throws Refusal */
export function readStations(bytes: Uint8Array): ReadonlyMap<string, Station> {
  const stations = new Map<string, Station>()
  for (const row of readRows(bytes, 'stations')) {
    const { station: id, name, column, register, line } = row
    if (stations.has(plainName(id)))
      throw refusal('stations', line, 'duplicate-station', `"${excerpt(id)}" comes twice`)
    stations.set(plainName(id), {
      id,
      name: name || id,
      place: placeOf(row),
      sensor: column || null,
      site: register.toLowerCase() || null,
    })
  }
  return stations
}

/** How many covers rest on each station, by `plainName`: a table with one row for each cover and station. @throws Refusal */
export function readCovers(bytes: Uint8Array): ReadonlyMap<string, number> {
  const covers = new Map<string, number>()
  for (const { station } of readRows(bytes, 'covers'))
    covers.set(plainName(station), (covers.get(plainName(station)) ?? 0) + 1)
  return covers
}

const refusal = (table: string, line: number, code: string, what: string) =>
  new Refusal(code, `${table}, line ${line}: ${what}`, { line })

function readRows(bytes: Uint8Array, table: string): Row[] {
  const text = tableText(bytes)
  const at = (names: readonly string[], column: Column) =>
    COLUMNS[column].map(name => names.indexOf(name)).find(found => found >= 0) ?? -1
  const dialect = dialectOf(`${text}\n`, names => at(names, 'station') >= 0)
  if (dialect === null)
    throw new Refusal('no-column', `${table}: no column of stations: the first row must name it, such as "station"`)
  const rows: Row[] = []
  let names: readonly string[] | null = null
  readRecords(text, dialect, (fields, line) => {
    if (names === null) {
      names = fields.map(plainName)
      return
    }
    const header = names
    const cell = (column: Column) => (fields[at(header, column)] ?? '').replace(/\s+/g, ' ').trim()
    const row = {
      station: cell('station'),
      latitude: cell('latitude'),
      longitude: cell('longitude'),
      name: cell('name'),
      column: cell('column'),
      register: cell('register'),
      line,
    }
    if (row.station === '') throw refusal(table, line, 'no-station', 'the station is missing')
    rows.push(row)
  })
  return rows
}

function placeOf({ latitude, longitude, line }: Row): Station['place'] {
  if (latitude === '' && longitude === '') return null
  const degrees = (text: string, max: number, what: string) => {
    const number = Number(plainNumber(text, text.includes(',') ? ',' : '.') ?? Number.NaN)
    if (Math.abs(number) <= max) return number
    throw refusal(
      'stations',
      line,
      'bad-place',
      `"${excerpt(text)}" is not a ${what}: expected degrees from -${max} to ${max}, such as -0.17`,
    )
  }
  return { lat: degrees(latitude, 90, 'latitude'), lon: degrees(longitude, 180, 'longitude') }
}
