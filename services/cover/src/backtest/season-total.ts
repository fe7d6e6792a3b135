import { DAY } from '@nexus/kit/time'
import { unreached } from '../../../../oracles/models/daily/v2/reach.ts'
import { lostDayUnits, readTotals, seasonOf } from '../../../../oracles/models/daily/v3/totals.ts'
import { decide } from '../../../../oracles/models/expression/decide.ts'
import { readRule } from '../../../../oracles/models/expression/rule.ts'
import { firstDayOfMonth, monthOfDay } from '../../../../oracles/shared/calendar.ts'
import { rescale, scale } from '../../../../oracles/shared/decimal.ts'
import type { Dataset } from '../../../../oracles/types.ts'
import type { GapResult } from '../sheet/schema.ts'
import { COLUMN_DECIMALS, columnsOf, toReadings } from './history/rain-columns.ts'
import type { SeasonDays } from './season.ts'

/** The index of one season. */
export interface SeasonIndex {
  /** In units of the index's last decimal; null if there is none. */
  x: bigint | null
  missingDays: number
  /** The day that a model found, such as the start of the season. */
  date?: string | null
  /** Why there is no index; empty if there is one. */
  reason: string
  /** How a term sheet has decided a season with gaps. */
  gap?: GapResult['step']
  /** The table of events ends within the season, and the index is that of its certain payout. */
  isUnfinished?: boolean
}

export const TOTAL_DECIMALS = 1

/**
 * The rain of whole seasons, from data by day, by month or in totals of several days: what the model `rain-sum` makes of each season, in less
 * time.
 * @param lostDayMm what a missing day counts as; `mean`: the mean of the season's other days. Default: the wettest day of the data
 */
export function seasonTotals(
  dataset: Dataset,
  maxMissingDays: number,
  lostDayMm = '',
): (season: SeasonDays) => SeasonIndex {
  const record = readTotals(dataset)
  const lostDay = lostDayMm === 'mean' ? null : lostDayUnits(record, lostDayMm)
  const begin = [...record.totals.keys()].reduce((earliest, day) => Math.min(earliest, day), Number.POSITIVE_INFINITY)
  const sumOf = (first: number, end: number) => seasonOf(record, first, end)
  return indexFrom({ dataset, decimals: record.decimals, begin, lostDay, sumOf }, maxMissingDays)
}

/**
 * The same from the columns of a dataset, by the model `expression`. Null if it has none, if a season cuts a month, or if the rain of a missing day depends on the
 * data: then `seasonTotals` has the answer.
 */
export function columnTotals(
  dataset: Dataset,
  seasons: readonly SeasonDays[],
  maxMissingDays: number,
  lostDayMm: string,
): ((season: SeasonDays) => SeasonIndex) | null {
  const columns = columnsOf(dataset)
  if (columns === undefined || !(lostDayMm === '' ? maxMissingDays === 0 : TENTHS.test(lostDayMm))) return null
  const { days, amounts, isMonthly } = columns
  const isFirstOfMonth = (day: number) => firstDayOfMonth(monthOfDay(day)) === day
  if (isMonthly && !seasons.every(({ first, end }) => isFirstOfMonth(first) && isFirstOfMonth(end))) return null
  const data = { source: new Map([['amount', toReadings(columns, dataset.coverage)]]), gauges: [], fallback: new Map() }
  const sumOf = (first: number, end: number): { sum: bigint; missing: number } => {
    const { low, unknown, total } = decide(isMonthly ? MONTHLY_TOTAL : DAILY_TOTAL, data, {
      from: first * DAY,
      to: end * DAY,
    })
    const sum = low ?? 0n
    if (!isMonthly || unknown === 0) return { sum, missing: unknown }
    if (unknown === total) return { sum, missing: end - first }
    const next = firstDayOfMonth(monthOfDay(first) + 1)
    return { sum, missing: sumOf(first, next).missing + sumOf(next, end).missing }
  }
  const totals = {
    dataset: { observations: [], coverage: dataset.coverage },
    decimals: COLUMN_DECIMALS,
    begin: days[amounts.findIndex(amount => !Number.isNaN(amount))] ?? Number.POSITIVE_INFINITY,
    lostDay: scale(lostDayMm || '0', COLUMN_DECIMALS),
    sumOf,
  }
  return indexFrom(totals, maxMissingDays)
}

/** Its lowest value is the sum of the known amounts. The reader has judged which are possible, so the quantity has no upper bound. */
const totalRule = (calendar: string) =>
  readRule({ expression: 'sum(amount)', 'amount.calendar': calendar, 'amount.min': 0, decimals: COLUMN_DECIMALS })
const [DAILY_TOTAL, MONTHLY_TOTAL] = [totalRule('day'), totalRule('month')]

const TENTHS = /^\d{1,4}(?:\.\d)?$/

interface Totals {
  /** Says how far the data reach. */
  dataset: Dataset
  /** Of `lostDay` and of sums. */
  decimals: number
  /** The first day with a value. */
  begin: number
  /** Null: the mean of the season's other days. */
  lostDay: bigint | null
  sumOf(first: number, end: number): { sum: bigint; missing: number }
}

function indexFrom({ dataset, decimals, begin, lostDay, sumOf }: Totals, maxMissingDays: number) {
  return ({ first, end }: SeasonDays): SeasonIndex => {
    const { sum, missing } = sumOf(first, end)
    const ahead = unreached(dataset, first, end)
    const missingDays = missing - ahead.days
    const reason = missingDays > maxMissingDays ? lack(missingDays, begin - first) : ahead.days > 0 ? UNFINISHED : ''
    if (reason !== '') return { x: null, missingDays, reason }
    const known = BigInt(end - first - missingDays)
    const lost = BigInt(missingDays) * (lostDay ?? (known === 0n ? 0n : sum / known))
    return { x: rescale(sum + lost, decimals, TOTAL_DECIMALS), missingDays, reason }
  }
}

/** Most of what is missing before the data begin says little about how well somebody measured. */
const lack = (missingDays: number, daysBefore: number): string =>
  daysBefore > 0 ? 'the data begin during the season' : `${missingDays} ${missingDays === 1 ? 'day' : 'days'} missing`
const UNFINISHED = 'the data end during the season'
