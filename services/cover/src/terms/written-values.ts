import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'

const refuse = (place: string, problem: string) => {
  const text = `${place} ${problem}`
  return inputError('bad-terms', `terms: ${text}`, { problems: [text] })
}

export interface Measure {
  number: string
  unit: string | null
}

/** `60 mm` or `6.4`; null for plain integers, which are in units of the last decimal, and for what is no number. */
function measureOf(value: unknown): Measure | null {
  const [, number = '', unit = null] =
    (typeof value === 'string' && /^(-?\d+(?:\.\d+)?)\s*([\p{L}°%].*)?$/u.exec(value.trim().replace('\u2212', '-'))) ||
    []
  return number.includes('.') || unit !== null ? { number, unit } : null
}

/** Index values as version 1 has them, and the unit they are in. */
export function readIndexValues(values: readonly unknown[], index: { decimals: unknown; unit: string | null }) {
  const { decimals } = index
  const measures = values.map(measureOf)
  const unit = index.unit ?? measures.find(measure => measure?.unit)?.unit ?? null
  if (typeof decimals !== 'number') return { xs: values, unit }
  const isMixed = decimals > 0 && measures.some(measure => measure !== null)
  const xs = values.map((value, i) => {
    const place = `formula.knots.${i}.x`
    const measure = measures[i]
    if (measure) return readMeasure(measure, { place, decimals, unit })
    if (typeof value !== 'string') return value
    if (!/^-?\d+$/.test(value)) throw refuse(place, `must be an index value such as "60 mm" or "6.4", not "${value}"`)
    // Beside "60 mm", "20" is surely not 2.0 mm.
    if (isMixed && Number(value) !== 0)
      throw refuse(place, `is "${value}" beside values with a unit or a point: write "${value}.0" if you mean ${value}`)
    return value
  })
  return { xs, unit }
}

const singular = (unit: string): string => unit.toLowerCase().replace(/(?<=\p{L}{3})s$/u, '')

/** Whether a word is the unit of an index: `day` is `days`, and `degree-day` is `°C`. */
export const namesUnit = (word: string, unit: string): boolean =>
  singular(word) === singular(unit) ||
  (unit === '%' && /^per ?cent$/i.test(word)) ||
  (unit.startsWith('°') && /^degree(?:[- ]day)?$/.test(singular(word)))

/** An index value in units of its last decimal. @throws NexusError `bad-terms` naming the place */
export function readMeasure(measure: Measure, index: { place: string; decimals: number; unit: string | null }): string {
  const { place, decimals, unit } = index
  if (measure.unit !== null && !namesUnit(measure.unit, unit ?? ''))
    throw refuse(
      place,
      unit === ''
        ? `is in "${measure.unit}", and the index has no unit: write the number alone`
        : `is in "${measure.unit}", the index is in ${unit}: convert it, and write "${unit}"`,
    )
  return scaled(measure.number, decimals, place)
}

/**
 * Up to here a payout is surely meant as a share of 1, 100, 1,000 or 10,000: of a cover of a trillion dollars, 10,000 parts in 10^18
 * are a cent.
 */
const MAX_MISTAKEN = 10_000

/** A payout in parts of 10^18; people write `50 %`. */
export function readPayout(text: string, place: string): string {
  const percentage = /^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim())?.[1]
  if (percentage !== undefined) return scaled(percentage, 16, place)
  if (!/^\d+$/.test(text)) throw refuse(place, `must be a share of the cover such as "50 %", not "${text}"`)
  if (Number(text) > 0 && Number(text) <= MAX_MISTAKEN)
    throw refuse(
      place,
      `is "${text}", which means ${text} in 10^18 parts of the cover: next to nothing. All of the cover is "100 %", or 1 followed by 18 zeros`,
    )
  return text
}

function scaled(number: string, decimals: number, place: string): string {
  try {
    return `${scaleDecimal(number, decimals)}`
  } catch (error) {
    throw error instanceof NexusError ? refuse(place, `cannot be read: ${error.message}`) : error
  }
}

/** A time of any zone in UTC. One without a zone, or that does not exist, is left for `parseTerms` to refuse. */
export function readTime(text: string): string {
  const [, day, time, sign, hours, minutes] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:Z|([+-])(\d\d):?(\d\d))$/.exec(text.trim()) ?? []
  if (day === undefined) return text
  const offset = Number(hours ?? 0) * 3600 + Number(minutes ?? 0) * 60
  try {
    return formatUtcSeconds(parseUtcSeconds(`${day}T${time}Z`) - (sign === '-' ? -offset : offset))
  } catch {
    return text
  }
}
