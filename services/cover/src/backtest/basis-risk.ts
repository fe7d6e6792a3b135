import { max, min } from '../terms/covers/formula.ts'
import { type HedgedYear, hedgingEffectiveness, relativeBenefit } from './hedge.ts'
import type { Losses } from './losses.ts'
import type { YearResult } from './year-result.ts'

export interface LossComparison {
  /** Years with a loss in which the cover pays, and does not. */
  hits: readonly number[]
  misses: readonly number[]
  /** Years without a loss in which it pays. */
  falsePays: readonly number[]
  /** Years without a loss in which it pays nothing. */
  quiet: readonly number[]
  /** Years that have no index or whose loss is not known. */
  left: readonly number[]
  /** Null for marks. */
  amounts: LossAmounts | null
}

export interface LossAmounts {
  /** The loss in all compared years, and the part that the payouts cover: of each year at most its loss. */
  lost: bigint
  covered: bigint
  hedgingEffectiveness: number | null
  relativeBenefit: number | null
  /** In a year without a loss, as `relativeBenefit` takes it. */
  income: bigint
}

type Kind = Exclude<keyof LossComparison, 'amounts'>

/** Compares payouts with losses from the first to the last year that people name. A year between them without a row had no loss. */
export function compareLosses(years: readonly YearResult[], losses: Losses, limit: bigint): LossComparison {
  const named = [...losses.years.keys()]
  const found: Record<Kind, number[]> = { hits: [], misses: [], falsePays: [], quiet: [], left: [] }
  const amounts: { loss: bigint; paid: bigint }[] = []
  const results = new Map(years.map(({ year, payout }) => [year, payout]))
  for (let year = Math.min(...named); year <= Math.max(...named); year++) {
    const payout = results.get(year) ?? null
    const loss = losses.years.has(year) ? (losses.years.get(year) ?? null) : false
    if (payout === null || loss === null) {
      found.left.push(year)
      continue
    }
    const isPaid = payout.assets > 0n
    const isLoss = loss === true || (typeof loss === 'bigint' && loss > 0n)
    found[isLoss ? (isPaid ? 'hits' : 'misses') : isPaid ? 'falsePays' : 'quiet'].push(year)
    amounts.push({ loss: typeof loss === 'bigint' ? loss : 0n, paid: payout.assets })
  }
  return { ...found, amounts: losses.hasAmounts ? amountsOf(amounts, losses.income, limit) : null }
}

function amountsOf(years: readonly { loss: bigint; paid: bigint }[], said: bigint | null, limit: bigint): LossAmounts {
  const sum = (amounts: readonly bigint[]) => amounts.reduce((total, amount) => total + amount, 0n)
  const income = said ?? 2n * years.map(({ loss }) => loss).reduce(max, 0n)
  const hedged = years.map(({ loss, paid }): HedgedYear => ({ loss: Number(loss), payout: Number(paid) }))
  return {
    lost: sum(years.map(({ loss }) => loss)),
    covered: sum(years.map(({ loss, paid }) => min(paid, loss))),
    hedgingEffectiveness: hedgingEffectiveness(hedged),
    relativeBenefit: relativeBenefit(hedged, Number(income), Number(limit)),
    income,
  }
}
