/** From the past of one place to its expected loss. All losses are shares of its limit. */
import type { PricingSettings } from './settings.ts'
import { createPayer, createSimulator, isShifted, listSimulatedYears, type Risk, type RiskPhase } from './simulate.ts'
import { clamp, returnLevel, sumNumbers, type Weighted, weightedMean, type Yearly } from './statistics.ts'
import { weighYears } from './weights.ts'

export interface LossEstimate {
  /** The mean of the weighted past years, and of those simulated from the place's own weather. */
  weighted: number
  simulated: number
  /** 0 if the index allows no simulation. */
  simulatedYears: number
  /** Only if the simulated years are the past ones with their storm tracks shifted. */
  isShifted?: true
  /** The weight of the place's own years. The rest goes to the weather of its region. */
  credibility: number
  expectedLoss: number
  standardError: number
  oneIn20: number
  oneIn200: number
}

type Sample = Pick<Risk, 'phases' | 'combination' | 'weights'>

export function simulateLosses(risk: Sample, settings: PricingSettings): Weighted[] {
  const years = [...risk.weights.keys()]
  const simulate = createSimulator(risk, settings)
  const pay = simulate ?? createPayer(risk)
  const pairs = listSimulatedYears(years, simulate ? [risk] : [], settings.seed)
  return pairs.map(pair => ({ value: pay(pair), weight: risk.weights.get(pair.year) ?? 0 }))
}

/**
 * Phases are simulated together in the years that they share. Each must still cost what it costs alone, in all its years and with its own
 * weights: otherwise a further phase with a short record could lower the price.
 */
function findExpectedLoss(risk: Risk, settings: PricingSettings): number {
  const { phases, weights, halfLifeYears, combination } = risk
  const together = weightedMean(simulateLosses(risk, settings))
  if (phases.every(one => one.indexes.size === weights.size && (one.halfLifeYears ?? null) === halfLifeYears))
    return together
  const cost = (phase: RiskPhase, years: Yearly) =>
    weightedMean(simulateLosses({ phases: [phase], combination, weights: years }, settings)) || 0
  const alone = phases.map(one => cost(one, weighYears([...one.indexes.keys()], settings, one.halfLifeYears ?? null)))
  const shared = sumNumbers(phases.map(one => cost(one, weights)))
  if (combination === 'smallest') return shared === 0 ? 0 : Math.min((together * sumNumbers(alone)) / shared, ...alone)
  return clamp(sumNumbers(alone) * (shared === 0 ? 1 : together / shared), Math.max(...alone), 1)
}

/** What a premium needs. */
export const estimateLoss = (risk: Risk, settings: PricingSettings) => ({
  expectedLoss: findExpectedLoss(risk, settings),
  standardError: summarise(risk.payouts, risk.weights).standardError,
})

/** With the steps that led to the estimate, and the rare losses. */
export function explainLoss(
  risk: Risk,
  estimate: ReturnType<typeof estimateLoss>,
  losses: readonly Weighted[],
  settings: PricingSettings,
): LossEstimate {
  const { phases, payouts, weights } = risk
  const borrowed = weightedMean(phases.map(one => ({ value: one.borrowed?.share ?? 0, weight: one.shareOfLimit })))
  const alone = { ...risk, phases: phases.map(({ borrowed: _, ...phase }) => phase) }
  return {
    weighted: summarise(payouts, weights).weighted,
    simulated: borrowed > 0 ? findExpectedLoss(alone, settings) : estimate.expectedLoss,
    simulatedYears: losses.length > payouts.size ? losses.length : 0,
    ...(isShifted(risk) && { isShifted: true }),
    credibility: 1 - borrowed,
    ...estimate,
    oneIn20: returnLevel(losses, 20),
    oneIn200: returnLevel(losses, 200),
  }
}

export function summarise(payouts: Yearly, weights: Yearly) {
  const past = [...payouts].map(([year, value]) => ({ value, weight: weights.get(year) ?? 0 }))
  const weighted = weightedMean(past)
  // Unequal weights are worth fewer years.
  const years = sumNumbers(past.map(({ weight }) => weight)) ** 2 / sumNumbers(past.map(({ weight }) => weight ** 2))
  const spread = weightedMean(past.map(({ value, weight }) => ({ value: (value - weighted) ** 2, weight })))
  // One year that nobody has seen yet counts too, so a layer that never paid is not certain to be free.
  const unseen = Math.max(weighted, 1 - weighted) ** 2 / (years + 1)
  return { past, weighted, years, standardError: Math.sqrt((spread + unseen) / (years + 1)) }
}
