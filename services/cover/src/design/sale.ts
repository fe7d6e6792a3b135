import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput, type Input, orByInput } from '@nexus/kit/remedies'
import type { Report } from '../backtest/report.ts'
import { isSheet } from '../sheet/schema.ts'
import { requireClosingRows } from './closing-rows.ts'
import type { Design } from './design.ts'

/** How a design is sold in one year. */
export interface SaleOptions {
  /** The year in which the first phase begins. */
  year: number
  /** The lowest evidence level that pays, 1 to 4. Default: 2, or 1 if the design has no `uncertainty`. */
  minEql?: number
  /** The cover must be bought so many days before it begins. Default: 14. */
  waitingDays?: number
  /** The edition of the data that operators read. Default: the year. */
  edition?: string
  /** Sell the cover without the fallback of its design: then only the station counts. */
  withoutFallback?: boolean
}

export type CheckedSale = Required<SaleOptions>

export const DEFAULT_WAITING_DAYS = 14

/**
 * Fills in the defaults, and refuses a cover that could never pay: its source has ended, or its evidence cannot reach the level.
 * @throws NexusError `usage`, `source-ends`, `no-closing-rows`, `eql-out-of-reach`
 */
export function checkSale(design: Design, options: SaleOptions): CheckedSale {
  const year = requireWhole('year', options.year, 1970, 9999)
  requireSource(design, year)
  requireClosingRows(design)
  // evidence on a series reaches more only if a pack lists the source
  const isDescribed =
    ((['series', 'learned'].includes(`${design.index.model}`) || isSheet({ ...design.written, gaps: undefined })) &&
      design.gauges === null) ||
    design.written.feed !== undefined
  const minEql = requireWhole('minEql', options.minEql ?? (design.uncertainty === null || isDescribed ? 1 : 2), 1, 4)
  if (design.uncertainty === null && minEql > 1)
    throw refusal(
      'eql-out-of-reach',
      `evidence reaches level ${minEql} only if the design says how far off a measurement can be: add "uncertainty": { "value": "±5 %", "source": "…" }`,
      {},
      [orByInput('leave out', 'minEql')],
    )
  if (minEql === 4 && design.gauges === null)
    throw refusal(
      'eql-out-of-reach',
      'evidence reaches level 4 only with signed readings of field stations: add gauges to the design',
      {},
      [orByInput('use', 'minEql', ' 3')],
    )
  return {
    year,
    minEql,
    waitingDays: requireWhole('waitingDays', options.waitingDays ?? DEFAULT_WAITING_DAYS, 0, 366),
    edition: options.edition ?? `${year}`,
    withoutFallback: options.withoutFallback ?? false,
  }
}

/** A back-test with the design as it is sold. @throws NexusError `eql-out-of-reach` */
export function reportForSale(report: Report, { minEql, withoutFallback }: CheckedSale): Report {
  if (minEql > 2 && report.isWeak)
    throw refusal(
      'eql-out-of-reach',
      `${report.source} has readings that its own service calls weaker, and evidence on them reaches level 2`,
      {},
      [byInput('leave out', 'minEql')],
    )
  const { windMinutes = 1, feed } = report.design.written
  if (windMinutes !== 1 && (feed || Object.values(report.readers ?? {}).some(({ options }) => options['points'])))
    throw inputError(
      'wrong-source',
      `${feed?.source ?? 'the model of the wind at points'} has winds of 1 minute, and ${report.source} of ${windMinutes}: use a history such as HURDAT2 or IBTrACS`,
    )
  return withoutFallback ? { ...report, design: { ...report.design, fallback: null } } : report
}

/** CHIRPS 2 has no data after December 2026: nobody could measure a later season. */
const CHIRPS_2 = /\bchirps[-_ ]?(?:v|version )?2(?!\d)/i

/** @throws NexusError `source-ends` */
export function requireSource(
  { source, station, fallback }: Pick<Design, 'source' | 'station' | 'fallback'>,
  year: number,
) {
  const ended = [source, station, fallback?.source].find(name => CHIRPS_2.test(name ?? ''))
  if (ended && year > 2026)
    throw inputError(
      'source-ends',
      `${ended} ends with December 2026, so nobody could measure a cover of ${year}: use chirps-v3, whose past gives other prices`,
    )
}

function requireWhole(name: Input, value: number, min: number, max: number): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value
  const kind = typeof value === 'number' || value === undefined ? '' : `, not a value of type ${typeof value}`
  throw refusal('usage', `expected a whole number from ${min} to ${max}${kind}, and got "${value}"`, {}, [
    byInput('correct', name),
  ])
}
