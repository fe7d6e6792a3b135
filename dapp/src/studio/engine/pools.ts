/** The pool of a cover or a plan. Its manager is left open: the account that publishes it. */
import { parseSeason, seasonDays, yearsAfter } from '@nexus/cover/backtest/season'
import type { PoolDefinition } from '@nexus/cover/onchain/pools/pool-file'
import { totalBudgetAssets } from '@nexus/cover/plan/budget'
import { createPlanPool } from '@nexus/cover/plan/pool'
import { readPlan } from '@nexus/cover/plan/read'
import type { PricedSeason } from '@nexus/cover/studio/rehearse'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { createOffers } from '@nexus/lib/actions/create-offers'
import { getCatalogue } from '@nexus/lib/catalogue'
import { type Address, zeroAddress } from 'viem'
import { type CoverDraft, type CoverSale, type HistoryFile, isZero } from './draft.ts'
import type { Priced } from './pricing.ts'

export interface PoolDraft {
  pool: PoolDefinition
  /** For a cover that was priced on the user's file: the past seasons of each phase. */
  seasons: PricedSeason[][]
  /** Reasons not to publish it, a sentence each. */
  warnings: string[]
  /** Of a cover's index. */
  unit: string
  /** For a plan: the budget of each phase, in base units. */
  budgets: bigint[]
}

/** @throws NexusError `bad-pool`, and as `createOffers` */
export async function draftCoverPool(
  { draft, history, priced }: { draft: CoverDraft; history: HistoryFile; priced: Priced },
  sale: CoverSale,
): Promise<PoolDraft> {
  const { year, waitingDays, startsAt, complaintBond } = sale
  const { offers, operatorsPercent, basis } = await createOffers({
    design: priced.design,
    history: history.bytes,
    year,
    waitingDays,
  })
  const { unit } = priced.backtest.index
  const commission = payee('commission', draft.commission, sale.agent)
  const sponsor = payee('subsidy', draft.subsidy, sale.sponsor)
  return {
    pool: {
      asset: draft.asset,
      startsAt,
      complaintBond,
      operatorsPercent,
      // The SDK adds the share of a pack's author.
      shares: commission ? [{ kind: 'commission', ...commission }] : [],
      offers: offers.map(offer => (sponsor ? { ...offer, sponsor } : offer)),
    },
    seasons: history.publisher ? [] : pricedSeasons(priced),
    unit: priced.backtest.phases.some(({ index }) => index && index.unit !== unit) ? '' : unit,
    warnings: [...priced.implausible, ...basis.flatMap(({ doubts }) => doubts)],
    budgets: [],
  }
}

function payee(what: string, percent: string, account: Address | null) {
  if (isZero(percent)) return null
  if (account === null) throw inputError('bad-pool', `the ${what} has no account: name one, or set it to 0`)
  return { account, percent: Number(percent) }
}

function pricedSeasons({ design, backtest }: Priced): PricedSeason[][] {
  const seasons = (design.phases ?? []).map(({ season }) => parseSeason(`${season}`))
  return seasons.map((season, n) =>
    backtest.years.flatMap(({ year, phases, missingDays }) => {
      // With gaps, a term sheet's index is only one of those that pay the same.
      if (backtest.gaps && missingDays > 0) return []
      const value = phases[n]?.index
      const { first, end } = seasonDays(season, year + yearsAfter(seasons[0] ?? season, season))
      return value ? { from: first * DAY, to: end * DAY, value } : []
    }),
  )
}

export interface PlanSale {
  year: number
  /** Unix seconds. */
  startsAt: number
  asset: { symbol: string; decimals: number }
  /** Operators' bonds do not limit it, as on a test network without any. */
  isTrial: boolean
}

/** The pool of `nexus plan pool`, with its terms inline. @throws NexusError `bad-plan`, `thresholds-changed` */
export function draftPlanPool(text: string, { year, startsAt, asset, isTrial }: PlanSale): PoolDraft {
  const plan = readPlan(text, 'the plan')
  const { pool, terms } = createPlanPool(plan, getCatalogue(), { year, asset: asset.symbol, manager: zeroAddress })
  const offers = pool.offers.map(({ document: { seller: _, ...document }, ...offer }, n) => ({
    ...offer,
    document,
    terms: terms[n]?.json ?? {},
  }))
  const maxBondPercent = isTrial ? undefined : pool.maxBondPercent
  return {
    pool: { ...pool, version: 1, manager: undefined, startsAt, maxBondPercent, offers },
    seasons: [],
    unit: '',
    warnings: [],
    budgets: plan.phases.map(phase => totalBudgetAssets([phase], asset.decimals)),
  }
}
