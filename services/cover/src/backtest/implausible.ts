/** Results that can hardly be true. Every answer states them before its figures, which rest on them. */
import { type Place, type Report, yearName } from './report.ts'

/** Fewer years can all be bad by chance, and have no usual value. */
const MIN_YEARS = 5
/** A cover that pays in this share of its years insures no risk. */
const MAX_PAID_SHARE = 0.9
/** Half the rain of a year that was a little wetter than usual. */
const MAX_RAIN_SHARE = 0.6
/** Two neighbours often share a real drought. */
const MIN_PLACES = 3
const MAX_NAMED = 3

const START = 'This can hardly be true:'
const CHECK_UNIT = 'Check the unit of the data, their codes for missing values, and the payout rule'

type Paid = Pick<Report, 'paid' | 'counted'>

const paysAlways = ({ paid, counted }: Paid): boolean => counted >= MIN_YEARS && paid >= MAX_PAID_SHARE * counted

/** For one place, a sentence each. */
export const implausibleText = (report: Paid): string[] =>
  paysAlways(report) ? [`${START} the cover paid in ${report.paid} of ${report.counted} years. ${CHECK_UNIT}`] : []

/** For all places of a cover, a sentence each. */
export function implausiblePlacesText(places: readonly Place[]): string[] {
  const always = places.flatMap(({ name, report }) =>
    report && paysAlways(report) ? [`${name} (${report.paid} of ${report.counted} years)`] : [],
  )
  const dry = findDryYears(places.flatMap(({ report }) => report ?? []))
  return [
    ...(always.length === 0
      ? []
      : [`${START} the cover paid in nearly every year at ${listText(always)}. ${CHECK_UNIT}`]),
    ...(dry.length === 0
      ? []
      : [
          `${START} every place had about half its usual rain, or less, in ${listText(dry)}. Unless that was a known drought, a part of the data is lost, written as 0, or in another unit`,
        ]),
  ]
}

const listText = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '')

/** The names of the years in which all places with a result, and most of all places, had far less rain than their median. */
function findDryYears(reports: readonly Report[]): string[] {
  const byYear = new Map<number, { places: number; dry: number; report: Report }>()
  let compared = 0
  for (const report of reports) {
    const totals = rainTotals(report)
    const usual = totals.map(({ rain }) => rain).sort((a, b) => a - b)[Math.floor(totals.length / 2)] ?? 0
    if (totals.length < MIN_YEARS || usual === 0) continue
    compared++
    for (const { year, rain } of totals) {
      const count = byYear.get(year) ?? { places: 0, dry: 0, report }
      count.places++
      if (rain <= MAX_RAIN_SHARE * usual) count.dry++
      byYear.set(year, count)
    }
  }
  return [...byYear]
    .filter(([, { places, dry }]) => dry === places && places >= MIN_PLACES && 2 * places > compared)
    .sort(([a], [b]) => a - b)
    .map(([year, { report }]) => yearName(report, year))
}

/** The rain of all phases in each year with a result. Empty for other indexes: a driest spell or a wettest day varies far more. */
function rainTotals({ design: { index }, years }: Report): { year: number; rain: number }[] {
  if (index.model !== null && index.model !== 'rain-sum') return []
  return years
    .filter(({ payout }) => payout !== null)
    .map(({ year, phases }) => ({ year, rain: phases.reduce((sum, { x }) => sum + Number(x), 0) }))
}
