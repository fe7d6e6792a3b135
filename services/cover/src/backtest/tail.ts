/** How bad the worst years are. */
export interface Tail {
  /** In percent: 95 is the loss that one year in 20 reaches. */
  level: number
  oneInYears: number
  /** Null if the history has fewer than `oneInYears` years. */
  valueAtRisk: bigint | null
  /** The mean of the worst 1 in `oneInYears` of all years. */
  expectedShortfall: bigint | null
}

/**
 * Value at risk and expected shortfall of yearly payouts as they were, without a fitted distribution. The shortfall takes the share of a
 * year that belongs to the tail, so it is never below the value at risk (Acerbi & Tasche 2002). Rounded down.
 */
export function tailAt(level: 95 | 99, payouts: readonly bigint[]): Tail {
  const oneInYears = 100 / (100 - level)
  const worst = [...payouts].sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))
  if (worst.length < oneInYears) return { level, oneInYears, valueAtRisk: null, expectedShortfall: null }
  // in hundredths of a year
  const tail = (100 - level) * worst.length
  let [left, sum] = [tail, 0n]
  for (const payout of worst) {
    const part = Math.min(left, 100)
    sum += BigInt(part) * payout
    left -= part
  }
  // the smallest payout that `level` percent of the years do not exceed
  const valueAtRisk = worst[Math.floor(tail / 100)] ?? 0n
  return { level, oneInYears, valueAtRisk, expectedShortfall: sum / BigInt(tail) }
}
