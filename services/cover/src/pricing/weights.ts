import { type PricingSettings, yearWeight } from './settings.ts'
import { mean, type Yearly } from './statistics.ts'

/** The weights of the design's table, times those that favour recent years. Their mean is 1. */
export function weighYears(years: readonly number[], settings: PricingSettings, halfLifeYears: number | null): Yearly {
  const last = Math.max(...years)
  const weigh = (year: number) => yearWeight(settings, year) * 0.5 ** ((last - year) / (halfLifeYears ?? Infinity))
  const usual = mean(years.map(weigh))
  return new Map(years.map(year => [year, weigh(year) / usual]))
}
