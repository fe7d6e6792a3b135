/** The loss of a year, and the cover's payout for it, in one unit. */
export interface HedgedYear {
  loss: number
  payout: number
}

/**
 * The share of the variance of yearly losses that payouts take away: 1 − Var(loss − payout) / Var(loss). Below 0, they add
 * to it. Null if all losses are the same.
 */
export function hedgingEffectiveness(years: readonly HedgedYear[]): number | null {
  const before = variance(years.map(({ loss }) => loss))
  return before === 0 ? null : 1 - variance(years.map(({ loss, payout }) => loss - payout)) / before
}

function variance(values: readonly number[]): number {
  const mean = meanOf(values)
  return meanOf(values.map(value => (value - mean) ** 2))
}

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length

/** How much people dislike risk, in utility x^(1 − R) / (1 − R). */
const RISK_AVERSION = 1.5

/**
 * The benefit of a cover as a share of the benefit of one that measures each loss without error: the Relative Insurance Benefit of B. Kenduiywo,
 * M. Carter, A. Ghosh and R. Hijmans (2021), doi:10.1371/journal.pone.0258215. The benefit is how much it raises the certain income that is worth
 * as much as the uncertain one. Both covers pay at most `limit` and cost what they pay on average. Below 0, people are worse off with the cover.
 * Null if a loss takes all of the income, or if there is nothing to gain.
 * @param income in a year without a loss
 */
export function relativeBenefit(years: readonly HedgedYear[], income: number, limit: number): number | null {
  const certainValue = (payoutOf: (year: HedgedYear) => number): number => {
    const premium = meanOf(years.map(payoutOf))
    const incomes = years.map(year => income - year.loss + payoutOf(year) - premium)
    if (incomes.some(one => one <= 0)) return Number.NaN
    return meanOf(incomes.map(one => one ** (1 - RISK_AVERSION))) ** (1 / (1 - RISK_AVERSION))
  }
  const none = certainValue(() => 0)
  const gain = certainValue(({ loss }) => Math.min(loss, limit)) - none
  const benefit = (certainValue(({ payout }) => payout) - none) / gain
  return gain > income * 1e-9 && Number.isFinite(benefit) ? benefit : null
}
