/** A payout table with more knots than a contract holds. It is the last step of the index, which is then the share in per cent. */
import type { readParams } from '../../../shared/params.ts'
import { Refusal } from '../../../shared/refusal.ts'
import { compare, fraction, multiply, ONE, powerOfTen, round } from '../exact.ts'
import { formatPayout, type Knot, type Payout, readPayout, type ScaledRange, shareAt } from '../payout.ts'
import { DEFAULT_DECIMALS } from '../rule.ts'

export interface Table {
  payout: Payout
  /** Of the value that is looked up. */
  decimals: number
  unit: string
}

export const MAX_TABLE_KNOTS = 100

/** The formula that pays an index in per cent as it is. */
export const percentKnots = (decimals: number): readonly Knot[] => readPayout('0:0/0/0 100:1/1/1', decimals).knots

/** @throws Refusal */
export function readTable(
  read: ReturnType<typeof readParams>,
  payout: Payout | null,
  indexDecimals: number,
  unit: string,
): Table | null {
  const text = read.text('table', '')
  if (text === '') return null
  if (payout && formatPayout(payout.knots, 0) !== formatPayout(percentKnots(indexDecimals), 0))
    throw new Refusal('bad-param', 'with a table, payout must be "0:0/0/0 100:1/1/1"', { param: 'payout' })
  const decimals = read.integer('tableDecimals', { min: 0, max: 9, fallback: DEFAULT_DECIMALS })
  return { payout: readKnots('table', text, decimals), decimals, unit: read.text('tableUnit', unit) }
}

/** A back-test takes a long table as its payout. @throws Refusal */
export function readKnots(param: string, text: string, decimals: number): Payout {
  const refuse = () =>
    new Refusal(
      'bad-param',
      `${param} must be 1 to ${MAX_TABLE_KNOTS} ascending knots, such as "150:1/1/1 300:0/0/0"`,
      {
        param,
      },
    )
  const knots = text.split(' ', MAX_TABLE_KNOTS + 1).flatMap(item => {
    try {
      return readPayout(item, decimals).knots
    } catch (error) {
      throw error instanceof Refusal ? refuse() : error
    }
  })
  if (knots.length > MAX_TABLE_KNOTS || knots.some(({ x }, n) => x <= (knots[n - 1]?.x ?? x - 1n))) throw refuse()
  const corners = [...new Set(knots.flatMap(({ x }) => [x - 1n, x, x + 1n]))]
  return { knots, corners: corners.map(x => ({ x, share: shareAt({ knots }, x) })) }
}

/** The share in per cent, in units of its last decimal. It rounds up, because the contract rounds the amount down. */
export function lookUp({ payout }: Table, x: bigint, decimals: number): bigint {
  const percent = multiply(shareAt(payout, x), 100 * ONE)
  const nearest = round(percent, decimals) ?? 0n
  return compare(fraction(nearest, powerOfTen(decimals)), percent) < 0 ? nearest + 1n : nearest
}

/** The lowest and the highest share of a range. */
export function lookUpRange(table: Table, { low, high }: ScaledRange, decimals: number): ScaledRange {
  const inner = table.payout.corners.filter(({ x }) => (low === null || x > low) && (high === null || x < high))
  const shares = [low, high, ...inner.map(({ x }) => x)].flatMap(x => (x === null ? [] : lookUp(table, x, decimals)))
  shares.sort((a, b) => Number(a - b))
  return { low: shares[0] ?? null, high: shares.at(-1) ?? null }
}
