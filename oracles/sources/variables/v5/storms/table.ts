/** Reads tracks from a table with a header: IBTrACS, or a user's own. */
import { daysFromCivil, formatInstant, parseDay, parseInstant } from '../../../../shared/calendar.ts'
import { isDecimal } from '../../../../shared/decimal.ts'
import { tableBytes } from '../../../../shared/guards/column.ts'
import { type Unit, unitInName, unitNamed } from '../../../../shared/guards/units.ts'
import { type ColumnPatterns, hasColumns, readColumns } from '../../../../shared/intake/columns.ts'
import { plainName } from '../../../../shared/intake/dialect.ts'
import { decimalMarkOf, plainNumber } from '../../../../shared/intake/numbers.ts'
import { excerpt, Refusal } from '../../../../shared/refusal.ts'
import { parse as parsePlaces } from '../../../storm-csv/v2/parse.ts'
import { dayOf, type Fix, KNOT, knotsIn, possibleWind, type Track, type TrackFile } from './track.ts'

const COLUMNS = {
  needed: {
    time: /^(?:iso_time|time|date|datetime|date\/time)(?: ?\(?utc\)?)?$/,
    lat: /^lat(?:itude)?(?: ?\(.*\))?$/,
    lon: /^lon(?:g|gitude)?(?: ?\(.*\))?$/,
    wind: /^(?:(?:wmo|usa|max|maximum|sustained)[ _])*(?:wind|vmax)(?:[ _]?speed)?(?: ?\(.*\)|[ _](?:kn|kts?|knots|mph|kmh))?$/,
  },
  optional: {
    sid: /^(?:sid|storm[ _]id|id|atcf_id)$/,
    name: /^(?:storm(?:[ _]name)?|name|cyclone|typhoon|hurricane)$/,
  },
  example: 'storm,time,lat,lon,wind (kn)',
} satisfies ColumnPatterns<string, string>

/** Only the agencies of the United States have winds in provisional rows, and theirs are all for 1 minute. */
const IBTRACS = {
  needed: {
    sid: /^sid$/,
    time: /^iso_time$/,
    agency: /^usa_agency$/,
    lat: /^usa_lat$/,
    lon: /^usa_lon$/,
    wind: /^usa_wind$/,
  },
  optional: { name: /^name$/, season: /^season$/, type: /^track_type$/, atcfId: /^usa_atcf_id$/ },
  example: 'SID,ISO_TIME,USA_AGENCY,USA_LAT,USA_LON,USA_WIND',
} satisfies ColumnPatterns<string, string>
const USA_WIND = { needed: { wind: IBTRACS.needed.wind }, optional: {}, example: 'USA_WIND' }

/** Disturbances have numbers from 70, which come back within a season. */
const NUMBERED_STORM = /^[A-Z]{2}[0-6]\d/i
const LINE_FEED = 10
const HEADER_BYTES = 65_536
/** Names come back after some years, so a storm that nobody reported for this long is another one. */
const MAX_SILENCE_MS = 48 * 3_600_000

interface Row {
  line: number
  cells: { readonly [name in 'sid' | 'name' | 'time' | 'lat' | 'lon' | 'wind']: string }
}

/**
 * A table has all storms from the start of its first year until its last row. A row with only a time is a closing row.
 * @param column the column of winds, or '' for the usual one
 * @param statedUnit counts if the table states none
 * @throws Refusal
 */
export function readTable(bytes: Uint8Array, column: string, statedUnit: string): TrackFile {
  const start = bytes.subarray(0, HEADER_BYTES)
  if (['', 'usa_wind'].includes(plainName(column)) && hasColumns(start, IBTRACS)) return readIbtracs(bytes)
  const wind = column || (hasColumns(start, USA_WIND) ? 'USA_WIND' : '')
  const { headers, rows } = readOwnColumns(bytes, wind)
  const unit = findUnit(headers.wind, rows[0]?.cells.wind ?? '', statedUnit)
  const { tracks, from, to } = readRows(rows, unit)
  return { format: 'table', tracks: tracks.flatMap(splitAtSilences), column: headers.wind, unit, from, to }
}

function readOwnColumns(bytes: Uint8Array, wind: string) {
  try {
    return readColumns(bytes, COLUMNS, wind === '' ? {} : { wind })
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'no-column') throw error
    throw new Refusal('no-column', `${error.message}, and the file is neither HURDAT2, a b-deck nor IBTrACS`)
  }
}

interface IbtracsRow extends Row {
  cells: Row['cells'] & { readonly type: string; readonly atcfId: string }
}

/** One storm can have several IDs, which share its ATCF number or a spur's fix. It keeps one fix for each time, a main track's first. */
function joinStorms(rows: readonly IbtracsRow[]): Row[] {
  const isSpur = ({ cells }: IbtracsRow) => /spur/i.test(cells.type)
  const fixOf = ({ cells }: IbtracsRow) => `${cells.time} ${cells.lat} ${cells.lon}`
  const numberOf = ({ cells }: IbtracsRow) => (NUMBERED_STORM.test(cells.atcfId) ? cells.atcfId : [])
  const ordered = [...rows.filter(row => !isSpur(row)), ...rows.filter(isSpur)]
  const owners = new Map<string, string>()
  const timeOwners = new Map<string, string>()
  const joined: Row[] = []
  for (const [id, own] of Map.groupBy(ordered, ({ cells }) => cells.sid)) {
    const numbers = own.flatMap(numberOf)
    const shared = [...numbers, ...own.filter(isSpur).map(fixOf)].find(mark => owners.has(mark))
    const sid = owners.get(shared ?? '') ?? id
    for (const mark of [...numbers, ...own.map(fixOf)]) if (!owners.has(mark)) owners.set(mark, sid)
    for (const { line, cells } of own) {
      const time = `${sid} ${cells.time}`
      if ((timeOwners.get(time) ?? id) !== id) continue
      timeOwners.set(time, id)
      joined.push({ line, cells: { ...cells, sid } })
    }
  }
  return joined.sort((a, b) => a.line - b.line)
}

function readIbtracs(bytes: Uint8Array): TrackFile {
  // Its rows are in order of storm, so a long storm would vouch for later ones that a cut has lost.
  if (bytes.at(-1) !== LINE_FEED)
    throw new Refusal('bad-row', 'the file of IBTrACS ends within a row, so it was cut off: fetch it again')
  // Rows without an agency are interpolated.
  const rows = readColumns(bytes, IBTRACS).rows.filter(({ cells }) => cells.time !== '' && cells.agency !== '')
  const late = rows.find(({ cells }) => Number(cells.time.slice(0, 4)) > (Number(cells.season) || Infinity) + 1)
  if (late !== undefined)
    throw new Refusal('bad-row', `line ${late.line}: ${excerpt(late.cells.time)} lies years after its season`)
  const { tracks, to } = readRows(joinStorms(rows), KNOT)
  // The file of active storms begins in mid-season, and a southern season begins in the year before its number.
  const firstMs = tracks.reduce((ms, { fixes }) => Math.min(ms, fixes[0]?.ms ?? ms), Infinity)
  const firstSeason = rows.reduce((year, { cells }) => Math.min(year, Number(cells.season) || year), Infinity)
  const seasonStart = firstSeason === Infinity ? -Infinity : daysFromCivil(firstSeason, 1, 1)
  const from = firstMs === Infinity ? null : Math.max(dayOf(firstMs), seasonStart)
  return { format: 'IBTrACS', tracks, column: 'IBTrACS, USA_WIND', unit: KNOT, from, to: from === null ? null : to }
}

/** @param below the cell under the header, where IBTrACS has its units */
function findUnit(header: string, below: string, stated: string): Unit {
  const unit =
    unitInName(header, 'speed') ?? unitNamed(below) ?? (/^(?:wmo|usa)_/i.test(header) ? KNOT : unitNamed(stated))
  if (unit?.dimension === 'speed') return unit
  throw new Refusal('ambiguous-unit', `${excerpt(header)} states no unit of speed: add one, such as sourceUnit=kn`)
}

function readRows(rows: readonly Row[], unit: Unit): Pick<TrackFile, 'tracks' | 'from' | 'to'> {
  // The reader of pressures checks times and places.
  const places = rows.map(({ line, cells }) => ({
    line,
    fields: [cells.sid || cells.name, cells.time, cells.lat, cells.lon, ''],
  }))
  const { observations, coverage } = parsePlaces(tableBytes(['storm', 'time', 'lat', 'lon', 'pressure'], places), {})
  const placed = rows.filter(({ cells }) => cells.time !== '' && (cells.lat !== '' || cells.lon !== ''))
  const mark = decimalMarkOf(placed.map(({ line, cells }) => ({ line, value: cells.wind })))
  const storms = new Map<string, { id: string; name: string; fixes: Fix[] }>()
  for (const [n, { time, attributes }] of observations.entries()) {
    const id = `${attributes['storm']}`
    const { name = '', wind = '' } = placed[n]?.cells ?? {}
    const speed = plainNumber(wind, mark) ?? ''
    const track = storms.get(id) ?? { id, name, fixes: [] }
    track.name = name || track.name
    track.fixes.push({
      ms: parseInstant(time) ?? 0,
      lat: Number(attributes['lat']),
      lon: Number(attributes['lon']),
      wind: isDecimal(speed) ? possibleWind(Number(speed) * knotsIn(unit)) : null,
    })
    storms.set(id, track)
  }
  for (const { fixes } of storms.values()) fixes.sort((a, b) => a.ms - b.ms)
  return { tracks: [...storms.values()], from: parseDay(coverage.from ?? ''), to: parseDay(coverage.to ?? '') }
}

function splitAtSilences({ id, name, fixes }: Track): Track[] {
  const tracks: { id: string; name: string; fixes: Fix[] }[] = []
  for (const fix of fixes) {
    const track = tracks.at(-1)
    if (track !== undefined && fix.ms - (track.fixes.at(-1)?.ms ?? 0) <= MAX_SILENCE_MS) track.fixes.push(fix)
    else tracks.push({ id: `${id} ${formatInstant(fix.ms)}`.trim(), name: name || id, fixes: [fix] })
  }
  return tracks
}
