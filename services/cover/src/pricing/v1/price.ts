/** The first method of the technical price. It only repeats stored certificates, so its results must never change. */
import type { Report } from '../../backtest/report.ts'
import type { Study } from '../../backtest/study.ts'
import { allocateWorstYears } from '../joint.ts'
import { placeKey } from '../place.ts'
import {
  applyPrice,
  burningCost,
  countLockedDays,
  describeTrend,
  impossibleMove,
  listExposures,
  listPriceable,
  listSignals,
  results,
  toShare,
} from '../price-report.ts'
import { testSelection } from '../selection.ts'
import type { PricingSettings } from '../settings.ts'
import { createPayer, type Risk } from '../simulate.ts'
import { mean } from '../statistics.ts'
import { findHalfLife } from '../trend.ts'
import { weighYears } from '../weights.ts'
import { estimateLosses } from './expected-loss.ts'
import { planMoves } from './moves.ts'

export async function priceByFirstMethod(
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
    applyPrice(report, {
      year,
      pastYears: payouts.size,
      burningCost: burningCost(report),
      trends: trends.map(({ name, trend }) =>
        describeTrend(name, report.variables?.find(one => one.name === name)?.unit ?? '', trend),
      ),
      moved: mean([...payouts.values()]),
      halfLifeYears: report.risk.halfLifeYears,
      ...estimate,
      // Recent weights have widened the error already.
      standardError: estimate.standardError * Math.sqrt(report.risk.halfLifeYears === null ? 1 + leverage : 1),
      lockedDays: countLockedDays(report, settings),
      selection: testSelection(payouts, listSignals(report, settings), reports.length),
      together: joint?.together ?? null,
      shareOfWorstYears: joint?.shares[n] ?? null,
    })
  }
}

function toRisk(report: Report, moved: Report | null | undefined, settings: PricingSettings): Risk {
  const { fromYear = 0 } = settings
  const { phases, combination, limit } = report.design
  const past = results(report).filter(({ year }) => year >= fromYear)
  if (!moved?.counted) throw impossibleMove(report)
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
  const halfLifeYears = report.design.written.detrend === false ? null : findHalfLife(payouts)
  return { ...cover, payouts, weights: weighYears([...payouts.keys()], settings, halfLifeYears), halfLifeYears }
}
