import { type PricingSettings, yearWeight } from './settings.ts'
import type { Risk } from './simulate.ts'
import { mean, type Yearly } from './statistics.ts'
import { findHalfLife } from './trend.ts'

/** The weights of the design's table, times those that favour recent years. */
export function weighYears(
  payouts: Yearly,
  settings: PricingSettings,
  followsTrend: boolean,
): Pick<Risk, 'weights' | 'halfLifeYears'> {
  const halfLifeYears = followsTrend ? findHalfLife(payouts) : null
  const years = [...payouts.keys()]
  const last = Math.max(...years)
  const weigh = (year: number) => yearWeight(settings, year) * 0.5 ** ((last - year) / (halfLifeYears ?? Infinity))
  const usual = mean(years.map(weigh))
  return { weights: new Map(years.map(year => [year, weigh(year) / usual])), halfLifeYears }
}
