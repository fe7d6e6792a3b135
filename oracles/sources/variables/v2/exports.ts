/** The units, codes and flags of weather services' tables. `shared/intake/exports.ts` has their layouts, and the flags of rain. */
import { plainName } from '../../../shared/intake/dialect.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Row } from '../../series/rows.ts'
import { BY_DIGITS } from './units.ts'

interface Service {
  name: string
  /** Whether the table is one of its own. */
  fits(first: Row): boolean
  /** The columns that have each unit. */
  units: Readonly<Record<string, string>>
  missing?: readonly string[]
}

const has =
  (...names: string[]) =>
  (row: Row): boolean =>
    names.every(name => row.cell(name) !== null)

/** Six characters of the US Air Force and five of WBAN. The flags of GHCN have commas. */
export const isGsod = (row: Row): boolean =>
  has('frshtt')(row) ||
  /^[A-I]$/.test(row.cell('prcp_attributes') ?? '') ||
  (/^[\dA]\d{10}$/.test(row.cell('station') ?? '') && /\.\d\d$/.test(row.cell('prcp') ?? '.00'))

const NOAA: Service = {
  name: 'NOAA',
  fits: row => /^(?:GHCND:)?[A-Z]{2}[01CEMNRSW]00[\dA-Z]{6}$/.test(row.cell('station') ?? ''),
  units: { '°C': 'tmax tmin tavg tobs', 'm/s': 'awnd wsf2 wsf5 wsfg', mm: 'prcp evap' },
  missing: ['-9999'],
}
const NOAA_STANDARD: Readonly<Record<string, string>> = { '°C': '°F', 'm/s': 'mph', mm: 'in' }

const SERVICES: readonly Service[] = [
  {
    name: 'GSOD',
    fits: isGsod,
    units: { '°F': 'temp max min dewp', kn: 'wdsp mxspd gust', in: 'prcp sndp' },
    missing: ['9999.9', '999.9', '99.99'],
  },
  NOAA,
  {
    name: 'Meteostat',
    fits: row => ['wpgt', 'wspd_source', 'prcp_source'].some(name => has(name)(row)) || has('tavg', 'wspd')(row),
    units: { '°C': 'tavg tmin tmax temp dwpt', 'km/h': 'wspd wpgt', '%': 'rhum', hPa: 'pres', mm: 'prcp' },
  },
  {
    name: 'ECA&D',
    fits: ({ names }) => names.some(name => /^q_(?:t[xng]|f[gx]|hu|rr)$/i.test(name)),
    units: { '0.1°C': 'tx tn tg', '0.1m/s': 'fg fx', '%': 'hu', '0.1mm': 'rr' },
    missing: ['-9999'],
  },
  {
    name: 'KNMI',
    fits: has('stn', 'yyyymmdd'),
    units: { '0.1°C': 'tx tn tg t10n', '0.1m/s': 'fg fhx fhn fxx', '%': 'ug ux un', '0.1mm': 'ev24 rh rd' },
  },
  {
    name: 'DWD',
    fits: has('stations_id', 'mess_datum'),
    units: { '°C': 'txk tnk tmk tgk', 'm/s': 'fx fm', '%': 'upm', mm: 'rsk rs' },
    missing: ['-999'],
  },
  {
    name: 'Météo-France',
    fits: has('num_poste', 'aaaammjj'),
    units: { '°C': 'tx tn tm', 'm/s': 'ffm fxy fxi', '%': 'um ux un', mm: 'rr' },
  },
  { name: 'Environment Agency', fits: row => /-level-.*-m/.test(row.cell('measure') ?? ''), units: { m: 'value' } },
  { name: 'climate model', fits: () => true, units: { K: 'tas tasmax tasmin mx2t mn2t' } },
]

export interface ExportedColumn {
  name: string
  missing: readonly string[]
  /** @throws Refusal `ambiguous-unit` */
  unit(): string
}

/** Null unless a known service writes such a column. */
export function findExport(rows: readonly Row[], column: string): ExportedColumn | null {
  const [first] = rows
  if (first === undefined) return null
  const own = plainName(column)
  for (const service of SERVICES) {
    const [unit] = Object.entries(service.units).find(([, names]) => names.split(' ').includes(own)) ?? []
    if (unit === undefined || !service.fits(first)) continue
    return {
      name: `${service.name} export`,
      missing: service.missing ?? [],
      unit: () => (service === NOAA ? findNoaaUnit(rows, column, unit) + BY_DIGITS : unit),
    }
  }
  return null
}

/** No air was hotter, in °F. */
const MAX_FAHRENHEIT = 140
/** So many amounts that all lack a digit do not lack it by chance. */
const MIN_AMOUNTS = 10

/** NOAA writes metric units with one decimal, their tenths with none, or whole °F beside inches and mph with two decimals. */
function findNoaaUnit(rows: readonly Row[], column: string, metric: string): string {
  const cells = (names: string) => names.split(' ').flatMap(name => rows.flatMap(row => row.cell(name) || []))
  const [degrees, amounts] = [cells('tmax tmin tavg tobs'), cells('prcp awnd')]
  const hasFraction = (text: string) => /[.,]\d*[1-9]/.test(text)
  const standard = NOAA_STANDARD[metric] ?? ''
  if (degrees.some(hasFraction)) return metric
  if (amounts.some(text => /[.,]\d[1-9]$/.test(text))) return standard
  const areWhole = !amounts.some(hasFraction)
  const areMany = amounts.filter(text => Number(text) > 0).length >= MIN_AMOUNTS
  const areHigh =
    10 * degrees.filter(text => Number(text) > MAX_FAHRENHEIT && Number(text) < 999).length > degrees.length
  if (areWhole && (areMany || areHigh)) return `0.1${metric}`
  if (areMany && degrees.length === 0) return metric
  throw new Refusal(
    'ambiguous-unit',
    `NOAA export: ${excerpt(column)} can be in ${standard}, ${metric} or tenths of ${metric}; add unit=${standard}, unit=${metric} or unit=0.1${metric}`,
  )
}

/** The columns in which GHCN-Daily, ECA&D and Météo-France mark a value that failed their checks. */
export function findFailedTest(first: Row | undefined, column: string): ((row: Row) => boolean) | null {
  const marks = [
    [`${column}_attributes`, /^[^,]*, *[A-Z]/],
    [`q_${column}`, /^[19]$/],
    ...(first && has('num_poste')(first) ? [[`q${column}`, /^2$/] as const] : []),
  ] as const
  const mark = first && marks.find(([name]) => has(name)(first))
  return mark ? row => mark[1].test(row.cell(mark[0]) ?? '') : null
}
