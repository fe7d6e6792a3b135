/** The workbook of a design: from the data of each past year to the burning cost. */

import { MAX_DECIMALS } from '@nexus/kit/formula'
import { type Backtest, backtest } from '../backtest/backtest.ts'
import { measureHistory } from '../backtest/measure.ts'
import type { Report } from '../backtest/report.ts'
import type { BacktestResult } from '../backtest/run.ts'
import type { Study } from '../backtest/study.ts'
import type { Design } from '../design/design.ts'
import { type DesignPhase, phaseIndex } from '../design/phase.ts'
import { isLongTable } from '../sheet/long-table.ts'
import { COMBINE, cutsShares, lostUnit, percentUp, roundAmount, shownDecimals } from './amount.ts'
import { decimalFormat, formula, NOTE, type WorkbookTables, withUnit } from './book.ts'
import { PERCENT } from './curve.ts'
import { type PhaseSeason, writePhase } from './phase.ts'
import { chooseReport, listSeasons, reopenStudy } from './place.ts'
import { toNumber } from './reading.ts'
import { addFigure, addGuide, openBook } from './summary.ts'
import { addTerm } from './terms.ts'
import { writeXlsx } from './xlsx.ts'

const YEARS = 'Years'

interface Context {
  book: WorkbookTables
  design: Design
  /** The years as they were, without any trend. */
  past: Backtest
}

interface WrittenPhase {
  title: string
  years: { address: string; isFixed: boolean; note: string }[]
}

const moneyHeading = ({ limit }: Design, title: string, detail = '') => ({
  title: withUnit(title, limit.currency),
  detail,
  format: decimalFormat(shownDecimals(limit)),
})

function writePayouts(
  { book, design, past }: Context,
  phase: DesignPhase,
  n: number,
  seasons: PhaseSeason[],
): WrittenPhase {
  const { limit, formula: rule } = phase
  const title = `${n + 1}: ${phase.name}`
  addTerm(book, { of: title, name: 'Season' }, phase.when)
  addTerm(book, { of: title, name: 'Payout rule, as written' }, phase.pays)
  const limitCell = addTerm(
    book,
    { of: title, name: 'Limit', unit: limit.currency },
    toNumber(limit.assets, limit.decimals),
  )
  const { unit } = phaseIndex(design, phase)
  const { table, written } = writePhase(book, { number: n + 1, title, unit, formula: rule, seasons })
  const cuts =
    !isLongTable(rule) && cutsShares(rule)
      ? table.column(moneyHeading(design, 'Lost by rounding', 'A share such as 1/3 is cut after 18 decimals'))
      : null
  const payouts = table.column(moneyHeading(design, 'Payout', `rounded ${rule.rounding}`))
  const ours = table.column(moneyHeading(design, 'Payout by Nexus'))
  const years = written.map(({ share, isFixed, note }, row) => {
    const assets = past.years[row]?.phases[n]?.payout?.assets
    const our = assets === undefined ? 'no result' : toNumber(assets, limit.decimals)
    ours.set(row, our)
    table.column(NOTE).set(row, note)
    if (share === null || isFixed) return { address: payouts.set(row, our, { mark: 'constant' }), isFixed, note }
    const lost = cuts ? `-${cuts.set(row, formula(lostUnit(share, limitCell, limit)))}` : ''
    const sold = isLongTable(rule) ? `${percentUp(share, MAX_DECIMALS)}/100` : share
    const amount = roundAmount(`${limitCell}*${sold}`, limit, rule.rounding)
    return { address: payouts.set(row, formula(amount + lost)), isFixed, note }
  })
  return { title, years }
}

/** @returns the ranges of the years' payouts, and of their differences from ours */
function writeYears({ book, design, past }: Context, phases: readonly WrittenPhase[], limitCell: string) {
  const { limit, combination } = design
  const table = book.table(YEARS)
  const labels = table.column('Year')
  const columns = phases.map(phase => ({ ...phase, column: table.column(moneyHeading(design, phase.title)) }))
  const totals = table.column(moneyHeading(design, 'Payout', `the ${combination} of the phases, up to the limit`))
  const ours = table.column(moneyHeading(design, 'Payout by Nexus'))
  const differences = table.column(moneyHeading(design, 'Difference'))
  for (const [row, { year, payout }] of past.years.entries()) {
    labels.set(row, year)
    const cells = columns.map(({ column, years }) =>
      column.set(row, formula(`${years[row]?.address}`), years[row]?.isFixed ? { mark: 'constant' } : {}),
    )
    const notes = phases.flatMap(({ title, years }) => {
      const note = years[row]?.note
      return note ? `${phases.length > 1 ? `${title}. ` : ''}${note}` : []
    })
    table.column(NOTE).set(row, notes.join('\n'))
    if (payout === null) {
      totals.set(row, 'no result', { mark: 'constant' })
      continue
    }
    const total = totals.set(row, formula(`MIN(${limitCell},${COMBINE[combination]}(${cells.join()}))`))
    const our = ours.set(row, toNumber(payout.assets, limit.decimals))
    differences.set(row, formula(`ROUND(${total}-${our},${shownDecimals(limit)})`))
  }
  return { totals: totals.range(0, table.rows), differences: differences.range(0, table.rows) }
}

function writeSummary(context: Context, report: Report, phases: readonly WrittenPhase[], limitCell: string): void {
  const { book, design, past } = context
  const { limit } = design
  const { totals, differences } = writeYears(context, phases, limitCell)
  const money = (name: string, assets: bigint) => ({
    name: withUnit(name, limit.currency),
    ours: toNumber(assets, limit.decimals),
    decimals: shownDecimals(limit),
  })
  if (past.counted > 0) {
    const computed = formula(roundAmount(`AVERAGE(${totals})`, limit, 'down'))
    const cost = addFigure(book, { ...money('Burning cost', past.expectedLoss.assets), computed })
    addFigure(book, {
      name: 'Burning cost, as a share of the limit',
      computed: formula(`${cost}/${limitCell}`),
      decimals: 4,
      format: PERCENT,
    })
  }
  const fixed = past.years.filter(({ payout }, row) => payout && phases.some(({ years }) => years[row]?.isFixed))
  for (const figure of [
    { name: 'Years with a result', computed: formula(`COUNT(${totals})`), ours: past.counted },
    { name: 'Years with a payout', computed: formula(`COUNTIF(${totals},">0")`), ours: past.paid },
    { name: 'Years in which the formulas differ from Nexus', computed: formula(`SUMPRODUCT(--(${differences}<>0))`) },
    { name: 'Years with a constant payout, which follows no change', ours: fixed.length },
  ])
    addFigure(book, { ...figure, decimals: 0 })
  if (report.premium) {
    addFigure(book, money('Expected loss in the price', report.expectedLoss.assets))
    addFigure(book, money('Premium', report.premium.assets))
  }
  addGuide(book, [
    'The burning cost is the mean payout of the years as they were. A price can also count trends and simulated years, which are not in this workbook.',
    `Data: ${report.source}, read as ${report.understood}. SHA-256: ${report.historyHash}`,
  ])
}

/**
 * @param result the back-test of `study`
 * @param place needed if it has several
 * @returns an Excel file
 * @throws NexusError `which-place`, `no-result`, `workbook-too-large`
 */
export async function designWorkbook(study: Study, result: BacktestResult, place?: string): Promise<Uint8Array> {
  const report = chooseReport(result, place)
  const measured = await measureHistory(await reopenStudy(study, report))
  const { design } = measured.facts
  const { limit } = design
  const book = openBook(design.name, 'What this cover would have paid in past years', YEARS)
  const context = { book, design, past: backtest({ ...measured.cover, losses: null }) }
  const limitCell = addTerm(
    book,
    { of: 'Cover', name: 'Limit', unit: limit.currency },
    toNumber(limit.assets, limit.decimals),
  )
  const phases: WrittenPhase[] = []
  for (const [n, phase] of design.phases.entries())
    phases.push(writePayouts(context, phase, n, await listSeasons(study, measured, n)))
  writeSummary(context, report, phases, limitCell)
  return writeXlsx(book)
}
