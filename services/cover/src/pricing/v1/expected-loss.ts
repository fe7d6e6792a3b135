/** From the past of each place to its expected loss. All losses are shares of the place's limit. */
import { type LossEstimate, summarise } from '../expected-loss.ts'
import type { PricingSettings } from '../settings.ts'
import { createSimulator, pairYears, type Risk } from '../simulate.ts'
import { clamp, MIN_PLACES, mean, meanByYear, returnLevel, variance, weightedMean } from '../statistics.ts'

export function estimateLosses(risks: readonly Risk[], settings: PricingSettings): LossEstimate[] {
  const places = risks.map(risk => estimateAlone(risk, settings))
  const count = places.length
  if (settings.neighbours === false || count < MIN_PLACES) return places.map(({ estimate }) => estimate)
  const means = places.map(({ estimate }) => estimate.simulated)
  const collective = weightedMean(places.map(({ estimate, years }) => ({ value: estimate.simulated, weight: years })))
  // Bühlmann's two variances. A year that is bad everywhere says nothing about how places differ, so it is taken out first.
  const common = meanByYear(risks.map(({ payouts }) => payouts))
  const departures = risks.map(({ payouts }) => [...payouts].map(([year, value]) => value - (common.get(year) ?? 0)))
  const within = (mean(departures.map(variance)) * count * (count - 3)) / (count - 1) ** 2
  const between = Math.max(0, variance(means) - within * mean(places.map(({ years }) => 1 / years)))
  const commonError = summarise(common, meanByYear(risks.map(({ weights }) => weights))).standardError
  return places.map(({ estimate, years }) => {
    const { simulated, standardError } = estimate
    const gap = collective - simulated
    const borrowed = within === 0 ? 0 : within / (within + years * between)
    // A place that really differs moves by one standard error at most.
    const credibility = 1 - Math.min(borrowed, standardError / Math.abs(gap))
    return {
      ...estimate,
      credibility,
      expectedLoss: clamp(simulated + (1 - credibility) * gap, 0, 1),
      standardError: Math.sqrt(credibility * standardError ** 2 + (1 - credibility) * commonError ** 2),
    }
  })
}

function estimateAlone(risk: Risk, settings: PricingSettings): { estimate: LossEstimate; years: number } {
  const { past, weighted, years, standardError } = summarise(risk.payouts, risk.weights)
  const simulate = createSimulator(risk, settings)
  const losses = simulate
    ? pairYears([...risk.payouts.keys()], settings.seed ?? 1).map(pair => ({
        value: simulate(pair),
        weight: risk.weights.get(pair.year) ?? 0,
      }))
    : past
  const simulated = weightedMean(losses)
  const estimate = {
    weighted,
    simulated,
    simulatedYears: simulate ? losses.length : 0,
    credibility: 1,
    expectedLoss: simulated,
    standardError,
    oneIn20: returnLevel(losses, 20),
    oneIn200: returnLevel(losses, 200),
  }
  return { estimate, years }
}
