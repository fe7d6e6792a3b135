/** The losses of several places in the same simulated years. */
import type { PricingSettings } from './settings.ts'
import { createSimulator, isShifted, listSimulatedYears, type Risk, type SimulatedYear } from './simulate.ts'
import { returnLevel, sumNumbers, type Weighted } from './statistics.ts'

export interface Exposure {
  risk: Risk
  limit: number
  settings: PricingSettings
}

/** `value` is the loss of all places, in the unit of their limits. */
export type JointYear = SimulatedYear & Weighted

/** A year counts if most of the sum insured has a result. The other places then lose as these do. */
export function simulateTogether(exposures: readonly Exposure[]) {
  const limit = sumNumbers(exposures.map(one => one.limit))
  const known = new Map<number, { limit: number; weight: number }>()
  for (const one of exposures)
    for (const [year, weight] of one.risk.weights) {
      const total = known.get(year) ?? { limit: 0, weight: 0 }
      total.limit += one.limit
      total.weight += one.limit * weight
      known.set(year, total)
    }
  const past = [...known].flatMap(([year, total]) => (2 * total.limit > limit ? year : [])).sort((a, b) => a - b)
  const simulators = exposures.map(({ risk, settings }) => createSimulator(risk, settings))
  const simulated = exposures.flatMap(({ risk }, n) => (simulators[n] ? risk : []))
  const pairs = listSimulatedYears(past, simulated, exposures[0]?.settings.seed)
  const ownLosses = (pair: SimulatedYear) =>
    exposures.map((one, n) => {
      const paid = one.risk.payouts.get(pair.year)
      return paid === undefined ? null : one.limit * (simulators[n]?.(pair) ?? paid)
    })
  const years = pairs.map((pair): JointYear => {
    const total = known.get(pair.year) ?? { limit, weight: 0 }
    const value = (sumNumbers(ownLosses(pair).map(loss => loss ?? 0)) * limit) / total.limit
    return { ...pair, value, weight: total.weight / total.limit }
  })
  const lossesByPlace = (year: JointYear): number[] =>
    ownLosses(year).map((loss, n) => loss ?? (year.value * (exposures[n]?.limit ?? 0)) / limit)
  return {
    limit,
    pastYears: past.length,
    years,
    lossesByPlace,
    isShifted: exposures.every(({ risk }) => isShifted(risk)),
  }
}

/** Losses are shares of all limits together. */
export interface JointRisk {
  pastYears: number
  simulatedYears: number
  /** Only if they are shifted seasons. */
  isShifted?: true
  oneIn20: number
  oneIn200: number
  /** The mean of the worst 5 % of years. */
  expectedShortfall: number
}

/** `shares` is each place's part of the expected shortfall. Null for one place, or without common years. */
export function allocateWorstYears(exposures: readonly Exposure[]): { together: JointRisk; shares: number[] } | null {
  if (exposures.length < 2) return null
  const { limit, pastYears, years, lossesByPlace, ...joint } = simulateTogether(exposures)
  const weigh = (some: readonly Weighted[]) => sumNumbers(some.map(({ weight }) => weight))
  const tail = weigh(years) / 20
  if (tail === 0) return null
  const edge = returnLevel(years, 20)
  // Years exactly at the edge share the room that the worse ones leave.
  const atEdge = (tail - weigh(years.filter(one => one.value > edge))) / weigh(years.filter(one => one.value === edge))
  let parts = exposures.map(() => 0)
  for (const year of years.filter(({ value }) => value >= edge && value > 0)) {
    const weight = (year.weight * (year.value === edge ? Math.max(0, atEdge) : 1)) / tail
    parts = lossesByPlace(year).map((loss, n) => (parts[n] ?? 0) + weight * loss)
  }
  const shortfall = sumNumbers(parts)
  return {
    together: {
      pastYears,
      simulatedYears: years.length > pastYears ? years.length : 0,
      ...(joint.isShifted && { isShifted: true }),
      oneIn20: edge / limit,
      oneIn200: returnLevel(years, 200) / limit,
      expectedShortfall: shortfall / limit,
    },
    shares: parts.map(part => (shortfall === 0 ? 0 : part / shortfall)),
  }
}
