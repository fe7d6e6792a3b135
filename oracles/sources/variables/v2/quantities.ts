/** What the usual variables measure, what can be measured of that, and what people call their columns. */

export interface Quantity {
  unit: string
  /** Just beyond the world's records. A level can count from the sea. */
  min?: string
  max?: string
}

export const QUANTITIES: ReadonlyMap<string, Quantity> = new Map<string, Quantity>([
  ['rain', { unit: 'mm', min: '0' }],
  ['temperature', { unit: '°C', min: '-90', max: '60' }],
  ['wind', { unit: 'm/s', min: '0', max: '120' }],
  ['humidity', { unit: '%', min: '0', max: '100' }],
  ['level', { unit: 'm', min: '-100', max: '6000' }],
  ['ndvi', { unit: '', min: '-1', max: '1' }],
])

/** Hygrometers overshoot in fog. Up to this reading, the air is saturated. */
export const MAX_SATURATED = 103

/** Any other quantity is stated in the feed. */
export const defaultQuantity = (variable: string): string =>
  ['tmax', 'tmin', 'tmean'].includes(variable) ? 'temperature' : variable

const temperature = (codes: string, word: string): RegExp =>
  new RegExp(
    `^(?:${codes}|(?:${word}) ?(?:air )?temp(?:erature)?|(?:t|t2m|(?:air )?temp(?:erature)?(?: 2m)?) ?(?:${word}))$`,
  )

/** In small letters, with blanks between the words, and without a unit. */
export const COLUMN_NAMES: ReadonlyMap<string, RegExp> = new Map([
  ['tmax', temperature('txk?|tasmax|mx2t', 'max|maximum')],
  ['tmin', temperature('tnk?|tasmin|mn2t', 'min|minimum')],
  ['tmean', temperature('tg|tmk|tas', 'mean|avg|average')],
  ['wind', /^(?:wind ?speed|wspd|wdsp|awnd)$/],
  ['humidity', /^(?:relative humidity|rhum|rh2m)$/],
  [
    'level',
    /^(?:value|(?:\d+ )?00065(?: 00001)?|wasserstand|pegel|(?:(?:river|water|max(?:imum)?|daily|highest) )*(?:level|stage)|gau?ge height)$/,
  ],
])
