/** A technical price in tables. */
import { csvLines } from '@nexus/kit/csv'
import { premiumParts, type Report } from '../backtest/report.ts'
import { simulateTogether } from './joint.ts'
import { listExposures } from './price-report.ts'
import { sumNumbers } from './statistics.ts'
import { LATITUDE_SHIFTS } from './track-shifts.ts'

export const YLT_START = 'Period,PeriodWeight,PastYear,PartnerYear,Loss'
export const PRICES_START = 'place,burn 10,burn 20,burn all'
export const PRICES_CAPTION =
  'In per cent of each limit. Burn: the burning cost of the last 10, 20 and all years. Alone: the expected loss before borrowing from neighbours. Worst years: the share of what all places lose in their worst 5 % of years'

/** As many as a pool has offers. */
const MAX_COLUMNS = 100

/** The year loss table: a row for each simulated year, also without a loss, and a column for each place. */
export function yearLossTable(all: readonly Report[]): string {
  const reports = all.filter(({ risk }) => risk)
  const { years, lossesByPlace, isShifted } = simulateTogether(listExposures(reports))
  const decimals = reports[0]?.design.limit.decimals ?? 0
  const money = (assets: number) => (assets / 10 ** decimals).toFixed(decimals)
  const names = reports.length > 1 && reports.length <= MAX_COLUMNS ? reports.map(({ design }) => design.name) : []
  const weights = sumNumbers(years.map(({ weight }) => weight))
  const rows = years.map((year, n) => [
    `${n + 1}`,
    (year.weight / weights).toFixed(12),
    `${year.year}`,
    `${year.partner}`,
    money(year.value),
    ...(isShifted ? [`${LATITUDE_SHIFTS[year.shift ?? 0]}`] : []),
    ...(names.length > 0 ? lossesByPlace(year).map(money) : []),
  ])
  return csvLines([[...YLT_START.split(','), ...(isShifted ? ['LatitudeShift'] : []), ...names], ...rows])
}

/** The premium table, with a header and a row for each place. Empty without a technical price. */
export function priceRows(reports: readonly Report[]): string[][] {
  const rows: string[][] = []
  for (const report of reports) {
    const { price, premium, design } = report
    if (!price || !premium) continue
    const parts = premiumParts(report, premium)
    if (rows.length === 0)
      rows.push([
        ...PRICES_START.split(','),
        'alone',
        ...parts.map(({ name }) => name),
        '1 in 20',
        '1 in 200',
        'worst years',
      ])
    const { last10, last20, all } = price.burningCost
    const rates = parts.map(({ assets }) => Number(assets) / Number(design.limit.assets))
    const shares = [
      last10,
      last20,
      all,
      price.simulated,
      ...rates,
      price.oneIn20,
      price.oneIn200,
      price.shareOfWorstYears,
    ]
    rows.push([design.name, ...shares.map(share => (share === null ? '' : (100 * share).toFixed(2)))])
  }
  return rows
}
