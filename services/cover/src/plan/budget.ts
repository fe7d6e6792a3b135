import { parseMoney } from '../backtest/money.ts'
import type { Plan } from './schema.ts'

/** The budgets of some phases together, in base units of a token that is worth one unit of their currency. */
export const totalBudgetAssets = (phases: Plan['phases'], tokenDecimals: number): bigint =>
  phases.reduce((sum, phase) => {
    const { assets, decimals } = parseMoney(phase.budget, 'budget')
    return sum + (assets * 10n ** BigInt(tokenDecimals)) / 10n ** BigInt(decimals)
  }, 0n)
