import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatDay } from '../../../../../oracles/shared/calendar.ts'
import { gapNote } from '../../sheet/gap-report.ts'
import type { YearResult } from '../backtest.ts'
import { indexText, type Report, yearName } from '../report.ts'

/** How each table begins: tells that this command wrote a file. */
export const TABLE_START = '\ufeffyear,from,to,missing days,'

/** One row for each year, for spreadsheets. A cover of several phases has their columns before its own. */
export function yearsTable(report: Report): string {
  const { design, years } = report
  const { index, limit, phases } = design
  const money = (assets: bigint | undefined) => (assets === undefined ? '' : unscaleDecimal(assets, limit.decimals))
  const isOne = phases.length === 1
  const hasDates = index.model !== null && !design.sheet
  const names = phases.flatMap(({ name, index: { unit } = index }) => {
    const own = [...(hasDates ? ['date'] : []), `index (${unit})`, ...(isOne ? [] : [`payout (${limit.currency})`])]
    return isOne ? own : own.map(what => `${name}: ${what}`)
  })
  const rows = years.map(result => [
    yearName(report, result.year),
    formatDay(result.first),
    formatDay(result.end - 1),
    `${result.missingDays}`,
    ...result.phases.flatMap((phase, n) => [
      ...(hasDates ? [phase.date ?? ''] : []),
      indexText(report, phase, n),
      ...(isOne ? [] : [money(phase.payout?.assets)]),
    ]),
    result.payout === null ? '' : unscaleDecimal(result.payout.wad / 10n ** 12n, 4),
    money(result.payout?.assets),
    yearNote(report, result),
  ])
  const last = ['payout (% of the limit)', `payout (${limit.currency})`, 'note']
  return csvText([['year', 'from', 'to', 'missing days', ...names, ...last], ...rows])
}

/** Why a year has no result, or how its payout agrees with the loss that people remember. */
export function yearNote({ losses, fallback, gaps = [] }: Report, { year, reason }: YearResult): string {
  if (reason !== '') return `no result: ${reason}`
  const source = fallback?.used.includes(year) ? `by ${fallback.source}` : ''
  return [lossNote(losses, year), gapNote(gaps, year) || source].filter(note => note !== '').join(', ')
}

function lossNote(losses: Report['losses'], year: number): string {
  if (losses?.hits.includes(year)) return 'loss, paid'
  if (losses?.misses.includes(year)) return 'loss, not paid'
  return losses?.falsePays.includes(year) ? 'paid without a loss' : ''
}
