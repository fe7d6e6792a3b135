import { min, WAD } from '@nexus/kit/bigint'
import { type Formula, paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import { type CoverLimits, combinedAssets, NO_LIMIT } from '../terms/covers/formula.ts'
import { compareLosses, type LossComparison } from './basis-risk.ts'
import { type Interval, meanInterval } from './interval.ts'
import type { Losses } from './losses.ts'
import type { Money } from './money.ts'
import type { SeasonDays } from './season.ts'
import type { SeasonIndex } from './season-total.ts'
import { type Tail, tailAt } from './tail.ts'
import { type Trend, trendOf } from './trend.ts'
import type { Payout, PhaseYear, YearResult } from './year-result.ts'

export type { PhaseYear, YearResult }

/** One part of a cover: what it pays for its own days of each year. */
export interface BacktestPhase {
  name: string
  formula: Formula
  /** The most that it pays. */
  limit: Money
  /** Oldest first, of the same years in all phases. */
  seasons: readonly (SeasonDays & SeasonIndex)[]
}

export interface BacktestInput {
  phases: readonly BacktestPhase[]
  combination: CoverLimits['combination']
  /** The most that the phases pay together. */
  limit: Money
  losses: Losses | null
}

/** The past payouts of a cover. All figures come from the years that have a result. */
export interface Backtest {
  years: readonly YearResult[]
  /** How many years have a result, and in how many of them the cover pays. */
  counted: number
  paid: number
  /** Shares of the counted years, and of the limit. */
  attachment: { probability: number; interval: Interval }
  expectedLoss: { assets: bigint; share: number; interval: Interval }
  tails: readonly Tail[]
  /** Of the index of each phase. */
  trends: readonly (Trend | null)[]
  losses: LossComparison | null
}

export function backtest(cover: BacktestInput): Backtest {
  const { phases, limit, losses } = cover
  const paidBy = phases.map(phase =>
    phase.seasons.map(
      (season): PhaseYear => ({ ...season, payout: season.x === null ? null : payoutOf(phase, season.x) }),
    ),
  )
  const years = (paidBy[0] ?? []).map((_, n) =>
    yearOf(
      cover,
      paidBy.flatMap(of => of[n] ?? []),
    ),
  )
  const payouts = years.flatMap(({ payout }) => (payout === null ? [] : [payout]))
  const assets = payouts.map(payout => payout.assets)
  const shares = payouts.map(({ wad }) => Number(wad) / Number(WAD))
  const counted = payouts.length
  const paid = assets.filter(amount => amount > 0n).length
  const sum = assets.reduce((total, amount) => total + amount, 0n)
  return {
    years,
    counted,
    paid,
    attachment: {
      probability: counted === 0 ? 0 : paid / counted,
      interval: meanInterval(assets.map(amount => (amount > 0n ? 1 : 0))),
    },
    expectedLoss: {
      assets: counted === 0 ? 0n : sum / BigInt(counted),
      share: counted === 0 ? 0 : shares.reduce((total, share) => total + share, 0) / counted,
      interval: meanInterval(shares),
    },
    tails: ([95, 99] as const).map(level => tailAt(level, assets)),
    trends: phases.map(({ formula, seasons }) =>
      trendOf(
        seasons.flatMap(({ year, x }) => (x === null ? [] : [{ year, value: Number(x) / 10 ** formula.xDecimals }])),
      ),
    ),
    losses: losses && compareLosses(years, losses, limit.assets),
  }
}

/** The payout of one phase at an index value. */
export function payoutOf({ formula, limit }: Pick<BacktestPhase, 'formula' | 'limit'>, x: bigint): Payout {
  const { payoutWad: wad } = payoutAt(formula, x)
  return { wad, assets: paidAssetsOf(limit.assets, wad, formula.rounding) }
}

type Cover = Pick<BacktestInput, 'combination' | 'limit'> & {
  phases: readonly Pick<BacktestPhase, 'formula' | 'limit'>[]
}

/** The payout of all phases of a cover together. */
export function payoutTogether({ phases, combination, limit }: Cover, payouts: readonly Payout[]): Payout {
  const together = (most: bigint, amounts: readonly bigint[]) =>
    amounts.length === 1 // nothing to combine, for each of a thousand points of a fitted distribution
      ? min(min(amounts[0] ?? 0n, NO_LIMIT), most)
      : combinedAssets(
          { combination, limitAssets: most, occurrenceAssets: NO_LIMIT, annualAssets: NO_LIMIT, reinstatementBps: 0 },
          amounts.map((assets, from) => ({ from, assets })),
        )
  const shares = payouts.map(({ wad }, n) => (wad * (phases[n]?.limit ?? limit).assets) / limit.assets)
  return {
    wad: together(WAD, shares),
    assets: together(
      limit.assets,
      payouts.map(({ assets }) => assets),
    ),
  }
}

const NOTHING: Payout = { wad: 0n, assets: 0n }

/** Of a year in which one phase has no result, nobody knows what the cover pays, unless that phase returns its premium. */
function yearOf(cover: BacktestInput, results: readonly PhaseYear[]): YearResult {
  const { phases } = cover
  const othersPay = cover.combination !== 'smallest' && results.some(({ payout }) => payout !== null)
  const payouts = results.flatMap(({ payout, gap }) => payout ?? (othersPay && gap === 'refund' ? NOTHING : []))
  const reasons = results.flatMap(({ reason }, n) =>
    reason === '' ? [] : [phases.length === 1 ? reason : `${phases[n]?.name}: ${reason}`],
  )
  return {
    year: results[0]?.year ?? 0,
    first: results.reduce((least, { first }) => Math.min(least, first), Infinity),
    end: results.reduce((most, { end }) => Math.max(most, end), -Infinity),
    missingDays: results.reduce((sum, { missingDays }) => sum + missingDays, 0),
    reason: payouts.length === results.length ? '' : reasons.join('; '),
    payout: payouts.length === results.length ? payoutTogether(cover, payouts) : null,
    phases: results,
  }
}
