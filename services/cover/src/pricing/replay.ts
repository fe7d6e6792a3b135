/** The walk-forward test: what past years paid, beside the price that each would have had from the years before it. */
import { type Interval, meanInterval } from '../backtest/interval.ts'
import { type Basis, type PlacePast, toCover } from './method.ts'
import { createPayer } from './simulate.ts'
import { mean, sumNumbers, type Yearly } from './statistics.ts'

/** Amounts are shares of the limit. */
export interface ReplayedYear {
  year: number
  paid: number
  /** The mean payout of the earlier years. */
  burningCost: number
  expectedLoss: number
  premium: number
}

/** With its 90 % interval. */
export interface LossRatio extends Interval {
  value: number
}

/** Of all replayed places of a design together. */
export interface Replay {
  firstYear: number
  lastYear: number
  years: number
  places: number
  /** Payouts over premiums, over expected losses, and over burning costs. Null if these are 0. */
  lossRatio: LossRatio | null
  beforeLoadings: LossRatio | null
  atBurningCost: LossRatio | null
}

const MIN_EARLIER_YEARS = 10
const MIN_YEARS = 5
export const MIN_REPLAY_HISTORY = MIN_EARLIER_YEARS + MIN_YEARS
/** Each year costs a whole price, so a long history and a large design are sampled. */
const MAX_YEARS = 30
const MAX_REGIONS = 2

/** From the middle of each half of the country. */
export const sampleRegions = <Region>(regions: readonly Region[]): Region[] =>
  regions.filter((_, n) =>
    Array.from({ length: MAX_REGIONS }, (_, part) =>
      Math.floor(((part + 0.5) * regions.length) / MAX_REGIONS),
    ).includes(n),
  )

/** The payouts of the years in which every phase has an index, with gaps filled and nothing moved. */
export function listOutcomes({ design, phases }: PlacePast, fromYear = 0): Yearly {
  const indexes = phases.map(phase => phase.indexes)
  const pay = createPayer(toCover(design, indexes))
  const years = [...(indexes[0]?.keys() ?? [])].filter(year => year >= fromYear && indexes.every(own => own.has(year)))
  return new Map(years.map(year => [year, pay({ year, partner: year })]))
}

/** A stated change of climate and the weights of years describe the coming year, so past prices do without them. */
export function listReplays(outcomes: readonly Yearly[], basis: Basis): Basis[] {
  const years = [...new Set(outcomes.flatMap(own => [...own.keys()].slice(MIN_EARLIER_YEARS)))].sort((a, b) => a - b)
  const { years: _weights, ...settings } = basis.settings
  if (years.length < MIN_YEARS) return []
  return years.slice(-MAX_YEARS).map(year => ({ ...basis, year, before: year, shifts: [], settings }))
}

/** Null if the place has no result in this year, or too few before it. */
export function findOutcome(
  outcomes: Yearly,
  year: number,
): Pick<ReplayedYear, 'year' | 'paid' | 'burningCost'> | null {
  const paid = outcomes.get(year)
  const earlier = [...outcomes].flatMap(([at, share]) => (at < year ? share : []))
  return paid === undefined || earlier.length < MIN_EARLIER_YEARS ? null : { year, paid, burningCost: mean(earlier) }
}

export function summariseReplay(places: readonly { limit: number; years: readonly ReplayedYear[] }[]): Replay | null {
  const rows = places.flatMap(({ limit, years }) => years.map(year => ({ ...year, limit })))
  // Places share their bad years, so a year is one observation.
  const years = Map.groupBy(rows, ({ year }) => year)
  if (years.size < MIN_YEARS) return null
  const byYear = (field: Exclude<keyof ReplayedYear, 'year'>) =>
    [...years.values()].map(
      own => sumNumbers(own.map(row => row[field] * row.limit)) / sumNumbers(own.map(({ limit }) => limit)),
    )
  const paid = byYear('paid').map(share => Number(share.toFixed(9)))
  const { low, high } = meanInterval(paid)
  const over = (prices: readonly number[]): LossRatio | null => {
    const price = mean(prices)
    return price > 0 ? { value: mean(paid) / price, low: low / price, high: high / price } : null
  }
  return {
    firstYear: Math.min(...years.keys()),
    lastYear: Math.max(...years.keys()),
    years: years.size,
    places: places.filter(place => place.years.length > 0).length,
    lossRatio: over(byYear('premium')),
    beforeLoadings: over(byYear('expectedLoss')),
    atBurningCost: over(byYear('burningCost')),
  }
}
