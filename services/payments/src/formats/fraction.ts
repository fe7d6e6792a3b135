/** An exact quotient. The denominator is positive. */
export interface Fraction {
  numerator: bigint
  denominator: bigint
}

export const whole = (numerator: bigint): Fraction => ({ numerator, denominator: 1n })

export function add(a: Fraction, b: Fraction): Fraction {
  if (a.denominator === b.denominator) return { numerator: a.numerator + b.numerator, denominator: a.denominator }
  return {
    numerator: a.numerator * b.denominator + b.numerator * a.denominator,
    denominator: a.denominator * b.denominator,
  }
}

/** Negative, zero or positive, as `a` is less than, equal to or more than `b`. */
export const compare = (a: Fraction, b: Fraction): bigint => a.numerator * b.denominator - b.numerator * a.denominator

/** For values that are not negative. */
export const roundHalfUp = ({ numerator, denominator }: Fraction): bigint =>
  (2n * numerator + denominator) / (2n * denominator)
