/** The exponential function in whole numbers, so that every machine gets the same digits and a larger argument never gets less. */
import { compare, type Exact, fraction, max, min, ONE, powerOfTen, round, spend } from '../exact.ts'
import { fromRanges, isKnown, known, rangeAt, type Values } from '../ranges.ts'

/** The argument and the result are both rounded to so many decimals. */
const DECIMALS = 12
const UNIT = powerOfTen(DECIMALS)
/** Below it, the result rounds to 0. */
const MIN_ARGUMENT = -29 * ONE
/** Above it, the result is unknown: it is only at least that of this argument. */
const MAX_ARGUMENT = 100 * ONE

/** The result has up to 185 bits, and each squaring loses one. */
const BITS = 256n
const SQUARINGS = 12n

/** e^x is (e^(x / 4096))^4096, whose base is the sum of its Taylor series. */
function power(x: Exact): Exact {
  spend(30)
  const units = round(min(max(x, MIN_ARGUMENT), MAX_ARGUMENT), DECIMALS) ?? 0n
  let [sum, term] = [0n, 1n << BITS]
  for (let n = 1n; term !== 0n; n++) {
    sum += term
    term = (term * units) / ((n * UNIT) << SQUARINGS)
  }
  for (let n = 0n; n < SQUARINGS; n++) sum = (sum * sum) >> BITS
  return fraction((sum * UNIT + (1n << (BITS - 1n))) >> BITS, UNIT)
}

const isTooLarge = (x: Exact): boolean => compare(x, MAX_ARGUMENT) > 0

export function exp(x: Values): Values {
  if (isKnown(x) && !x.low.some(isTooLarge)) return known(x.low.map(power))
  return fromRanges(
    x.low.map((_, n) => {
      const { low, high } = rangeAt(x, n)
      const lowest = power(low)
      return { low: lowest, high: isTooLarge(high) ? Infinity : compare(low, high) === 0 ? lowest : power(high) }
    }),
  )
}
