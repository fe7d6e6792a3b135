/** Chooses the codes for a missing value that a new feed's specification lists, so that all operators read them alike. */
import type { Observation } from '@nexus/kit/observation'
import { refuseCodes } from '../../../oracles/shared/guards/codes.ts'
import type { AddressEntry } from './schema.ts'

const USUAL_CODES = [
  ...['-99', '-99.9', '-99.99', '-999', '-999.9', '-999.99', '-7777', '-8888', '-9999', '-9999.9', '-32767', '-32768'],
  ...['-99999', '-999999', '999', '999.9', '9999', '9999.9', '32767', '65535', '99999', '999999'],
]
/** Dividing by a factor leaves noise beyond these digits. */
const EXACT_DIGITS = 12

/**
 * The usual codes that lie far from all other numbers of an API's history. A code within a bound that the entry states is a value.
 * @param history its rows, after any factor. Codes are as the API writes them
 */
export function listFarCodes({ min, max, settings }: AddressEntry, history: readonly Observation[]): string[] {
  const factor = Number(settings?.['factor'] ?? 1)
  const written = history.flatMap(({ value }) =>
    value === null ? [] : `${Number((Number(value) / factor).toPrecision(EXACT_DIGITS))}`,
  )
  const far = new Set<string>()
  refuseCodes(
    [...written, ...USUAL_CODES].map(number => ({ number, line: 0 })),
    code => {
      far.add(code)
      return null
    },
  )
  const isAllowed = (value: number) =>
    (value < 0 ? min : max) !== undefined && value >= Number(min ?? -Infinity) && value <= Number(max ?? Infinity)
  return USUAL_CODES.filter(code => far.has(code) && !isAllowed(Number(code) * factor))
}
