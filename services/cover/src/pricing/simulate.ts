/**
 * Simulated years, by a smoothed bootstrap. Each is a past year whose indexes are nudged by the anomalies of a second past year. That keeps
 * the mean, the variance and the dependence of phases and places, and it reaches beyond the worst year on record. A cover on
 * storm tracks has shifted seasons instead.
 */

import type { Formula } from '@nexus/kit/formula'
import type { CoverLimits } from '../terms/covers/formula.ts'
import type { PricingSettings } from './settings.ts'
import { evenFraction, mean, variance, type Yearly } from './statistics.ts'
import { LATITUDE_SHIFTS } from './track-shifts.ts'

/** One place's cover, with its past in the climate of the cover's year. */
export interface Risk {
  /** As shares of the limit. */
  payouts: Yearly
  /** Of the same years. Their mean is 1. */
  weights: Yearly
  halfLifeYears: number | null
  combination: CoverLimits['combination']
  phases: readonly RiskPhase[]
}

export interface RiskPhase {
  formula: Formula
  shareOfLimit: number
  indexes: Yearly
  halfLifeYears?: number | null
  /** See `hasPointMass`. Such an index is not nudged. */
  hasPointMass?: boolean
  /** This share of the simulated years takes its index from the places of the region, among which this one has `position`. */
  borrowed?: { share: number; region: readonly Yearly[]; position: number }
  /** Only on storm tracks: the indexes for each of `LATITUDE_SHIFTS`. Such an index is neither nudged nor borrowed. */
  shifted?: readonly Yearly[]
}

export interface SimulatedYear {
  year: number
  partner: number
  /** The position of its shift in `LATITUDE_SHIFTS`. */
  shift?: number
}

const MAX_PARTNERS = 64
const MIN_YEARS = 10

/** All pairs of years. In a long history the seed picks the distances between partners, so every year still counts equally often. */
export function pairYears(years: readonly number[], seed: number): SimulatedYear[] {
  const distances = years.map((_, n) => n)
  for (let state = seed; distances.length > MAX_PARTNERS;) {
    state = (state * 48_271) % 2_147_483_647
    distances.splice(state % distances.length, 1)
  }
  const pairs: SimulatedYear[] = []
  for (const [n, year] of years.entries())
    for (const distance of distances) pairs.push({ year, partner: years[(n + distance) % years.length] ?? year })
  return pairs
}

export const isShifted = ({ phases }: Pick<Risk, 'phases'>): boolean => phases.some(({ shifted }) => shifted)

/** The years to simulate for risks that share them. `simulated` are those risks that have a simulator. */
export function listSimulatedYears(
  years: readonly number[],
  simulated: readonly Pick<Risk, 'phases'>[],
  seed = 1,
): SimulatedYear[] {
  if (simulated.length === 0) return years.map(year => ({ year, partner: year }))
  if (simulated.every(isShifted))
    return years.flatMap(year => LATITUDE_SHIFTS.map((_, shift) => ({ year, partner: year, shift })))
  const pairs = pairYears(years, seed)
  // Beside other covers, those on tracks take their shifts in turn.
  return simulated.some(isShifted) ? pairs.map((pair, n) => ({ ...pair, shift: n % LATITUDE_SHIFTS.length })) : pairs
}

/** The index of a simulated year. Undefined: that of its past year stands. */
type Draw = (pair: SimulatedYear) => number | undefined

/** Gives the payout of a simulated year, as a share of the limit. Null if no index of this risk is nudged, borrowed or shifted. */
export function createSimulator(
  risk: Pick<Risk, 'phases' | 'combination'>,
  { simulate = true }: PricingSettings,
): ((pair: SimulatedYear) => number) | null {
  const draws = risk.phases.map(phase => createDraw(phase, simulate && !phase.hasPointMass ? findNudge : () => null))
  return draws.every(draw => draw === null) ? null : createPayer(risk, draws)
}

function createDraw({ indexes, borrowed, shifted }: RiskPhase, toNudge: (indexes: Yearly) => Draw | null): Draw | null {
  if (shifted) return ({ year, shift }) => (shift === undefined ? undefined : shifted[shift]?.get(year))
  const own = toNudge(indexes)
  if (!borrowed) return own
  const { share, region, position } = borrowed
  const others = region.map(toNudge)
  return pair => {
    const { year, partner } = pair
    if (evenFraction(367 * year + partner) >= share) return own?.(pair)
    // All places pass their weather on in a circle, so the region's year stays as bad as it was.
    const lender = (position + year + partner) % region.length
    return others[lender]?.(pair) ?? region[lender]?.get(year) ?? own?.(pair)
  }
}

/** Each neighbour asks for the same ones. */
const knownNudges = new WeakMap<Yearly, Draw | null>()

function findNudge(indexes: Yearly): Draw | null {
  if (!knownNudges.has(indexes)) knownNudges.set(indexes, createNudge(indexes))
  return knownNudges.get(indexes) ?? null
}

/** A phase whose premium returns earns nothing, so that year must not lower the price: it counts at the phase's mean payout. */
export function createPayer(
  { phases, combination }: Pick<Risk, 'phases' | 'combination'>,
  nudges: readonly (Draw | null)[] = [],
): (pair: SimulatedYear) => number {
  const parts = phases.map((phase, n) => {
    const curve = toCurve(phase.formula)
    const meanShare = phase.indexes.size === 0 ? 0 : mean([...phase.indexes.values()].map(curve))
    return { phase, nudge: nudges[n], curve, meanShare }
  })
  const combine = { sum: (a: number, b: number) => a + b, largest: Math.max, smallest: Math.min }[combination]
  return pair => {
    let total = combination === 'smallest' ? 1 : 0
    for (const { phase, nudge, curve, meanShare } of parts) {
      const index = nudge?.(pair) ?? phase.indexes.get(pair.year)
      total = combine(total, phase.shareOfLimit * (index === undefined ? meanShare : curve(index)))
    }
    return Math.min(1, total)
  }
}

/** An index such as a number of storms often has the same value. A nudge would invent events. */
export function canSmooth(indexes: Yearly): boolean {
  const sorted = [...indexes.values()].sort((a, b) => a - b)
  const quarter = Math.floor(sorted.length / 4)
  return sorted.length >= MIN_YEARS && sorted.every((value, n) => value !== sorted[n + quarter])
}

const NEAREST_YEARS = 5
const MAX_TIE_CHANCE = 1e-6

/**
 * Whether more years share one value than rounding explains, as at a cap or a class of storms. Nudges would take half of them off a
 * step there. 0 does not count: it is the usual floor of a deficit or of degree days.
 */
export function hasPointMass(indexes: Yearly): boolean {
  const all = [...indexes.values()]
  return [...Map.groupBy(all, value => value)].some(([value, { length: ties }]) => {
    if (value === 0 || ties < 3) return false
    const distances = all.map(other => Math.abs(other - value)).sort((a, b) => a - b)
    const reach = distances[ties + NEAREST_YEARS - 1]
    if (reach === undefined) return false
    // Poisson's chance of so many ties, with as many years for each value as lie nearby.
    const expected = (NEAREST_YEARS * findStep(indexes)) / reach
    let chance = all.length
    for (let n = 1; n < ties; n++) chance *= expected / n
    return chance < MAX_TIE_CHANCE
  })
}

/** Whole days stay whole, which matters at a step of the payout. */
export const findStep = (indexes: Yearly): number => [...indexes.values()].reduce(commonDivisor)

function createNudge(indexes: Yearly): Draw | null {
  if (!canSmooth(indexes)) return null
  const sorted = [...indexes.values()].sort((a, b) => a - b)
  const count = sorted.length
  const quarter = Math.floor(count / 4)
  // Rain is skewed, and its cube root is nearly symmetric.
  const isRoot = sorted.every(value => value >= 0) && skewness(sorted.map(Math.cbrt)) < skewness(sorted)
  const toScale = (value: number) => (isRoot ? Math.cbrt(value) : value)
  const scaled = sorted.map(toScale)
  const centre = mean(scaled)
  const middleHalf = (scaled[count - 1 - quarter] ?? 0) - (scaled[quarter] ?? 0)
  // Silverman's rule, in standard deviations.
  const width = 0.9 * Math.min(1, middleHalf / 1.34 / Math.sqrt(variance(scaled))) * count ** -0.2
  const shrink = Math.sqrt(1 + width ** 2)
  const step = findStep(indexes)
  const first = Math.min(...indexes.keys())
  const anomalies = new Float64Array(Math.max(...indexes.keys()) - first + 1).fill(Number.NaN)
  for (const [year, value] of indexes) anomalies[year - first] = toScale(value) - centre
  return ({ year, partner }) => {
    const own = anomalies[year - first] ?? Number.NaN
    const other = anomalies[partner - first] ?? Number.NaN
    if (Number.isNaN(own + other)) return undefined
    const value = centre + (own + width * other) / shrink
    return step * Math.round((isRoot ? Math.max(0, value * value * value) : value) / step)
  }
}

const commonDivisor = (a: number, b: number): number => (b === 0 ? Math.abs(a) : commonDivisor(b, a % b))

/** Without its sign. */
function skewness(values: readonly number[]): number {
  const centre = mean(values)
  return Math.abs(mean(values.map(value => (value - centre) ** 3))) / variance(values) ** 1.5
}

/** `payoutAt` in floats, because a portfolio needs millions of points. */
function toCurve(formula: Formula): (index: number) => number {
  const share = (wad: bigint) => Number(wad) / 1e18
  const knots = formula.knots.map(knot => ({
    x: Number(knot.x),
    below: share(knot.below),
    at: share(knot.at),
    above: share(knot.above),
  }))
  return index => {
    let left: (typeof knots)[number] | undefined
    for (const right of knots) {
      if (index === right.x) return right.at
      if (index < right.x)
        return left ? left.above + ((right.below - left.above) * (index - left.x)) / (right.x - left.x) : right.below
      left = right
    }
    return left?.above ?? 0
  }
}
