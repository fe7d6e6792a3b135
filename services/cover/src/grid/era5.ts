/** ERA5 by the hour, from the time series that the Climate Data Store cuts for one cell at a time. */
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { isZip, zipNames, zipReader } from '@nexus/kit/tables/archive'
import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import type { Area, Cell } from './areas.ts'
import { recordPlace } from './cells.ts'
import { retrieve, type Store } from './climate-data-store.ts'
import { type Cut, valuesFor } from './cut.ts'
import { degreeAxes, type Grid, type Place, signedLongitude } from './grid.ts'
import { GrowingTable, gapError, monthsBetween } from './growing-table.ts'
import type { OnFile } from './published.ts'
import { decideReading } from './reading.ts'
import { Rows } from './rows.ts'
import { periodStart, timeText } from './steps.ts'

const DATASET = 'reanalysis-era5-single-levels-timeseries'
/** The store leaves out the rain of 1 January 1940, which lacks hours. */
const FIRST_DAY_MS = Date.UTC(1940, 0, 2)
/** The newest day that is asked for is so old. */
const MIN_AGE_DAYS = 6
const DAYS_IN_JOB = 3_653
/** Each cell is a job of its own. */
const MAX_CELLS = 200

const RAIN = { name: 'total_precipitation', field: 'tp', unit: 'm', values: null }
const temperature = (values: string) => ({ name: '2m_temperature', field: 't2m', unit: 'K', values })
const VARIABLES: Readonly<Record<string, { name: string; field: string; unit: string; values: string | null }>> = {
  rain: RAIN,
  tmax: temperature('max'),
  tmin: temperature('min'),
  tmean: temperature('mean'),
}

export interface Era5Options {
  store: Store
  areas: readonly Area[]
  /** `rain`, `tmax`, `tmin` or `tmean`. */
  variable: string
  /** First and last month. Null: all. */
  from: string | null
  to: string | null
  /** A day is out at the latest so many days after it. */
  delayDays: number
  /** Days that are not older are fetched again, since they can still change. */
  revisionDays: number
  nowMs?: number
}

/** Writes or extends a table with ERA5 at some places. @throws NexusError `source-refused`, `source-unavailable`, `source-gap`, `mixed-grids` */
export async function writeEra5(out: string, options: Era5Options, onJob: OnFile = () => {}): Promise<Cut> {
  const { store, variable, from, to, delayDays, revisionDays, nowMs = Date.now() } = options
  const asked = Object.hasOwn(VARIABLES, variable) ? VARIABLES[variable] : undefined
  if (asked === undefined)
    throw inputError('which-variable', `era5 has no "${variable}"; use one of: ${Object.keys(VARIABLES).join(', ')}`)
  const grid = globe(asked.field, asked.unit)
  const hourly = { times: [], step: { kind: 'hours', hours: 1 }, isCentred: false } as const
  const reading = decideReading(grid, DATASET, hourly, { variable: asked.field, values: asked.values })
  const table = await GrowingTable.open(out, options.areas)
  const { areas } = table
  const cells = areas.map(area => area.cellsIn(grid))
  const origin = { ...reading.product, places: areas.map((area, n) => recordPlace(grid, area, cells[n] ?? [])) }
  const head = { column: reading.column, timeColumns: ['date'], origin, sources: [{ file: store.url, sha256: '' }] }
  table.requireFit({ ...head, values: valuesFor(areas) })
  const keyOf = ({ row, column }: Cell) => row * grid.columns + column
  const centres = new Map(cells.flat().map(cell => [keyOf(cell), grid.centreOf(cell.row, cell.column)]))
  if (centres.size > MAX_CELLS)
    throw inputError(
      'usage',
      `the places have ${centres.size} cells, and era5 fetches at most ${MAX_CELLS}: download the area as NetCDF, and cut its files`,
    )

  const months = monthsBetween('1940-01', from, to, nowMs)
  const first = Math.max(FIRST_DAY_MS, Date.parse(`${months[0]}-01`))
  const end = Math.min(periodStart('month', Date.parse(`${months.at(-1)}-01`), 1), nowMs - MIN_AGE_DAYS * DAY_MS)
  const days = Array.from({ length: Math.max(0, Math.floor((end - first) / DAY_MS)) }, (_, n) => first + n * DAY_MS)
  const dayText = (ms: number) => timeText('day', ms)
  const spans = spansOf(days.filter(ms => ms > nowMs - revisionDays * DAY_MS || !table.has(dayText(ms))))
  let jobs = 0
  try {
    for (const [start, last] of spans) {
      // a day's rain ends with 00:00 of the next
      const dates = `${dayText(start)}/${dayText(reading.isEnding ? last + DAY_MS : last)}`
      const hours = new Map<number, ReadonlyMap<number, number>>()
      for (const [key, { lat, lon }] of centres) {
        onJob(`${dates} at ${lat}, ${lon}`, jobs++, spans.length * centres.size)
        const location = { latitude: lat, longitude: lon }
        const inputs = { variable: [asked.name], location, date: [dates], data_format: 'csv' }
        hours.set(key, parseSeries(await retrieve(store, DATASET, inputs), asked.field, { lat, lon }))
      }
      const all = Array.from(
        { length: (last + DAY_MS - start) / HOUR_MS },
        (_, n) => start + (n + Number(reading.isEnding)) * HOUR_MS,
      )
      const times = all.filter(ms => [...hours.values()].every(one => one.has(ms)))
      const meanAt = (own: readonly Cell[], ms: number) =>
        own.reduce((sum, cell) => sum + cell.weight * (hours.get(keyOf(cell))?.get(ms) ?? Number.NaN), 0)
      const values = valuesFor(areas)
      const series = cells.map(own => Float64Array.from(times, ms => meanAt(own, ms)))
      new Rows(values).add(reading, times, series)
      if (values.times.length > 0) await table.add({ ...head, values })
    }
  } finally {
    await table.save()
  }
  const gaps = days.filter(ms => ms + (delayDays + 1) * DAY_MS < nowMs && !table.has(dayText(ms)))
  if (gaps.length > 0) throw gapError(store.url, gaps.map(dayText), out)
  return table.finish(months)
}

/** The cells of ERA5, and what its files say about themselves. Values come from the store. */
function globe(variable: string, unit: string): Grid {
  const lats = Array.from({ length: 721 }, (_, n) => 90 - n / 4)
  const lons = Array.from({ length: 1440 }, (_, n) => n / 4 - 180)
  return {
    variable,
    unit,
    times: [],
    steps: 0,
    rows: lats.length,
    columns: lons.length,
    ...degreeAxes(lats, lons),
    metadata: { file: { GRIB_centre: 'ecmf' }, variable: {}, time: {}, bounds: null, isNoLeap: false },
    read: async () => new Float64Array(),
    close() {},
  }
}

/** The first and last day of each job. */
function spansOf(days: readonly number[]): readonly (readonly [number, number])[] {
  const spans: [number, number][] = []
  for (const day of days) {
    const span = spans.at(-1)
    if (span !== undefined && day - span[0] < DAYS_IN_JOB * DAY_MS) span[1] = day
    else spans.push([day, day])
  }
  return spans
}

/** A table such as `valid_time,tp,latitude,longitude`, alone or in an archive. An hour without a value is left out. */
function parseSeries(bytes: Uint8Array, field: string, centre: Place): ReadonlyMap<number, number> {
  const refuse = (problem: string) => inputError('source-refused', `the Climate Data Store's table ${problem}`)
  const [header = '', ...lines] = new TextDecoder().decode(unpacked(bytes)).trim().split(/\r?\n/)
  const needed = ['valid_time', field, 'latitude', 'longitude']
  const columns = needed.map(name => header.split(',').indexOf(name))
  if (columns.includes(-1)) throw refuse(`does not have the columns ${needed.join(', ')}`)
  const values = new Map<number, number>()
  for (const [n, line] of lines.entries()) {
    const fields = line.split(',')
    const [time = '', value = '', lat = '', lon = ''] = columns.map(at => fields[at])
    const ms = /^\d{4}-\d\d-\d\d[ T]\d\d:00:00$/.test(time) ? Date.parse(`${time.replace(' ', 'T')}Z`) : Number.NaN
    if (!Number.isFinite(ms + Number(value)) || values.has(ms)) throw refuse(`cannot be read in line ${n + 2}`)
    if (!(Math.hypot(Number(lat) - centre.lat, signedLongitude(Number(lon) - centre.lon)) < 0.001))
      throw refuse(`is of another cell than ${centre.lat}, ${centre.lon}`)
    if (value !== '') values.set(ms, Number(value))
  }
  return values
}

function unpacked(bytes: Uint8Array): Uint8Array {
  if (!isZip(bytes)) return bytes
  try {
    const [name, ...more] = zipNames(bytes).filter(one => one.endsWith('.csv'))
    const table = name === undefined || more.length > 0 ? null : zipReader(bytes)(name)
    if (table !== null) return table
  } catch (error) {
    throw refusalAsInputError(error)
  }
  throw inputError('source-refused', "the Climate Data Store's archive does not have exactly one table")
}
