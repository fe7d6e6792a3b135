import { unreached } from '../../../../oracles/models/daily/v2/reach.ts'
import { lostDayUnits, readTotals, seasonOf } from '../../../../oracles/models/daily/v3/totals.ts'
import { rescale } from '../../../../oracles/shared/decimal.ts'
import type { Dataset } from '../../../../oracles/types.ts'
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
  const begin = record.totals.keys().reduce((earliest, day) => Math.min(earliest, day), Number.POSITIVE_INFINITY)
  return ({ first, end }) => {
    const { sum, missing } = seasonOf(record, first, end)
    const ahead = unreached(dataset, first, end)
    const missingDays = missing - ahead.days
    const reason = missingDays > maxMissingDays ? lack(missingDays, begin - first) : ahead.days > 0 ? UNFINISHED : ''
    if (reason !== '') return { x: null, missingDays, reason }
    const known = BigInt(end - first - missingDays)
    const lost = BigInt(missingDays) * (lostDay ?? (known === 0n ? 0n : sum / known))
    return { x: rescale(sum + lost, record.decimals, TOTAL_DECIMALS), missingDays, reason }
  }
}

/** Most of what is missing before the data begin says little about how well somebody measured. */
const lack = (missingDays: number, daysBefore: number): string =>
  daysBefore > 0 ? 'the data begin during the season' : `${missingDays} ${missingDays === 1 ? 'day' : 'days'} missing`
const UNFINISHED = 'the data end during the season'
