import { roundHalfAway } from '../../shared/decimal.ts'
import { fitGamma, standardise } from '../spi/distribution.ts'
import { compare, type Exact, fraction, max, parseExact, powerOfTen, round, spend } from './exact.ts'
import type { Range } from './ranges.ts'

const DECIMALS = 9
const LIMITS: Range = { low: parseExact('-3.09'), high: parseExact('3.09') }

/**
 * The Standardized Precipitation Index of a total. It rises with the total, but not with the years of its calibration: so a gap in one of
 * them leaves it unknown, unless such years may be left out and four in five remain.
 */
export function spi(total: Range, calibration: readonly Range[], skipsYears: boolean): Range {
  spend(10_000)
  const sample = calibration.flatMap(({ low, high }) => (compare(low, high) === 0 ? (round(low, DECIMALS) ?? []) : []))
  const isEnough = 5 * sample.length >= (skipsYears ? 4 : 5) * calibration.length
  const fit = isEnough ? fitGamma(sample, DECIMALS) : null
  if (fit === null) return LIMITS
  const standardised = (x: Exact): Exact => {
    const units = round(max(x, 0), DECIMALS)
    if (units === null) return LIMITS.high
    return fraction(roundHalfAway(standardise(fit, units, DECIMALS), DECIMALS), powerOfTen(DECIMALS))
  }
  return { low: standardised(total.low), high: standardised(total.high) }
}
