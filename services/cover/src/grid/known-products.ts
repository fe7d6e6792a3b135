/** The products whose files are read without a question, and what their publishers say that the values mean. */
import { basename } from 'node:path'
import { cellSize, type Grid } from './grid.ts'
import type { GridTimeStep } from './steps.ts'

/** What a value stands for. */
export const MEANINGS = {
  total: 'the total of the step that begins at its time',
  ending: 'the total of the step that ends at its time, as in hourly ERA5',
  'since-midnight': 'the total since 00:00 UTC, as in ERA5-Land',
  'per-day': "a mean amount a day, as in ERA5's monthly means",
  'per-hour': "a mean amount an hour, as in ERA5's daily means",
  max: 'the highest',
  min: 'the lowest',
  mean: 'the mean',
} as const
export type Meaning = keyof typeof MEANINGS

/** The unit of a GeoTIFF that has whole numbers, and states neither a unit nor a scale. */
export const INTEGERS = 'integers'

export interface KnownProduct {
  name: string
  version?: string
  /** For a file that states none. */
  unit?: string
  /** For a file of a single time. */
  step?: GridTimeStep
  /** Null: its files of this step can mean several things. Absent: they say it themselves. */
  meaning?(step: GridTimeStep, isAmount: boolean): Meaning | null
}

interface Facts {
  grid: Grid
  name: string
  /** The file's name and title. */
  label: string
  /** A global attribute. */
  said(key: string): string
}

const PRODUCTS: readonly ((facts: Facts) => KnownProduct | null)[] = [
  ({ label }) => {
    if (!/chirps(?![-_ .]?gefs)/i.test(label)) return null
    const [, number] = /chirps[-_ ]?(?:v|version )?(\d(?:\.\d)?)(?!\d)/i.exec(label) ?? []
    // the days of a pentad are split in two ways, and preliminary maps have few gauges
    const kinds = ['rnl', 'sat', 'prelim'].filter(kind => new RegExp(`(?<![a-z])${kind}(?![a-z])`, 'i').test(label))
    const version = number && [number.includes('.') ? number : `${number}.0`, ...kinds].join('-')
    return { name: 'CHIRPS', ...(version && { version }), unit: 'mm' }
  },
  ({ label }) => (/chirts/i.test(label) ? { name: /era5/i.test(label) ? 'CHIRTS-ERA5' : 'CHIRTS', unit: '°C' } : null),
  facts => ecmwf(facts, 'ERA5-Land', 0.1),
  facts => ecmwf(facts, 'ERA5', 0.25),
  ({ label, grid }) => {
    const [name, version] = /(?:M[OY]D|VNP)13[A-Z]\d(?:\.(0\d\d))?/.exec(label.toUpperCase()) ?? []
    if (name === undefined && !/M[OY]D13/i.test(label)) return null
    const product = name?.slice(0, 7) ?? 'MOD13'
    return { name: product, ...(version && { version }), ...(grid.unit === INTEGERS && { unit: '0.0001' }) }
  },
  ({ label }) => (/smap/i.test(label) ? { name: 'SMAP' } : null),
  ({ said }) => (/TRMM_3B42_Daily/.test(said('title')) ? { name: 'TRMM-3B42', step: { kind: 'day' } } : null),
]

/** Null for any other product. */
export function findProduct(grid: Grid, file: string): KnownProduct | null {
  const said = (key: string) => `${grid.metadata?.file[key] ?? ''}`
  const name = basename(file)
  const facts = { grid, name, label: `${name} ${said('title')}`, said }
  return PRODUCTS.map(product => product(facts)).find(found => found !== null) ?? null
}

export const isFromEcmwf = ({ metadata }: Grid): boolean =>
  metadata?.file['GRIB_centre'] === 'ecmf' ||
  metadata?.variable['GRIB_paramId'] !== undefined ||
  /grib_to_netcdf/.test(`${metadata?.file['history']}`)

/** The Climate Data Store counts time so. A tool that makes days or months writes another unit, or names itself in the history. */
const STORE_TIME = /^(?:seconds since 1970-01-01|hours since 1900-01-01)/
const TOOLS = /\b(?:cdo|ncra|ncea|nces|ncap2?)\b/
const DAILY_STATISTICS: Readonly<Record<string, readonly [amount: Meaning | null, state: Meaning | null]>> = {
  sum: ['total', null],
  mean: ['per-hour', 'mean'],
  max: [null, 'max'],
  min: [null, 'min'],
}

/**
 * By ECMWF's "Conversion table for accumulated variables". The files of ERA5 and ERA5-Land have the same attributes, and differ in the size of
 * their cells. Daily statistics say only in the file's name whether they are sums or means.
 */
function ecmwf({ grid, name, said }: Facts, product: 'ERA5' | 'ERA5-Land', degrees: number): KnownProduct | null {
  const { variable = {}, time = {} } = grid.metadata ?? {}
  const size = cellSize(grid) ?? Number(variable['GRIB_jDirectionIncrementInDegrees'])
  if (!isFromEcmwf(grid) || !(Math.abs(size / degrees - 1) < 0.01)) return null
  const isLand = product === 'ERA5-Land'
  const history = said('history')
  const isUntouched = STORE_TIME.test(`${time['units']}`) && time['time_shift'] === undefined && !TOOLS.test(history)
  const isMonthlyMean = /\bmoda\b/.test(history) || /^avg[ai]d$/.test(`${variable['GRIB_stepType']}`)
  const statistic = DAILY_STATISTICS[/daily[-_](sum|mean|max|min)/i.exec(name)?.[1]?.toLowerCase() ?? '']
  const step: GridTimeStep | null = isMonthlyMean ? { kind: 'month' } : statistic ? { kind: 'day' } : null
  return {
    name: product,
    ...(step && { step }),
    meaning({ kind, ...length }, isAmount) {
      if (kind === 'month') {
        // the store's older files do not name their stream
        const isMean = isMonthlyMean ? !TOOLS.test(history) : isUntouched && /grib_to_netcdf/.test(history)
        return isMean ? (isAmount ? 'per-day' : 'mean') : null
      }
      if (kind === 'day' && !isAmount) return statistic?.[1] ?? null
      if (kind === 'day' && !isLand) return statistic?.[0] ?? null
      if (!isAmount) return null
      if (kind === 'day') return isUntouched && statistic === undefined ? 'since-midnight' : null
      if (!('hours' in length)) return null
      // every sixth hour of ERA5 has the rain of that hour only
      return isLand ? 'since-midnight' : length.hours === 1 ? 'ending' : null
    },
  }
}

/** Names of GeoTIFFs, and the variables that they stand for. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/ndvi/i, 'ndvi'],
  [/(?<![a-z])evi(?![a-z])/i, 'evi'],
  [/soil|smap|(?<![a-z])(?:ssm|susm)(?![a-z])/i, 'soil_moisture'],
  [/t(?:as|emp(?:erature)?)?[-_]?max|mx2t/i, 'tmax'],
  [/t(?:as|emp(?:erature)?)?[-_]?min|mn2t/i, 'tmin'],
  [/t(?:emp(?:erature)?)?[-_]?(?:mean|avg)/i, 'tmean'],
  [/temp|t2m|chirts/i, 'temperature'],
  [/chirp|rain|precip|prcp|rfe|tamsat|arc2|imerg|trmm|gpm|pr(?![a-z])/i, 'rain'],
]

export const variableInName = (name: string): string | null =>
  NAMES.find(([pattern]) => pattern.test(name))?.[1] ?? null
export const NAMED_VARIABLES = NAMES.map(([, name]) => name)

/** Maps of these products are exported in metres, in tenths of a millimetre, or as a rate. */
export const hasOtherRainUnits = (name: string): boolean =>
  /era5|ecmwf|imerg|gpm|trmm|gsmap|cmorph|merra|[gf]ldas|cmip|rate|3b-?(?:mo|day|hhr|4[23])/i.test(name)
