import { waysBetween } from '../../models/storm-pressure/v2/place.ts'
import { type Region, readRegion } from '../../models/storm-pressure/v2/region.ts'
import { type Fix, tracksOf } from '../../models/storm-pressure/v2/tracks.ts'
import { formatInstant, parseDay } from '../../shared/calendar.ts'
import { format, isDecimal, roundHalfAway } from '../../shared/decimal.ts'
import { tableBytes } from '../../shared/guards/column.ts'
import { convert, type Unit, unitInName, unitNamed } from '../../shared/guards/units.ts'
import { type ColumnPatterns, readColumns } from '../../shared/intake/columns.ts'
import { thousands } from '../../shared/intake/describe.ts'
import { decimalMarkOf, plainNumber } from '../../shared/intake/numbers.ts'
import { readParams } from '../../shared/params.ts'
import type { ReadDataset } from '../../shared/reading.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'
import type { Observation, Params } from '../../types.ts'
import { byTime } from '../series/v3/merge.ts'
import { coverEvents, readCompleteness } from '../series/v5/events.ts'
import { parse as parseTracks } from '../storm-csv/v2/parse.ts'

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

const OPTIONS =
  'address value unit sourceUnit from to completeFrom completeUntil finalAfterDays south north west east area gate at'
const KNOT: Unit = { name: 'kn', dimension: 'speed', n: 1_852n, d: 3_600n, offset: '0', per: null }
/** Above any sustained wind that was measured. */
const MAX_KNOTS = 250

/** One event for each storm whose centre comes into a region: its highest wind there, dated by its arrival. @throws Refusal */
export function parseStorms(bytes: Uint8Array, options: Params): ReadDataset {
  const read = readParams(options, OPTIONS.split(' '))
  const region = readRegion(options, read)
  const { table, stated } = readCompleteness(bytes, options)
  const column = read.text('value', '')
  const { headers, rows } = readColumns(table, COLUMNS, column === '' ? {} : { wind: column })
  const unit = findUnit(headers.wind, rows[0]?.cells.wind ?? '', read.text('sourceUnit', read.text('unit', '')))
  // The reader of pressures checks times and places.
  const places = rows.map(({ line, cells }) => ({
    line,
    fields: [cells.sid || cells.name, cells.time, cells.lat, cells.lon, ''],
  }))
  const { from = null, to = null } = options
  const tracks = parseTracks(tableBytes(['storm', 'time', 'lat', 'lon', 'pressure'], places), { from, to })
  const winds = rows
    .filter(({ cells }) => cells.time !== '' && (cells.lat !== '' || cells.lon !== ''))
    .map(({ line, cells }) => ({ line, value: cells.wind }))
  const mark = decimalMarkOf(winds)
  const reports = tracks.observations.map((report, n) => {
    const wind = plainNumber(winds[n]?.value ?? '', mark) ?? ''
    const isPossible = isDecimal(wind) && Number(wind) > 0 && Number(convert(wind, unit, KNOT)) <= MAX_KNOTS
    return { ...report, value: isPossible ? wind : null }
  })
  const observations = tracksOf(reports).flatMap((track, n) => findPassage(track, region, unit, n) ?? [])
  const [first, end] = [parseDay(tracks.coverage.from ?? ''), parseDay(tracks.coverage.to ?? '')]
  const complete = {
    from: stated.from.length > 0 || first === null ? stated.from : [first],
    until: end === null ? stated.until : [...stated.until, end - 1],
  }
  return {
    observations: observations.sort(byTime),
    coverage: coverEvents([], complete, read.integer('finalAfterDays', { min: 0, max: 10_000, fallback: 0 })),
    understood: `${excerpt(headers.wind)} in ${unit.name}, ${thousands(observations.length)} storms in the region`,
  }
}

/** @param below the cell under the header, where IBTrACS has its units */
function findUnit(header: string, below: string, said: string): Unit {
  const unit =
    unitInName(header, 'speed') ?? unitNamed(below) ?? (/^(?:wmo|usa)_/i.test(header) ? KNOT : unitNamed(said))
  if (unit?.dimension === 'speed') return unit
  throw new Refusal('ambiguous-unit', `${excerpt(header)} states no unit of speed: add one, such as sourceUnit=kn`)
}

/** Between two reports, centre and wind go in a line. The tracks carry the wind in their field `pressure`. */
function findPassage(track: readonly Fix[], region: Region, unit: Unit, number: number): Observation | null {
  let [arrival, highest, isKnown] = [Infinity, 0, true]
  for (const [n, a] of track.entries()) {
    const b = track[n + 1] ?? a
    for (const way of waysBetween(a, b))
      for (const at of region(way.a, way.b).flatMap(({ from, to }) => [from, to])) {
        const share = way.from + (way.to - way.from) * at
        arrival = Math.min(arrival, a.ms + Math.floor((b.ms - a.ms) * share))
        const [start, end] = [share === 1 ? b.pressure : a.pressure, share === 0 ? a.pressure : b.pressure]
        if (start === null || end === null) isKnown = false
        else highest = Math.max(highest, start + (end - start) * share)
      }
  }
  if (arrival === Infinity) return null
  const time = formatInstant(Math.floor(arrival / 1000) * 1000)
  const wind = format(roundHalfAway(highest, 1), 1)
  return {
    id: track.flatMap(({ from }) => from)[0] ?? `${time} #${number}`,
    time,
    value: isKnown ? wind : null,
    unit: unit.name,
    quality: isKnown ? 'as-given' : 'no wind reported',
    attributes: isKnown ? {} : { atLeast: wind },
  }
}
