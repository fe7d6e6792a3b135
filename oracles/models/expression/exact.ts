/** Exact arithmetic, and the budget that bounds its cost. */
import { isDecimal, MOST_DECIMALS } from '../../shared/decimal.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'

interface Fraction {
  n: bigint
  /** Positive. */
  d: bigint
}

/** A `number` is a safe integer that counts ten-thousandths, or the infinite end of a range. Most data need no fraction. */
export type Exact = number | Fraction

export const ONE = 10_000
const BIG_ONE = 10_000n
const MAX_SAFE = BigInt(Number.MAX_SAFE_INTEGER)
const MAX_TERM = 1n << 2_048n
export const MAX_STEPS = 20_000_000

let stepsLeft = Infinity

/** Runs `work` with a fresh budget. Steps are counted, not timed, so every machine stops at the same one. */
export function withBudget<T>(work: () => T): T {
  stepsLeft = MAX_STEPS
  try {
    return work()
  } finally {
    stepsLeft = Infinity
  }
}

export function spend(steps: number): void {
  stepsLeft -= steps
  if (stepsLeft < 0)
    throw new Refusal(
      'too-costly',
      `the expression needs more than ${MAX_STEPS} steps: use fewer years or shorter windows`,
    )
}

export const isInfinite = (x: Exact): boolean => x === Infinity || x === -Infinity
const POWERS = Array.from({ length: MOST_DECIMALS + 1 }, (_, digits) => BigInt(`1${'0'.repeat(digits)}`))
/** @param digits at most 17 */
export const powerOfTen = (digits: number): bigint => POWERS[digits] ?? 0n
const widen = (x: Exact): Fraction => (typeof x === 'number' ? { n: BigInt(x), d: BIG_ONE } : x)
const sign = (x: Exact): number => compare(x, 0)
const magnitude = (n: bigint): bigint => (n < 0n ? -n : n)

/** @param d positive */
export function fraction(n: bigint, d: bigint): Exact {
  let [divisor, rest, steps] = [magnitude(n), d, 4]
  for (; rest !== 0n; steps++) [divisor, rest] = [rest, divisor % rest]
  spend(steps)
  const [top, bottom] = [n / divisor, d / divisor]
  if (magnitude(top) > MAX_TERM || bottom > MAX_TERM)
    throw new Refusal('too-costly', 'a fraction has more than 2048 bits: divide sums, not single values')
  const units = top * (BIG_ONE / bottom)
  return BIG_ONE % bottom === 0n && magnitude(units) <= MAX_SAFE ? Number(units) : { n: top, d: bottom }
}

export function parseExact(text: string): Exact {
  if (!isDecimal(text)) throw new Refusal('bad-decimal', `"${excerpt(text)}" is not a decimal number such as 6.4`)
  const [whole = '', decimals = ''] = text.split('.')
  if (whole.length <= 11 && decimals.length <= 4) return Number(whole + decimals.padEnd(4, '0'))
  return fraction(BigInt(whole + decimals), powerOfTen(decimals.length))
}

/** Ranges never add opposite infinities. */
export function add(a: Exact, b: Exact): Exact {
  if (typeof a === 'number' && typeof b === 'number' && Math.abs(a + b) <= Number.MAX_SAFE_INTEGER) return a + b
  if (isInfinite(a)) return a
  if (isInfinite(b)) return b
  const [x, y] = [widen(a), widen(b)]
  return fraction(x.n * y.d + y.n * x.d, x.d * y.d)
}

export const negate = (x: Exact): Exact => (typeof x === 'number' ? 0 - x : { n: -x.n, d: x.d })
export const subtract = (a: Exact, b: Exact): Exact => add(a, negate(b))

/** Zero times an infinite end is zero: the value itself is finite. */
export function multiply(a: Exact, b: Exact): Exact {
  if (a === 0 || b === 0) return 0
  if (typeof a === 'number' && typeof b === 'number' && Math.abs(a * b) <= Number.MAX_SAFE_INTEGER) {
    const units = Math.trunc((a * b) / ONE)
    if (units * ONE === a * b) return units
  }
  if (isInfinite(a) || isInfinite(b)) return sign(a) * sign(b) * Infinity
  const [x, y] = [widen(a), widen(b)]
  return fraction(x.n * y.n, x.d * y.d)
}

/** @param x not zero */
export function invert(x: Exact): Exact {
  if (isInfinite(x)) return 0
  if (typeof x === 'number' && (ONE * ONE) % x === 0) return (ONE * ONE) / x
  const { n, d } = widen(x)
  return n < 0n ? fraction(-d, -n) : fraction(d, n)
}

export function compare(a: Exact, b: Exact): number {
  if (typeof a === 'number' && typeof b === 'number') return a < b ? -1 : a > b ? 1 : 0
  if (a === Infinity || b === -Infinity) return 1
  if (a === -Infinity || b === Infinity) return -1
  const [x, y] = [widen(a), widen(b)]
  const difference = x.n * y.d - y.n * x.d
  return difference < 0n ? -1 : difference > 0n ? 1 : 0
}

export const isBelow = (a: Exact, b: Exact): boolean =>
  typeof a === 'number' && typeof b === 'number' ? a < b : compare(a, b) < 0
export const min = (a: Exact, b: Exact): Exact => (isBelow(b, a) ? b : a)
export const max = (a: Exact, b: Exact): Exact => (isBelow(a, b) ? b : a)

/** In units of 10^-decimals, half away from zero. Null for an infinite end. */
export function round(x: Exact, decimals: number): bigint | null {
  if (isInfinite(x)) return null
  const { n, d } = widen(x)
  const units = (2n * magnitude(n) * powerOfTen(decimals) + d) / (2n * d)
  return n < 0n ? -units : units
}
