import { max, min, sum } from '@nexus/kit/bigint'
import { type HedgedYear, hedgingEffectiveness, relativeBenefit } from './hedge.ts'
import { isLoss, type Losses, placeKey } from './losses.ts'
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

/** How often the index and the reported losses disagree. Counts are years, of each place. */
export interface BasisRisk {
  /** With both a result and a report of losses. */
  compared: number
  /** Years with a loss, and those of them without any payout. */
  losses: number
  unpaid: number
  /** Null without a loss: then nobody knows. */
  unpaidShare: number | null
  /** Years with a payout, and those of them without a loss. */
  payouts: number
  withoutLoss: number
  /** Null without a payout. */
  withoutLossShare: number | null
}

export interface PortfolioBasisRisk extends BasisRisk {
  /** With at least one compared year, and without. */
  places: number
  placesLeftOut: number
  /** Names in the table of losses that are of no place. */
  unknownPlaces: readonly string[]
}

/** Of one place, or of all years of several. */
export function basisRisk(comparisons: readonly LossComparison[]): BasisRisk {
  const count = (kind: Kind) => comparisons.reduce((sum, one) => sum + one[kind].length, 0)
  const [hits, unpaid, withoutLoss] = [count('hits'), count('misses'), count('falsePays')]
  const [losses, payouts] = [hits + unpaid, hits + withoutLoss]
  return {
    compared: losses + withoutLoss + count('quiet'),
    losses,
    unpaid,
    unpaidShare: losses === 0 ? null : unpaid / losses,
    payouts,
    withoutLoss,
    withoutLossShare: payouts === 0 ? null : withoutLoss / payouts,
  }
}

/** Null if nobody gave losses. A place that the losses do not name is left out: no report is not the same as no loss. */
export function portfolioBasisRisk(
  places: readonly { name: string; report: { losses: LossComparison | null; station: string | null } | null }[],
  losses: Losses | null,
): PortfolioBasisRisk | null {
  if (losses === null) return null
  const comparisons = places.flatMap(({ report }) => report?.losses ?? [])
  const compared = comparisons.filter(one => basisRisk([one]).compared > 0).length
  const names = new Set(places.flatMap(({ name, report }) => [name, report?.station ?? name]).map(placeKey))
  const named = [...(losses.places ?? [])]
  // a cover of one place takes a table of one place, whatever its name
  const isAllUsed = named.length === 1 && comparisons.length > 0
  return {
    ...basisRisk(comparisons),
    places: compared,
    placesLeftOut: places.length - compared,
    unknownPlaces: isAllUsed ? [] : named.flatMap(([key, { name }]) => (names.has(key) ? [] : [name])),
  }
}

type Kind = Exclude<keyof LossComparison, 'amounts'>

/** Compares payouts with losses from the first to the last year that people name. A year between them without a row had no loss. */
export function compareLosses(years: readonly YearResult[], losses: Losses, limit: bigint): LossComparison {
  const named = [...losses.years.keys()]
  const [first, last] = losses.span ?? [Math.min(...named), Math.max(...named)]
  const found: Record<Kind, number[]> = { hits: [], misses: [], falsePays: [], quiet: [], left: [] }
  const amounts: { loss: bigint; paid: bigint }[] = []
  const results = new Map(years.map(({ year, payout }) => [year, payout]))
  for (let year = first; year <= last; year++) {
    const payout = results.get(year) ?? null
    const loss = losses.years.has(year) ? (losses.years.get(year) ?? null) : false
    if (payout === null || loss === null) {
      found.left.push(year)
      continue
    }
    const isPaid = payout.assets > 0n
    found[isLoss(loss) ? (isPaid ? 'hits' : 'misses') : isPaid ? 'falsePays' : 'quiet'].push(year)
    amounts.push({ loss: typeof loss === 'bigint' ? loss : 0n, paid: payout.assets })
  }
  return { ...found, amounts: losses.hasAmounts ? amountsOf(amounts, losses.income, limit) : null }
}

function amountsOf(years: readonly { loss: bigint; paid: bigint }[], said: bigint | null, limit: bigint): LossAmounts {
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
