/**
 * Simulated years, by a smoothed bootstrap. Each is a past year whose indexes are nudged by the anomalies of a second past year. That keeps
 * the mean, the variance and the dependence of phases and places, and it reaches beyond the worst year on record.
 */
import type { CoverLimits } from '../terms/covers/formula.ts'
import type { Formula } from '../terms/formula.ts'
import { mean, variance, type Yearly } from './statistics.ts'

/** One place's cover, with its past in the climate of the cover's year. */
export interface Risk {
  /** As shares of the limit, exactly as the back-test has them, unless a phase's premium returns. */
  payouts: Yearly
  /** Of the same years. Their mean is 1. */
  weights: Yearly
  halfLifeYears: number | null
  combination: CoverLimits['combination']
  /** A phase has no index in a year in which its premium returns. */
  phases: readonly { formula: Formula; shareOfLimit: number; indexes: Yearly }[]
}

export interface SimulatedYear {
  year: number
  partner: number
}

const MAX_PARTNERS = 64
const MIN_YEARS = 10

/** All pairs of years. In a long history the seed picks the distances between partners, so every year still counts equally often. */
export function pairYears(years: readonly number[], seed: number): SimulatedYear[] {
  const distances = years.map((_, n) => n)
  for (let state = seed; distances.length > MAX_PARTNERS; ) {
    state = (state * 48_271) % 2_147_483_647
    distances.splice(state % distances.length, 1)
  }
  const pairs: SimulatedYear[] = []
  for (const [n, year] of years.entries())
    for (const distance of distances) pairs.push({ year, partner: years[(n + distance) % years.length] ?? year })
  return pairs
}

/** Gives the payout of a simulated year, as a share of the limit. Null if no index of this risk can be nudged. */
export function createSimulator(risk: Risk): ((pair: SimulatedYear) => number) | null {
  const nudges = risk.phases.map(({ indexes }) => createNudge(indexes))
  return nudges.every(nudge => nudge === null) ? null : createPayer(risk, nudges)
}

/** A phase whose premium returns earns nothing, so that year must not lower the price: it counts at the phase's mean payout. */
export function createPayer(
  { phases, combination }: Pick<Risk, 'phases' | 'combination'>,
  nudges: readonly ReturnType<typeof createNudge>[] = [],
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

function createNudge(indexes: Yearly): ((pair: SimulatedYear) => number | undefined) | null {
  const sorted = [...indexes.values()].sort((a, b) => a - b)
  const count = sorted.length
  const quarter = Math.floor(count / 4)
  // An index such as a number of storms often has the same value. A nudge would invent events.
  if (count < MIN_YEARS || sorted.some((value, n) => value === sorted[n + quarter])) return null
  // Rain is skewed, and its cube root is nearly symmetric.
  const isRoot = sorted.every(value => value >= 0) && skewness(sorted.map(Math.cbrt)) < skewness(sorted)
  const toScale = (value: number) => (isRoot ? Math.cbrt(value) : value)
  const scaled = sorted.map(toScale)
  const centre = mean(scaled)
  const middleHalf = (scaled[count - 1 - quarter] ?? 0) - (scaled[quarter] ?? 0)
  // Silverman's rule, in standard deviations.
  const width = 0.9 * Math.min(1, middleHalf / 1.34 / Math.sqrt(variance(scaled))) * count ** -0.2
  const shrink = Math.sqrt(1 + width ** 2)
  // Whole days stay whole, which matters at a step of the payout.
  const step = sorted.reduce(commonDivisor)
  const anomalies = new Map([...indexes].map(([year, value]) => [year, toScale(value) - centre]))
  return ({ year, partner }) => {
    const own = anomalies.get(year)
    const other = anomalies.get(partner)
    if (own === undefined || other === undefined) return undefined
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
