import { max, sumBy } from '@nexus/kit/bigint'
import { csvLines } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { readAnyRule } from '../../../../../oracles/models/expression/versions.ts'
import { civilFromDays } from '../../../../../oracles/shared/calendar.ts'
import { simulateLosses } from '../../pricing/expected-loss.ts'
import type { Risk } from '../../pricing/simulate.ts'
import { returnLevel, tailMean } from '../../pricing/statistics.ts'
import { EVENT_MODELS } from '../../pricing/variables.ts'
import type { PaidStorm } from '../../sheet/paid-storm.ts'
import { type Report, shareAssets } from '../report.ts'
import { RETURN_PERIODS } from './exceedance-curve.ts'

/**
 * Results in the tables of Open Results Data, version 2 (github.com/OasisLMF/ODS_OpenResultsData), which reinsurers load. Each year with a result
 * is a period. What the cover pays in it is the loss of one event, unless its index can add up several. A cover has one summary ID: its place
 * in the list, from 1.
 */

/** How the tables begin: tells that this command wrote a file. */
export const EPT_START = 'SummaryId,EPMethod,EPType,ReturnPeriod,Loss'
export const PLT_START =
  'Period,PeriodWeight,EventId,Year,Month,Day,Hour,Minute,SummaryId,SampleId,Loss,ImpactedExposure,ImpactedNumLocs'

/** It lies above every year, which is the ID of a whole year's payout. */
const FIRST_STORM_ID = 10_001

/** The exceedance probability table (EPT): the loss that is reached once in so many years, and the mean of all that reach it (TVaR). */
export function exceedanceTable(reports: readonly Report[]): string {
  const rows = reports.flatMap((report, n) => {
    const annual = report.risk ? pricedCurve(report, report.risk) : pastCurve(report, listYearLosses(report))
    const curves = [
      ['OEP', addsUpEvents(report) ? occurrenceCurve(report) : annual],
      ['AEP', annual],
    ] as const
    const row = (type: string, period: string, assets: bigint) => [
      `${n + 1}`,
      'S_FULL',
      type,
      period,
      unscaleDecimal(assets, report.design.limit.decimals),
    ]
    return curves.flatMap(([type, curve]) => [
      ...curve.map(({ period, loss }) => row(type, period, loss)),
      ...curve.map(({ period, tail }) => row(`TVAR_${type}`, period, tail)),
    ])
  })
  return csvLines([EPT_START.split(','), ...rows])
}

/** Whether a year's payout can be that of several events of a table. It cannot if one phase pays by the most extreme of them. */
function addsUpEvents({ design: { phases, sheet, index }, code }: Report): boolean {
  if (sheet)
    return phases.some(({ params }) => {
      const { variables, root } = readAnyRule(params)
      const isExtreme = root.kind === 'call' && ['max', 'min'].includes(root.name) && root.args.length === 1
      const hasEvents = [...variables.values()].some(({ calendar }) => calendar === 'event')
      return hasEvents && (phases.length > 1 || !isExtreme)
    })
  if (EVENT_MODELS.includes(`${index.model}`)) return phases.length > 1
  return { ...code.options, ...code.params }['step'] === 'events'
}

/** The storms of each year that paid. Null unless they account for every payout. */
function listStormYears({ years, storms = [] }: Report): PaidStorm[][] | null {
  const byYear = years.flatMap(({ year, payout }) =>
    payout?.assets ? { assets: payout.assets, own: storms.filter(storm => storm.year === year) } : [],
  )
  const isWhole = byYear.every(({ assets, own }) => sumBy(own, ({ claimAssets }) => claimAssets) === assets)
  return isWhole ? byYear.map(({ own }) => own) : null
}

/** The curve of each year's largest event. It is empty for simulated years, which have only their totals. */
function occurrenceCurve(report: Report) {
  const years = report.risk ? [] : (listStormYears(report) ?? [])
  return pastCurve(
    report,
    years.map(storms => storms.map(({ claimAssets }) => claimAssets).reduce(max, 0n)),
  )
}

const listYearLosses = ({ years }: Report): bigint[] => years.flatMap(({ payout }) => payout?.assets || [])

function pastCurve({ counted }: Report, losses: bigint[]) {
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

/**
 * The sample period loss table (SPLT). A storm has its own date, and one ID at all places. A year's payout has the last day of the cover.
 * @returns null if a year can have several events, and the loss of each is not known
 */
export function periodLossTable(reports: readonly Report[]): string | null {
  const first = reports.reduce((least, { years }) => Math.min(least, years[0]?.year ?? least), Infinity)
  const stormIds = new Map<string, number>()
  function stormEvent({ id, year, date, claimAssets }: PaidStorm) {
    const key = `${id} ${year}`
    const eventId = stormIds.get(key) ?? FIRST_STORM_ID + stormIds.size
    stormIds.set(key, eventId)
    return { year, eventId, date: date.split('-').map(Number), assets: claimAssets }
  }
  const yearEvents = ({ years }: Report) =>
    years.flatMap(({ year, end, payout }) => {
      const last = civilFromDays(end - 1)
      return payout?.assets
        ? { year, eventId: year, date: [last.year, last.month, last.day], assets: payout.assets }
        : []
    })
  const rows = [PLT_START.split(',')]
  for (const [n, report] of reports.entries()) {
    const events = addsUpEvents(report) ? listStormYears(report)?.flat().map(stormEvent) : yearEvents(report)
    if (!events) return null
    const { counted, design } = report
    for (const { year, eventId, date, assets } of events) {
      const amounts = [assets, design.limit.assets].map(one => unscaleDecimal(one, design.limit.decimals))
      rows.push(
        [year - first + 1, (1 / counted).toFixed(9), eventId, ...date, 0, 0, n + 1, 1, ...amounts, 1].map(String),
      )
    }
  }
  return csvLines(rows)
}
