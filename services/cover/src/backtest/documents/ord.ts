import { csvLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { civilFromDays } from '../../../../../oracles/shared/calendar.ts'
import { simulateLosses } from '../../pricing/expected-loss.ts'
import type { Risk } from '../../pricing/simulate.ts'
import { returnLevel, tailMean } from '../../pricing/statistics.ts'
import { type Report, shareAssets } from '../report.ts'
import { RETURN_PERIODS } from './exceedance-curve.ts'

/**
 * Results in the tables of Open Results Data, version 2 (github.com/OasisLMF/ODS_OpenResultsData), which reinsurers load. Each year with a result
 * is a period; what the cover pays in it is the loss of one event. A cover has one summary ID: its place in the list, from 1.
 */

/** How the tables begin: tells that this command wrote a file. */
export const EPT_START = 'SummaryId,EPMethod,EPType,ReturnPeriod,Loss'
export const PLT_START =
  'Period,PeriodWeight,EventId,Year,Month,Day,Hour,Minute,SummaryId,SampleId,Loss,ImpactedExposure,ImpactedNumLocs'

/** The exceedance probability table (EPT): the loss that is reached once in so many years, and the mean of all that reach it (TVaR). */
export function exceedanceTable(reports: readonly Report[]): string {
  const rows = reports.flatMap((report, n) => {
    const curve = report.risk ? pricedCurve(report, report.risk) : pastCurve(report)
    // with one event a year, its largest loss (OEP) is that of the year (AEP)
    return (['OEP', 'TVAR_OEP', 'AEP', 'TVAR_AEP'] as const).flatMap(type =>
      curve.map(({ period, loss, tail }) => [
        `${n + 1}`,
        'S_FULL',
        type,
        period,
        unscaleDecimal(type.startsWith('TVAR') ? tail : loss, report.design.limit.decimals),
      ]),
    )
  })
  return csvLines([EPT_START.split(','), ...rows])
}

function pastCurve({ years, counted }: Report) {
  const losses = years.flatMap(({ payout }) => (payout && payout.assets > 0n ? [payout.assets] : []))
  losses.sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))
  return losses.map((loss, at) => ({
    period: `${Number((counted / (at + 1)).toFixed(6))}`,
    loss,
    tail: losses.slice(0, at + 1).reduce((sum, one) => sum + one, 0n) / BigInt(at + 1),
  }))
}

/** The figures of the report. */
function pricedCurve({ design: { limit, written } }: Report, risk: Risk) {
  const losses = simulateLosses(risk, written.pricing ?? {}).sort((a, b) => b.value - a.value)
  return RETURN_PERIODS.filter(period => period <= losses.length)
    .reverse()
    .map(period => ({
      period: `${period}`,
      loss: shareAssets(limit, returnLevel(losses, period)),
      tail: shareAssets(limit, tailMean(losses, period)),
    }))
}

/** The sample period loss table (SPLT), with the last day of the cover as the time of the event. */
export function periodLossTable(reports: readonly Report[]): string {
  const first = reports.reduce((least, { years }) => Math.min(least, years[0]?.year ?? least), Infinity)
  const rows = reports.flatMap(({ years, counted, design: { limit } }, n) =>
    years.flatMap(({ year, end, payout }) => {
      if (payout === null || payout.assets === 0n) return []
      const last = civilFromDays(end - 1)
      const when = [last.year, last.month, last.day, 0, 0].map(String)
      const [loss, most] = [payout.assets, limit.assets].map(assets => unscaleDecimal(assets, limit.decimals))
      return [
        [
          `${year - first + 1}`,
          (1 / counted).toFixed(9),
          `${year}`,
          ...when,
          `${n + 1}`,
          '1',
          `${loss}`,
          `${most}`,
          '1',
        ],
      ]
    }),
  )
  return csvLines([PLT_START.split(','), ...rows])
}
