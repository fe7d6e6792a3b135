/** Makes one value of what three APIs say, or two of them. Values are in units of the index's last decimal. */
import { rescale, scale } from '../../shared/decimal.ts'
import { excerpt, Refusal } from '../../shared/refusal.ts'

const SPREAD = /^(\d{1,15}(?:\.\d{1,9})?)( %)?$/
const SPREAD_DECIMALS = 9

const sizeOf = (value: bigint): bigint => (value < 0n ? -value : value)

/** How far another value may lie from this one, rounded down. @param spread such as `0.5` or `1 %`. @throws Refusal */
export function spreadAt(spread: string, decimals: number, value: bigint): bigint {
  const [, number, percent] = SPREAD.exec(spread) ?? []
  if (number === undefined)
    throw new Refusal('bad-param', `spread must be such as 0.5 or 1 %, not "${excerpt(spread)}"`, { param: 'spread' })
  const base = percent ? sizeOf(value) : scale('100', decimals)
  return (scale(number, SPREAD_DECIMALS) * base) / scale('100', SPREAD_DECIMALS)
}

/** How much further apart two values are than the spread allows. A percentage is of the smaller size. @throws Refusal */
export const excessOf = (spread: string, decimals: number, a: bigint, b: bigint): bigint =>
  sizeOf(a - b) - spreadAt(spread, decimals, sizeOf(a) < sizeOf(b) ? a : b)

/** The middle one of three, or the mean of two, rounded half away from zero. */
export function medianOf(values: readonly bigint[]): bigint {
  const [low = 0n, next = 0n] = [...values].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  return values.length === 3 ? next : rescale(5n * (low + next), 1, 0)
}
