/** The released `@nexus/cli/grid/quantity`. It goes by names alone; commands use `decideReading` in @nexus/cover. */
import type { Grid } from '@nexus/cover/grid/grid'
import { INTEGERS } from '@nexus/cover/grid/known-products'
import { inputError } from '@nexus/kit/errors'

/** The quantity of a variable, and the conversion of its unit to that of the table. */
export interface Quantity {
  /** Column of the table. */
  column: string
  /** Of the table's unit. */
  convert(value: number): number
  /** The way to make one value of a day from several. */
  daily: 'sum' | 'highest' | 'mean' | 'accumulated'
}

const same = (value: number) => value

/** Names of GeoTIFFs, and the quantities that they stand for. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/ndvi/i, 'ndvi'],
  [/(?<![a-z])evi(?![a-z])/i, 'evi'],
  [/soil|smap|(?<![a-z])(?:ssm|susm)(?![a-z])/i, 'soil_moisture'],
  [/t(?:emp|max|min|2m)|chirts/i, 'tmax'],
  [/chirps|chirp|rain|precip|prcp|rfe|tamsat|arc2|imerg|trmm|gpm|pr(?![a-z])/i, 'rain'],
]

/** The quantity of a GeoTIFF. @throws NexusError `which-variable` */
export function detectVariable(file: string, asked: string | null): string {
  const found = asked ?? NAMES.find(([pattern]) => pattern.test(file))?.[1]
  if (found !== undefined) return found
  throw inputError(
    'which-variable',
    `nothing in ${file} says what it measures: add \`variable\` with ${NAMES.map(([, name]) => name).join(', ')} or another name`,
  )
}

const RAIN_UNITS: readonly (readonly [RegExp, (hours: number) => number])[] = [
  [/^(?:integers|mm|mm ?\/ ?day|mm day-1|mm d-1|mm ?\/ ?d|kg m-2|kg m\*\*-2)?$/i, () => 1],
  [/^m(?: of water equivalent)?$/i, () => 1000],
  [/^(?:kg m-2 s-1|kg m\*\*-2 s\*\*-1|mm s-1|mm\/s)$/i, hours => hours * 3600],
  [/^(?:m s-1|m s\*\*-1)$/i, hours => hours * 3_600_000],
  [/^mm ?(?:\/ ?|per )m(?:on(?:th)?)?$/i, () => 1],
  [/^mm\/h(?:r|our)?$|^mm h(?:r)?-1$/i, hours => hours],
]

/**
 * Known products say their units; a GeoTIFF says none.
 * @param hours between two steps
 * @throws NexusError `unknown-unit`
 */
export function detectQuantity({ variable, unit }: Pick<Grid, 'variable' | 'unit'>, hours: number): Quantity {
  const plain = unit.trim()
  if (/^(?:t2m|mx2t|mn2t|tas(?:max|min)?|tmax|tmin|temp\w*|2m_temperature|air)$/i.test(variable)) {
    if (/^(?:k|kelvin)$/i.test(plain))
      return { column: 'tmax (°C)', convert: value => value - 273.15, daily: 'highest' }
    if (/^(?:°c|c|degc|deg c|celsius|degrees? celsius)?$/i.test(plain))
      return { column: 'tmax (°C)', convert: same, daily: 'highest' }
    throw inputError('unknown-unit', `${variable} has the unit "${plain}", expected K or °C`)
  }
  if (/^(?:precip\w*|tp|pr|prcp|rain\w*|rfe|total_precipitation\w*|value)$/i.test(variable)) {
    const factor = RAIN_UNITS.find(([pattern]) => pattern.test(plain))?.[1](hours)
    if (factor === undefined)
      throw inputError('unknown-unit', `${variable} has the unit "${plain}", which is not known as one of rain`)
    const isAccumulated = /^tp$/i.test(variable) && hours < 24
    return { column: 'rain (mm)', convert: value => value * factor, daily: isAccumulated ? 'accumulated' : 'sum' }
  }
  // of NASA's maps, 8460 means 0.846
  if (/^(?:ndvi|evi)$/i.test(variable))
    return { column: variable, convert: unit === INTEGERS ? value => value / 10_000 : same, daily: 'mean' }
  return {
    column: plain === '' || plain === INTEGERS ? variable : `${variable} (${plain})`,
    convert: same,
    daily: 'mean',
  }
}
