/** The technical price: the back-test once more, over years that are moved, weighted, simulated and borrowed. */

import { inputError } from '@nexus/kit/errors'
import type { Report } from '../backtest/report.ts'
import type { Study } from '../backtest/study.ts'
import { estimateLosses } from './expected-loss.ts'
import { allocateWorstYears, type Exposure } from './joint.ts'
import { placeKey, planMoves } from './moves.ts'
import { technicalPremium } from './premium-table.ts'
import { type Signal, testSelection } from './selection.ts'
import { DAYS_AFTER_SEASON, DAYS_BEFORE_SEASON, type PricingSettings, yearTable, yearWeight } from './settings.ts'
import { createPayer, type Risk } from './simulate.ts'
import { clamp, mean } from './statistics.ts'
import type { TechnicalPrice } from './technical-price.ts'
import { weighYears } from './weights.ts'

/** The study with a technical price, for this year of the cover. */
export function withPricing(study: Study, year: number | undefined): Study {
  const { design } = study
  const pricing = { ...design.written.pricing, ...(year !== undefined && { year }) }
  return { ...study, design: { ...design, written: { ...design.written, pricing } } }
}

/** A term sheet is never sold at its burning cost, even if it states no `pricing`. A command's options are no term sheet. */
export const sellsAtTechnicalPrice = ({ design }: Study): boolean =>
  design.written.pricing !== undefined || (design.sheet !== undefined && design.file !== null)

/** The study with the price at which its design is sold. */
export const withSalePrice = (study: Study, year?: number): Study =>
  sellsAtTechnicalPrice(study) ? withPricing(study, year) : study

/**
 * Gives the reports of a design with `pricing` their expected loss and premium. It changes them in place, so packed years stay packed.
 * @param repeat runs the same back-test on another study, with the places in the same order
 * @throws NexusError `bad-change`, `bad-loading`, `no-result`
 */
export async function priceReports(
  study: Study,
  all: readonly (Report | null)[],
  repeat: (study: Study) => Promise<readonly (Report | null)[]>,
): Promise<void> {
  const settings = study.design.written.pricing
  if (settings === undefined) return
  const reports = listPriceable(all, settings)
  if (reports.length === 0) return
  const year = settings.year ?? 1 + reports.reduce((last, one) => Math.max(last, results(one).at(-1)?.year ?? 0), 0)
  const moves = planMoves(study.design, reports, year)
  const repeated = moves.size === 0 ? all : await repeat({ ...study, moves })
  const movedReports = new Map(all.map((report, n) => [report, repeated[n]]))
  const { detrend, climateChange } = study.design.written
  for (const report of reports) {
    const moved = moves.has(placeKey(report)) ? movedReports.get(report) : report
    report.risk = toRisk(report, moved, settings)
    // As without `pricing`, the second opinion follows only a change of climate that the design states.
    if (detrend === true || climateChange !== undefined) report.fittedLoss = moved?.fittedLoss ?? null
  }
  const exposures = listExposures(reports)
  const risks = exposures.map(({ risk }) => risk)
  const joint = allocateWorstYears(exposures)
  for (const [n, estimate] of estimateLosses(risks, settings).entries()) {
    const report = reports[n]
    if (!report?.risk) throw new Error(`there is no place ${n}`)
    const { payouts } = report.risk
    const trends = (moves.get(placeKey(report)) ?? []).flatMap(({ name, trend }) => (trend ? { name, trend } : []))
    const leverage = Math.max(0, ...trends.map(({ trend }) => trend.leverage))
    const seasonDays = Math.min(...results(report).map(({ first, end }) => end - first))
    applyPrice(report, {
      year,
      pastYears: payouts.size,
      burningCost: burningCost(report),
      trends: trends.map(({ name, trend }) => ({
        variable: name,
        unit: trend.kind === 'ratio' ? '%' : (report.variables?.find(one => one.name === name)?.unit ?? ''),
        kind: trend.kind,
        perDecade: trend.kind === 'ratio' ? (1000 * trend.slope) / trend.level : 10 * trend.slope,
        toYear: trend.toYear,
      })),
      moved: mean([...payouts.values()]),
      halfLifeYears: report.risk.halfLifeYears,
      ...estimate,
      // Recent weights have widened the error already.
      standardError: estimate.standardError * Math.sqrt(report.risk.halfLifeYears === null ? 1 + leverage : 1),
      lockedDays: settings.lockedDays ?? DAYS_BEFORE_SEASON + seasonDays + DAYS_AFTER_SEASON,
      selection: testSelection(payouts, listSignals(report, settings), reports.length),
      together: joint?.together ?? null,
      shareOfWorstYears: joint?.shares[n] ?? null,
    })
  }
}

/** Of the reports that have a technical price. */
export const listExposures = (reports: readonly Report[]): Exposure[] =>
  reports.flatMap(({ risk, design }) =>
    risk ? { risk, limit: Number(design.limit.assets), settings: design.written.pricing ?? {} } : [],
  )

const results = ({ years }: Report) => years.filter(({ payout }) => payout !== null)
const toShare = (wad = 0n) => Number(wad) / 1e18

/** A place none of whose years count has no premium. */
function listPriceable(all: readonly (Report | null)[], settings: PricingSettings): Report[] {
  const counts = ({ year }: { year: number }) => year >= (settings.fromYear ?? 0) && yearWeight(settings, year) > 0
  const measured = all.flatMap(report => (report?.counted ? report : []))
  const priceable = measured.filter(report => results(report).some(counts))
  if (measured.length > 0 && priceable.length === 0)
    throw inputError(
      'no-result',
      'pricing leaves no year with a result: lower its fromYear, or give more years a weight',
    )
  return priceable
}

function toRisk(report: Report, moved: Report | null | undefined, settings: PricingSettings): Risk {
  const { fromYear = 0 } = settings
  const { name, phases, combination, limit } = report.design
  const past = results(report).filter(({ year }) => year >= fromYear)
  if (!moved?.counted)
    throw inputError(
      'no-result',
      `${name}: the trend or the climate change gives impossible values: write "detrend": false, or a smaller climateChange`,
    )
  const byYear = new Map(results(moved).map(result => [result.year, result]))
  // A season with gaps can lose its result by the move. It then counts as it was.
  const years = past.map(result => byYear.get(result.year) ?? result)
  const cover = {
    combination,
    phases: phases.map((phase, n) => ({
      formula: phase.formula,
      shareOfLimit: Number(phase.limit.assets) / Number(limit.assets),
      indexes: new Map(
        years.flatMap(result => {
          const x = result.phases[n]?.x ?? null
          return x === null ? [] : [[result.year, Number(x)] as const]
        }),
      ),
    })),
  }
  const pay = createPayer(cover)
  const payouts = new Map(
    years.map(({ year, payout, phases }) => [
      year,
      phases.some(phase => phase.payout === null) ? pay({ year, partner: year }) : toShare(payout?.wad),
    ]),
  )
  return { ...cover, payouts, ...weighYears(payouts, settings, report.design.written.detrend !== false) }
}

function burningCost(report: Report): TechnicalPrice['burningCost'] {
  const shares = results(report).map(({ payout }) => toShare(payout?.wad))
  const last = (count: number) => (shares.length < count ? null : mean(shares.slice(-count)))
  return { last10: last(10), last20: last(20), all: mean(shares) }
}

function listSignals({ variables = [] }: Report, settings: PricingSettings): Signal[] {
  const { weight: _weight, ...columns } = yearTable(settings)
  const waitingDays = variables[0]?.known[0]?.waitingDays ?? 0
  return [
    ...variables.map(({ name, known }) => ({ name: `the latest ${name || 'measurements'}`, known })),
    ...Object.entries(columns).map(([name, byYear]) => ({
      name: `the column ${name}`,
      known: [{ waitingDays, values: new Map(Object.entries(byYear).map(([year, value]) => [Number(year), value])) }],
    })),
  ]
}

/** Six decimals, so that a certificate does not depend on the last bit of a float. */
const rounded = <T>(value: T): T =>
  JSON.parse(JSON.stringify(value, (_, one) => (typeof one === 'number' ? Number(one.toFixed(6)) : one)))

function applyPrice(report: Report, exact: TechnicalPrice): void {
  const price = rounded(exact)
  const share = price.expectedLoss
  // Rounded up: the pool must not earn less than it expects to pay.
  const assets = (report.design.limit.assets * BigInt(Math.round(share * 1e6)) + 999_999n) / 1_000_000n
  const margin = 1.645 * price.standardError
  report.price = price
  report.expectedLoss = {
    assets,
    share,
    interval: { low: clamp(share - margin, 0, 1), high: clamp(share + margin, 0, 1) },
  }
  report.premium = technicalPremium(report.design, assets, price)
  report.variables = []
}
