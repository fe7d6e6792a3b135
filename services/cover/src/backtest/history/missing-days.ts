import { readTotals, wettestText } from '../../../../../oracles/models/daily/v3/totals.ts'
import type { Design, DesignPhase } from '../../design/design.ts'
import { START_MODEL } from '../../design/starts.ts'
import { paysForLess } from '../../terms/reach.ts'
import { type Memo, NO_MEMO } from '../memo.ts'
import { seasonsWithin } from '../season.ts'
import { observationDay } from './day-of.ts'
import { columnsOf, wettestDay } from './rain-columns.ts'
import type { HistoryData } from './seasons.ts'

/**
 * Says for each phase what rain a missing day counts as, if the design accepts some and does not say it itself. Nobody may gain by losing a
 * day: for a payout on little rain, it counts as the wettest day of these seasons, and for one on much rain, as dry.
 */
export function withMissingDayRain(design: Design, history: HistoryData, memo: Memo = NO_MEMO): Design {
  const { model, params } = history
  const isOfRain = model === null || model.id === START_MODEL
  if (!isOfRain || design.maxMissingDays === 0 || params['lostDayMm'] !== undefined) return design
  const lostDayMm = (phase: DesignPhase) =>
    paysForLess(phase.formula) ? memo(['wettest', phase.season], () => wettestIn(history, phase)) : '0'
  const phases = design.phases.map(phase => ({ ...phase, params: { ...phase.params, lostDayMm: lostDayMm(phase) } }))
  return { ...design, phases }
}

function wettestIn({ dataset }: HistoryData, { season }: DesignPhase): string {
  const columns = columnsOf(dataset)
  if (columns?.isMonthly === false)
    return wettestDay(columns, seasonsWithin(season, columns.days[0] ?? 0, (columns.days.at(-1) ?? 0) + 1))
  const days = dataset.observations.map(({ time }) => observationDay(time))
  const [from, to] = days.reduce(([low, high], day) => [Math.min(low, day), Math.max(high, day)], [Infinity, -Infinity])
  if (from > to) return '0'
  const windows = seasonsWithin(season, from, to + 1)
  let at = 0
  const observations = dataset.observations.filter((_, n) => {
    const day = days[n] ?? 0
    while (at < windows.length - 1 && (windows[at]?.end ?? 0) <= day) at += 1
    const window = windows[at]
    return window !== undefined && window.first <= day && day < window.end
  })
  const record = readTotals({ ...dataset, observations })
  // of a dekad or a month, nobody knows the single days: each had its part
  let wettest = 0n
  for (const { units, days } of record.totals.values()) {
    const daily = (units + BigInt(days) - 1n) / BigInt(days)
    if (daily > wettest) wettest = daily
  }
  return wettestText({ ...record, wettest })
}
