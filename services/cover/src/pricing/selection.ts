/** Adverse selection: whether something that buyers know when sales end predicts the payout. */
import { fitLine, mean, sumNumbers, variance, type Yearly } from './statistics.ts'

export interface Signal {
  name: string
  /** By the days from the end of sales to the season, fewest first. The first is that of the sale. */
  known: readonly { waitingDays: number; values: Yearly }[]
}

export interface Selection {
  /** The one that predicts best. */
  signal: string
  waitingDays: number
  years: number
  correlation: number
  /** The mean payout in the third of the years that looked worst, as a share of the limit. */
  selectedLoss: number
  /** Chance hardly explains the correlation. */
  isPredictive: boolean
  /** The shortest tested waiting period at which a predictive signal says little. Null if the data show none. */
  advisedWaitingDays: number | null
}

const MIN_YEARS = 15

/**
 * Null if nothing can be tested.
 * @param places how many are tested: the more tests, the more proof each needs
 */
export function testSelection(payouts: Yearly, signals: readonly Signal[], places: number): Selection | null {
  const tested = signals.flatMap(({ name, known: [atSale, ...earlier] }) => {
    const found = atSale && correlate(payouts, atSale.values)
    return found ? { name, waitingDays: atSale.waitingDays, earlier, found } : []
  })
  const [best] = tested.sort((a, b) => b.found.z - a.found.z)
  if (best === undefined) return null
  // Close to Bonferroni's bound for 5 % of false alarms.
  const isPredictive = best.found.z > Math.sqrt(3.84 + 1.8 * Math.log(places * tested.length))
  const safe = isPredictive && best.earlier.find(({ values }) => (correlate(payouts, values)?.z ?? Infinity) < 1.28)
  return {
    signal: best.name,
    waitingDays: best.waitingDays,
    years: best.found.years,
    correlation: best.found.correlation,
    selectedLoss: best.found.selectedLoss,
    isPredictive,
    advisedWaitingDays: safe ? safe.waitingDays : null,
  }
}

/** By the signal's ranks, so one wild value proves nothing. Their trend is taken out, because the price deals with that. */
function correlate(payouts: Yearly, signal: Yearly) {
  const shared = [...signal].filter(([year]) => payouts.has(year))
  const years = shared.length
  if (years < MIN_YEARS) return null
  const sorted = shared.map(([, value]) => value).sort((a, b) => a - b)
  const ranks = new Map(shared.map(([year, value]) => [year, sorted.indexOf(value) + sorted.lastIndexOf(value)]))
  const points = [...fitLine(ranks).residuals].map(([year, rank]) => ({ rank, loss: payouts.get(year) ?? 0 }))
  const scale = Math.sqrt(variance(points.map(({ rank }) => rank)) * variance(points.map(({ loss }) => loss)))
  if (scale < 1e-9) return null
  const correlation = sumNumbers(points.map(({ rank, loss }) => rank * loss)) / (years - 1) / scale
  const worst = points.sort((a, b) => correlation * (b.rank - a.rank)).slice(0, Math.round(years / 3))
  const z = Math.abs(correlation) * Math.sqrt(years - 2)
  return { years, correlation, z, selectedLoss: mean(worst.map(({ loss }) => loss)) }
}
