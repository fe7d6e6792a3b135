import { MAX_DECIMALS, METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { requireUnit, toSignedUnit } from '@nexus/evidence/stations/units'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { type Conversion, decimalsOf } from './amounts.ts'

/** Doubles hold all integers below this, and it is more than any meter counts, even in Wh or ml. */
const MAX_NUMBER = 1e15
const DIGITS = 15
const MAX_DIGITS = 18

/** As `convert`, for numbers of 64 bits: registers pass 2³². */
export function convertLarge(number: number, { scale, offset, missing }: Conversion): string | null {
  if (!(Math.abs(number) < MAX_NUMBER) || missing.includes(number)) return null
  const wholeDigits = Math.trunc(Math.abs(number)).toString().length
  const text = trimDecimal(number.toFixed(Math.min(MAX_DECIMALS, DIGITS - wholeDigits)))
  const decimals = Math.max(decimalsOf(text) + decimalsOf(scale), decimalsOf(offset))
  const product = scaleDecimal(text, decimalsOf(text)) * scaleDecimal(scale, decimals - decimalsOf(text))
  return unscaleDecimal(product + scaleDecimal(offset, decimals), decimals)
}

/** A converted value in the signed unit of its metric, with the decimals that a reading can hold. */
export function inUnitOfMetric(
  value: string | null,
  { metric, unit }: { metric: Metric; unit?: string | undefined },
): string | null {
  if (value === null) return null
  const signed = toSignedUnit(value, requireUnit(metric, unit ?? METRICS[metric].unit))
  const [whole = '', fraction = ''] = signed.split('.')
  // a reading holds 18 digits, and a large register needs no billionths
  const room = MAX_DIGITS - whole.replace('-', '').length
  if (room < 0) return null
  return fraction.length <= room ? signed : trimDecimal(`${whole}.${fraction.slice(0, room)}0`)
}

/** The number with the fewest digits that is the same in 32 bits: 12.3, where JavaScript has 12.300000190734863. */
export function shortestFloat(value: number): number {
  let digits = 1
  while (digits < 9 && Math.fround(Number(value.toPrecision(digits))) !== value) digits++
  return Number(value.toPrecision(digits))
}
