import { csvText } from '@nexus/kit/csv'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { printable } from '@nexus/kit/printable'
import type { Design } from '../../design/design.ts'
import { reachOf } from '../../terms/reach.ts'
import { doubtsText } from '../doubts.ts'
import { moneyText } from '../money.ts'
import { type Together, togetherText } from '../portfolio.ts'
import { amountOf, type Report, yearName } from '../report.ts'
import { adjustedText, filesText } from './findings.ts'
import { backtestDocument } from './json.ts'

/** One place of a design, or one station of a file with several. */
export interface Place {
  name: string
  /** Null if there is no result for it. */
  report: Report | null
  /** Why there is no result; empty if there is one. */
  problem: string
}

/** How the table begins: tells that this command wrote a file. */
export const PLACES_START = '\ufeffplace,first year,last year,'

/** Where each phase begins to pay, and where it pays the most. */
export const reaches = ({ phases, index }: Design): [trigger: string, exit: string][] =>
  phases.map(({ formula }) => {
    const { trigger, exit } = reachOf(formula)
    const text = (x: bigint) => trimDecimal(unscaleDecimal(x, index.decimals))
    return [text(trigger), text(exit)]
  })

/** A note for the analyst. */
export const noteOfPlace = (report: Report): string =>
  [...doubtsText(report), ...(report.trends.some(trend => trend?.isSignificant) ? ['has a trend'] : [])].join('; ')

/** One row for each place, for a terminal. */
export function placesText(
  places: readonly Place[],
  files: readonly string[],
  together: Together | null = null,
): string {
  const rows = places.map(({ name, report, problem }) => {
    if (report === null) return [printable(name), printable(problem)]
    const { design, expectedLoss, paid, counted } = report
    const { low, high } = expectedLoss.interval
    const triggers = reaches(design).map(([trigger, exit]) => `${trigger} to ${exit} ${design.index.unit}`)
    return [
      printable(name),
      `pays from ${triggers.join(', ')}`,
      `paid in ${paid} of ${counted} years`,
      `expected loss ${moneyText(expectedLoss.assets, design.limit)}`,
      `(${amountOf(report, low)} to ${amountOf(report, high)})`,
      report.premium === null ? 'no premium' : `premium ${moneyText(report.premium.assets, design.limit)}`,
    ]
  })
  const width = (column: number) =>
    rows.reduce((most, row) => (column < row.length - 1 ? Math.max(most, row[column]?.length ?? 0) : most), 0)
  const widths = [0, 1, 2, 3, 4].map(width)
  return [
    `${places.length} places`,
    ...rows.map(row =>
      row
        .map((text, column) => text.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    ),
    ...adjustedText(places.flatMap(({ report }) => report ?? [])),
    ...(together === null ? [] : togetherText(together)),
    ...filesText(files).map(printable),
  ].join('\n')
}

/** One row for each place, for spreadsheets. */
export function placesTable(
  places: readonly Place[],
  { phases, index, limit: { currency, decimals } }: Design,
): string {
  const names = [
    ...phases.flatMap(({ name }) => {
      const own = phases.length === 1 ? '' : `${name} `
      return [`${own}trigger (${index.unit})`, `${own}exit (${index.unit})`]
    }),
    'years with a result',
    'years paid',
    `limit (${currency})`,
    `expected loss (${currency})`,
    `premium (${currency})`,
    'expected loss (% of the limit)',
    'from (%)',
    'to (%)',
    'note',
  ]
  const share = (value: number) => (100 * value).toFixed(4)
  const rows = places.map(({ name, report, problem }) => {
    const [first, last] = [report?.years[0], report?.years.at(-1)]
    if (report === null || first === undefined || last === undefined) return [name, ...names.map(() => ''), '', problem]
    const { design, expectedLoss, counted, paid } = report
    return [
      name,
      yearName(report, first.year),
      yearName(report, last.year),
      ...reaches(design).flat(),
      `${counted}`,
      `${paid}`,
      unscaleDecimal(design.limit.assets, decimals),
      unscaleDecimal(expectedLoss.assets, decimals),
      report.premium === null ? '' : unscaleDecimal(report.premium.assets, decimals),
      share(expectedLoss.share),
      share(expectedLoss.interval.low),
      share(expectedLoss.interval.high),
      noteOfPlace(report),
    ]
  })
  return csvText([['place', 'first year', 'last year', ...names], ...rows])
}

/** Everything about each place, for programs. */
export const placesDocument = (
  places: readonly Place[],
  files: readonly string[],
  together: Together | null = null,
) => ({
  places: places.map(({ name, report, problem }) => {
    if (report === null) return { place: name, problem }
    const { files: _, ...document } = backtestDocument(report, [])
    return { place: name, ...document }
  }),
  /** Amounts are in the smallest unit of the currency. */
  together,
  files,
})
